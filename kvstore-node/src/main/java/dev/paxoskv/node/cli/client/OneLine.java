package dev.paxoskv.node.cli.client;

import dev.paxoskv.client.model.Bytes;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * Prints keys and values on one line: escapes control characters and backslashes, and encodes bytes that are not UTF-8 in
 * base64.
 */
public final class OneLine {
    private OneLine() {}

    public static String of(byte[] bytes) {
        return of(Bytes.of(bytes));
    }

    public static String of(Bytes bytes) {
        return bytes.isText()
                ? of(bytes.text())
                : "\\base64:" + Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    public static String of(String text) {
        if (text.chars().noneMatch(c -> Character.isISOControl(c) || c == '\\')) {
            return text;
        }
        StringBuilder escaped = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            switch (c) {
                case '\\' -> escaped.append("\\\\");
                case '\n' -> escaped.append("\\n");
                case '\t' -> escaped.append("\\t");
                default -> escaped.append(Character.isISOControl(c) ? "\\u%04x".formatted((int) c) : String.valueOf(c));
            }
        }
        return escaped.toString();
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
