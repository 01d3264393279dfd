package dev.paxoskv.client;

import dev.paxoskv.client.model.Bytes;
import java.time.Duration;

/** Checks the arguments that the cluster would misread. It checks all others itself. */
final class Arguments {
    private Arguments() {}

    static void require(boolean holds, String message) {
        if (!holds) {
            throw new IllegalArgumentException(message);
        }
    }

    /** An empty key or name would select the route of its collection. */
    static Bytes key(Bytes key) {
        require(key.size() > 0, "the key must not be empty");
        return key;
    }

    static String name(String name) {
        require(!name.isEmpty(), "a name or id must not be empty");
        return name;
    }

    /** Checks a name for a path. A node resolves dots, so revoking the role ".." would delete the user. */
    static String inPath(String name) {
        require(!name.equals(".") && !name.equals(".."), "the name \"" + name + "\" cannot be used over REST");
        return name(name);
    }

    static long revision(long revision) {
        require(revision > 0, "a revision must be 1 or more (got " + revision + ")");
        return revision;
    }

    /** Rounds a TTL up to seconds. */
    static long seconds(Duration ttl) {
        require(ttl.compareTo(Duration.ZERO) > 0, "the TTL must be positive (got " + ttl + ")");
        return ttl.plusNanos(999_999_999).toSeconds();
    }
}
