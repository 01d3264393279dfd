package dev.paxoskv.node.undo;

import dev.paxoskv.node.statemachine.ClockDoubt;
import java.util.List;

/**
 * The revisions after one and up to another, with their times.
 *
 * @param startMillis the revision {@code after} was written at or before this time
 * @param endMillis the latest time of the revisions; 0 if none has one
 */
public record Span(long after, long last, long startMillis, long endMillis, ClockDoubt doubt) {
    /** Joins a span that continues this one, and may overlap it. */
    public Span and(Span later) {
        return new Span(
                after,
                later.last,
                startMillis == 0 ? later.startMillis : startMillis,
                Math.max(endMillis, later.endMillis),
                doubt.and(later.doubt));
    }

    public boolean contains(Span other) {
        return after <= other.after && other.last <= last;
    }

    /** Returns the first revision from which spans cover all changes up to a revision. They are in ascending order. */
    public static long startOf(List<Span> spans, long revision) {
        long start = revision;
        for (Span span : spans.reversed()) {
            if (span.after < start && start <= span.last) {
                start = span.after;
            }
        }
        return start;
    }

    /** Returns the last revision up to which spans cover all changes after a revision. */
    public static long endOf(List<Span> spans, long revision) {
        long end = revision;
        for (Span span : spans) {
            if (span.after <= end && end < span.last) {
                end = span.last;
            }
        }
        return end;
    }
}
