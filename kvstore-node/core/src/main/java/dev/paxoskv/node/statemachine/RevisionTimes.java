package dev.paxoskv.node.statemachine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The times of the retained revisions, in milliseconds since 1970. Immutable.
 *
 * <p>The time of a revision is that of the leader's clock when it proposed the write. <b>The state at time T</b> has no
 * write of T or later. It has all earlier ones, except that it may lack those in the same second as T: the revisions of a
 * second form a <em>span</em>, which a state has as a whole or not at all.
 *
 * <p>Times never go backwards. A leader whose clock is up to a second behind continues with the latest time. If a clock goes
 * back further, or jumps, nobody knows which of the two times was right. Then all times that are in doubt become one
 * <em>undated</em> span, and have no state.
 *
 * <p>The constants decide what the state hash covers, so they may only change with a feature level.
 */
public final class RevisionTimes {

    /** No revision has a time. */
    public static final RevisionTimes NONE = new RevisionTimes(0, List.of(), null, 0);

    /** Beyond this number, the older half of the spans is merged into longer ones. */
    static final int MAX_SPANS = 16_384;

    private static final long SECOND = 1_000;

    /** How far the clock of a reader may be behind the newest times. */
    private static final long READER_SKEW = 5 * SECOND;

    /** A time that is so far ahead of the clocks is forgotten with its revisions. Waiting for it could take years. */
    private static final long HOPELESS = 86_400 * SECOND;

    private final long droppedUpTo;
    private final List<Span> closed;

    /** The newest span. It is apart from the others, because it changes with each slot. */
    private final @Nullable Span open;

    /** The revision after which the leader's clock has been behind the latest time; 0 if it is not. */
    private final long behindSince;

    /**
     * The revisions after those of the previous span.
     *
     * @param revision the last of them; an undated span may have none
     * @param from the time of the first; the same as {@code to} if the span is undated
     * @param to the time of the last, or the end of the doubt
     */
    record Span(long revision, long from, long to, boolean dated) {

        static Span undated(long revision, long to) {
            return new Span(revision, to, to, false);
        }

        Span and(Span later) {
            return dated && later.dated
                    ? new Span(later.revision, from, later.to, true)
                    : undated(later.revision, later.to);
        }
    }

    /** What is known about a time. */
    public sealed interface Lookup {}

    /** The state at that time is that of this revision. */
    public record Found(long revision) implements Lookup {}

    /** The time is not after {@code millis}, where the known times start. */
    public record TooEarly(long millis) implements Lookup {}

    /** No revision has a time yet. */
    public record NoTimes() implements Lookup {}

    /**
     * A clock jumped, or clocks disagree.
     *
     * @param revision the last revision before the doubt
     * @param fromMillis its time
     * @param toMillis the end of the doubt, as far as it is known
     */
    public record Uncertain(long revision, long fromMillis, long toMillis) implements Lookup {}

    /** The revisions after {@code before} up to {@code last}, of which only the first and the last time are known. */
    public record Period(long before, long last, long fromMillis, long toMillis) {
        /**
         * Says why a time in this period has no state, and what to use instead.
         *
         * @param readable turns milliseconds into a time for people
         */
        public String explanation(LongFunction<?> readable) {
            return "revisions " + (before + 1) + " to " + last + " were written between "
                    + readable.apply(fromMillis) + " and " + readable.apply(toMillis)
                    + ", and their exact times are not kept; give revision " + before
                    + " for the state before them, or revision " + last + " for the state after them";
        }
    }

    RevisionTimes(long droppedUpTo, List<Span> closed, @Nullable Span open, long behindSince) {
        this.droppedUpTo = droppedUpTo;
        this.closed = closed;
        this.open = open;
        this.behindSince = behindSince;
    }

    /**
     * Returns the times after a batch with a stamp.
     *
     * @param before the revision before the batch
     * @param revision the revision after it
     * @param millis the time of the leader's clock
     * @param jumpMillis the later of the times before and after the last jump of that clock; 0 for none
     */
    public RevisionTimes after(long before, long revision, long millis, long jumpMillis) {
        long highest = Math.max(latest(), jumpMillis);
        if (millis < highest - SECOND) {
            return behind(before, revision, millis, highest);
        }
        long time = Math.max(millis, highest);
        boolean isSteady = open != null && open.revision == before && behindSince == 0 && jumpMillis <= open.to;
        RevisionTimes times = isSteady ? this : with(Span.undated(before, time));
        return revision == before ? times : times.with(new Span(revision, time, time, true));
    }

    /** Everything that is later than the clock of the leader is in doubt, until that clock or another one is there again. */
    private RevisionTimes behind(long before, long revision, long millis, long highest) {
        int certain = firstIndex(span -> span.to > millis);
        List<Span> kept = certain == closed.size() ? closed : List.copyOf(spans().subList(0, certain));
        long since = behindSince == 0 ? Math.max(1, before) : behindSince;
        return new RevisionTimes(droppedUpTo, kept, Span.undated(revision, highest), since);
    }

    private RevisionTimes with(Span next) {
        if (open == null) {
            return new RevisionTimes(droppedUpTo, closed, next, 0);
        }
        if (open.dated == next.dated && (!next.dated || areInSamePeriod(open, next, SECOND))) {
            return new RevisionTimes(droppedUpTo, closed, open.and(next), 0);
        }
        return new RevisionTimes(droppedUpTo, size() < MAX_SPANS ? spans() : thinned(spans()), next, 0);
    }

    private static boolean areInSamePeriod(Span earlier, Span later, long period) {
        return Math.floorDiv(earlier.from, period) == Math.floorDiv(later.to, period);
    }

    /** Merges the older half into spans of 2, 4, 8 or more seconds: the shortest ones that halve their number. */
    private static List<Span> thinned(List<Span> spans) {
        List<Span> older = spans.subList(0, MAX_SPANS / 2);
        for (long period = 2 * SECOND; older.size() > MAX_SPANS / 4; period *= 2) {
            older = merged(older, period);
        }
        List<Span> all = new ArrayList<>(older);
        all.addAll(spans.subList(MAX_SPANS / 2, spans.size()));
        return all;
    }

    private static List<Span> merged(List<Span> spans, long period) {
        List<Span> merged = new ArrayList<>();
        for (Span span : spans) {
            boolean joins = merged.size() > 1 && areInSamePeriod(merged.getLast(), span, period);
            merged.add(joins ? merged.removeLast().and(span) : span);
        }
        return merged;
    }

    /**
     * Returns the times without those of revisions that cannot be read.
     *
     * @param compacted the oldest revision that can be read
     * @param millis the time of the leader's clock
     */
    RevisionTimes retained(long compacted, long millis) {
        if (open == null) {
            return this;
        }
        boolean givesUp = behindSince != 0 && compacted > behindSince && open.to - millis > HOPELESS;
        if (givesUp || open.revision < compacted) {
            return NONE;
        }
        if (span(0).revision >= compacted) {
            return this;
        }
        int first = firstIndex(span -> span.revision >= compacted);
        return new RevisionTimes(
                span(first - 1).revision, List.copyOf(closed.subList(first, closed.size())), open, behindSince);
    }

    /** Returns the revision of the state at a time. */
    public Lookup at(long millis) {
        if (open == null) {
            return new NoTimes();
        }
        int next = firstIndex(span -> span.to >= millis);
        if (next == size() && behindSince == 0) {
            return new Found(open.revision);
        }
        int index = Math.min(next, size() - 1);
        if (index > 0) {
            return span(index).dated ? new Found(span(index - 1).revision) : uncertain(index);
        }
        return behindSince != 0 && size() == 1
                ? new Uncertain(behindSince, Math.min(millis, open.to), open.to)
                : new TooEarly(span(0).to);
    }

    /**
     * The same for a reader with a clock. If later revisions are dated in its future, one of the clocks is wrong, and they
     * may have been written at any time since the one that would be found.
     */
    public Lookup at(long millis, long nowMillis) {
        Lookup lookup = at(millis);
        int next = firstIndex(span -> span.to >= millis);
        boolean disagree = lookup instanceof Found && next < size() && span(next).to > nowMillis + READER_SKEW;
        return disagree ? uncertain(next) : lookup;
    }

    /** Returns the span that has writes on both sides of a time. {@link #at} then finds a state that lacks the earlier ones. */
    public Optional<Period> around(long millis) {
        int index = firstIndex(span -> span.to >= millis);
        if (index == 0 || index == size() || span(index).from >= millis || !span(index).dated) {
            return Optional.empty();
        }
        Span span = span(index);
        return Optional.of(new Period(span(index - 1).revision, span.revision, span.from, span.to));
    }

    private Uncertain uncertain(int index) {
        return new Uncertain(span(index - 1).revision, span(index - 1).to, span(index).to);
    }

    /** Returns the second in which a revision was written; empty if that is unknown. The state at that time is before it. */
    public OptionalLong timeOf(long revision) {
        int index = firstIndex(span -> span.revision >= revision);
        return revision > droppedUpTo && index < size() && span(index).dated
                ? OptionalLong.of(Math.floorDiv(span(index).from, SECOND) * SECOND)
                : OptionalLong.empty();
    }

    /** The revision of the earliest time that is not {@link TooEarly}; 0 if there are no times. */
    public long firstRevision() {
        return open == null ? 0 : span(0).revision;
    }

    /** The latest time; 0 if there is none. */
    public long latest() {
        return open == null ? 0 : open.to;
    }

    /** The index of the first span that meets a condition which all later ones meet too; {@link #size} if none does. */
    private int firstIndex(Predicate<Span> condition) {
        int low = 0;
        int high = size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (condition.test(span(middle))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    private int size() {
        return open == null ? 0 : closed.size() + 1;
    }

    private Span span(int index) {
        return index == closed.size() && open != null ? open : closed.get(index);
    }

    /** Returns all spans in a new list. */
    List<Span> spans() {
        List<Span> all = new ArrayList<>(size());
        all.addAll(closed);
        if (open != null) {
            all.add(open);
        }
        return all;
    }

    long droppedUpTo() {
        return droppedUpTo;
    }

    long behindSince() {
        return behindSince;
    }
}
