package dev.paxoskv.node.data.undo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.stream.Stream;

/**
 * Where and why a member has last given up changes.
 *
 * @param revision the last one that it has given up
 */
public record Cut(long revision, Cause cause) {
    public static final Cut NONE = new Cut(0, Cause.UNRECORDED);

    /** Why the history does not reach further back. The names are stored, and appear in the REST API. */
    public enum Cause {
        /** It begins with the empty store. */
        NONE,
        OFF,
        RETENTION,
        SPACE,
        DAMAGE,

        /** No member has recorded the earlier changes. */
        UNRECORDED
    }

    byte[] encode() {
        return (revision + " " + cause).getBytes(UTF_8);
    }

    /** Reads the result of {@link #encode}. */
    static Cut decode(byte[] encoded) {
        List<String> words = List.of(new String(encoded, UTF_8).split(" ", 2));
        return Stream.of(Cause.values())
                .filter(cause -> cause.name().equals(words.getLast()))
                .map(cause -> new Cut(Long.parseLong(words.getFirst()), cause))
                .findFirst()
                .orElse(NONE);
    }
}
