package dev.paxoskv.node.cli.client;

import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.node.platform.input.Visible;
import org.jspecify.annotations.Nullable;

/**
 * Prints keys and values on one line: escapes hidden characters and backslashes, and encodes bytes that are not UTF-8 in
 * base64.
 */
public final class OneLine {
    private OneLine() {}

    public static String of(byte[] bytes) {
        return Visible.stored(bytes);
    }

    public static String of(Bytes bytes) {
        return of(bytes.toByteArray());
    }

    public static String of(String text) {
        return Visible.stored(text);
    }

    /** Returns the revision of the last write, the version and the lease of a key, each after a tab. A deletion has no version. */
    public static String revisions(long modRevision, long version, @Nullable String lease) {
        return "\t" + orDash(modRevision) + "\t" + orDash(version) + "\t" + (lease == null ? "-" : lease);
    }

    /** Returns a number, or a dash for 0. */
    public static String orDash(long number) {
        return number == 0 ? "-" : Long.toString(number);
    }
}
