package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.store.BinaryReader;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import java.util.Arrays;

/**
 * The revisions that this member keeps despite a compaction, until its undo history has them, with their exact times. No reply
 * and no hash depends on them. Thread-safe.
 */
final class KeptRevisions {
    /** In the place of a revision: no changes are kept. */
    static final long NONE = Long.MAX_VALUE;

    /** Beyond this number of times, the oldest revisions are given up. It limits the memory and each checkpoint. */
    static final int MAX_TIMES = 1 << 17;

    /** How far a new leader's clock may be behind that of the old one. */
    private static final long SKEW_MILLIS = 1_000;

    private static final int LEAST_ROOM = 64;

    private long after = NONE;

    /** Each entry is the last revision with a time. The first one may be that of {@link #after}. */
    private long[] revisions = new long[LEAST_ROOM];

    private long[] times = new long[LEAST_ROOM];
    private int first;
    private int end;
    private ClockDoubt doubt = ClockDoubt.NONE;
    private long doubtRevision;

    /** All changes after this revision are kept. */
    synchronized long after() {
        return after;
    }

    synchronized ClockDoubt doubt() {
        return doubt;
    }

    /** Begins to keep changes, with the times that the store has now, because a compaction drops those. */
    synchronized void begin(long revision, RevisionTimes stored) {
        after = revision;
        for (RevisionTimes.Span span : stored.spans()) {
            if (span.revision() >= revision && (first == end || span.revision() > revisions[end - 1])) {
                add(span.revision(), stored.timeOf(span.revision()).orElse(0));
            }
        }
    }

    /** Keeps the changes after another revision, or none. */
    synchronized void moveTo(long revision) {
        after = revision;
        first = indexOf(revision);
        if (revision > doubtRevision) {
            doubt = ClockDoubt.NONE;
        }
    }

    /**
     * Records the time of a batch, by the rules of {@link RevisionTimes#after}.
     *
     * @param latest the latest time before this batch; 0 for none
     */
    synchronized void date(long before, long revision, long millis, long jumpMillis, long latest) {
        if (after == NONE) {
            return;
        }
        long highest = Math.max(latest, jumpMillis);
        boolean isBehind = millis < highest - SKEW_MILLIS;
        if (isBehind || (latest != 0 && jumpMillis > latest)) {
            doubt = doubt.and(new ClockDoubt(isBehind ? millis : latest, Math.max(millis, highest)));
            doubtRevision = revision;
        }
        if (revision > before) {
            if (first == end || revisions[end - 1] < before) {
                add(before, 0);
            }
            add(revision, isBehind ? 0 : Math.max(millis, highest));
        }
        if (end - first > MAX_TIMES) {
            moveTo(revisions[end - MAX_TIMES]);
        }
    }

    private void add(long revision, long millis) {
        if (end > first && times[end - 1] == millis) {
            revisions[end - 1] = revision;
            return;
        }
        if (end == revisions.length) {
            int room = Math.max(LEAST_ROOM, 2 * (end - first));
            revisions = Arrays.copyOfRange(revisions, first, first + room);
            times = Arrays.copyOfRange(times, first, first + room);
            end -= first;
            first = 0;
        }
        revisions[end] = revision;
        times[end++] = millis;
    }

    /** Returns when a revision was written; 0 if that is not known here. */
    synchronized long millisOf(long revision) {
        int index = indexOf(revision);
        return revision < after || index == end ? 0 : times[index];
    }

    private int indexOf(long revision) {
        int found = Arrays.binarySearch(revisions, first, end, revision);
        return found < 0 ? -found - 1 : found;
    }

    synchronized byte[] encode() {
        BinaryWriter out = new BinaryWriter()
                .putVarint(after)
                .putVarint(doubt.fromMillis())
                .putVarint(doubt.toMillis())
                .putVarint(doubtRevision)
                .putVarint(end - first);
        for (int i = first; i < end; i++) {
            out.putVarint(revisions[i] - (i == first ? 0 : revisions[i - 1]))
                    .putVarint(times[i] - (i == first ? 0 : times[i - 1]));
        }
        return out.toBytes();
    }

    /** Reads the result of {@link #encode}, unless it keeps other changes than those after the expected revision. */
    synchronized void restore(byte[] encoded, long expected) {
        BinaryReader in = new BinaryReader(encoded, "times of kept revisions");
        if (in.getVarint() != expected) {
            return;
        }
        after = expected;
        doubt = new ClockDoubt(in.getVarint(), in.getVarint());
        doubtRevision = in.getVarint();
        long revision = 0;
        long millis = 0;
        for (int left = in.getCount(); left > 0; left--) {
            revision += in.getVarint();
            millis += in.getVarint();
            add(revision, millis);
        }
        in.requireEnd();
    }
}
