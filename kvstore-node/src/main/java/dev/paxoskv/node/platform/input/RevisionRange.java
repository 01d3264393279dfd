package dev.paxoskv.node.platform.input;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The revisions that an undo takes back, as people write them: {@code 42} or {@code 42..57}. */
public record RevisionRange(long first, long last) {
    private static final Pattern FORM = Pattern.compile("(\\d{1,18})(?:\\.\\.(\\d{1,18}))?");

    /** Reads a range, or throws an {@link IllegalArgumentException} whose message names the fix. */
    public static RevisionRange parse(String text) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "expected a revision such as 42, or a range such as 42..57, got '" + text + "'");
        }
        long first = Long.parseLong(parts.group(1));
        long last = parts.group(2) == null ? first : Long.parseLong(parts.group(2));
        if (first < 2) {
            throw new IllegalArgumentException(
                    "revision 1 is the empty store, so the first revision with a change is 2");
        }
        if (last < first) {
            throw new IllegalArgumentException("the range ends before it begins; write " + last + ".." + first);
        }
        return new RevisionRange(first, last);
    }

    /** Returns a form that {@link #parse} reads. */
    public String text() {
        return first == last ? Long.toString(first) : first + ".." + last;
    }

    /** Names the revisions in a message. */
    public String describe() {
        return first == last ? "revision " + first : "revisions " + first + " to " + last;
    }
}
