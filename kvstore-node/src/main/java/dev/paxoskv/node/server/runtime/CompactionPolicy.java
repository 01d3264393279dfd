package dev.paxoskv.node.server.runtime;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Decides which revisions can be compacted: those replaced before the retention time, and those beyond the maximum number.
 * A revision must be old by its recorded time, so that a read at any time within the retention finds its revision. It must
 * also be old by the observations of this node. There, only the time in which the node was running counts, so neither a wrong
 * wall clock nor an outage makes it compact early.
 *
 * <p>Not thread-safe.
 */
final class CompactionPolicy {
    /** Each compaction scans the history, so it runs at most once per this fraction of the retention time. */
    private static final int PARTS = 5;

    private static final int OBSERVED_BYTES = 2 * Long.BYTES;

    private final long retentionNanos;
    private final long maxRevisions;
    private final long intervalNanos;

    /** From old to new. Of those that are older than the retention time, only the newest is kept. */
    private final List<Observed> observed = new ArrayList<>();

    private long compactedAt;
    private long countedAt;

    private record Observed(long nanos, long revision) {}

    /**
     * Creates a policy without observations.
     *
     * @param retentionNanos how long an old revision stays readable, in nanoseconds; 0 for no limit
     * @param maxRevisions the number of revisions that stay readable; 0 for no limit
     * @param intervalNanos the time between two compactions by that number; 0 for no fixed time
     * @param nowNanos the current time of a monotonic clock
     */
    CompactionPolicy(long retentionNanos, long maxRevisions, long intervalNanos, long nowNanos) {
        this.intervalNanos = intervalNanos;
        this.countedAt = nowNanos;
        this.retentionNanos = retentionNanos;
        this.maxRevisions = maxRevisions;
        this.compactedAt = nowNanos;
    }

    /** Returns the observations with their current ages, for {@link #resume}. */
    byte[] ages(long nowNanos) {
        ByteBuffer out = ByteBuffer.allocate(observed.size() * OBSERVED_BYTES);
        observed.forEach(each -> out.putLong(nowNanos - each.nanos).putLong(each.revision));
        return out.array();
    }

    /** Continues with the {@link #ages} of an earlier process. Call it before {@link #due}. */
    void resume(byte[] ages, long nowNanos) {
        ByteBuffer in = ByteBuffer.wrap(ages);
        while (in.remaining() >= OBSERVED_BYTES) {
            observed.add(new Observed(nowNanos - in.getLong(), in.getLong()));
        }
        compactedAt = nowNanos - retentionNanos / PARTS; // the node may not run for that long
    }

    /** Returns whether the policy ever compacts. */
    boolean isOn() {
        return retentionNanos > 0 || maxRevisions > 0;
    }

    /**
     * Records the store's revision, and returns the revision to compact at, if any.
     *
     * @param nowNanos the current time
     * @param current the store's revision
     * @param compacted the revision of the last compaction
     * @param oldEnough the revision that the store had the retention time ago, by the times of its revisions
     */
    OptionalLong due(long nowNanos, long current, long compacted, long oldEnough) {
        long target = Math.max(Math.min(oldEnough, byAge(nowNanos, current)), byNumber(nowNanos, current, compacted));
        if (target <= compacted || target > current) {
            return OptionalLong.empty();
        }
        compactedAt = nowNanos;
        return OptionalLong.of(target);
    }

    private long byAge(long nowNanos, long current) {
        if (retentionNanos == 0) {
            return 0;
        }
        if (observed.isEmpty() || nowNanos - observed.getLast().nanos >= retentionNanos / (4 * PARTS)) {
            observed.addLast(new Observed(nowNanos, current));
        }
        while (observed.size() > 1 && isExpired(observed.get(1), nowNanos)) {
            observed.removeFirst();
        }
        boolean isDue = nowNanos - compactedAt >= retentionNanos / PARTS && isExpired(observed.getFirst(), nowNanos);
        return isDue ? observed.getFirst().revision : 0;
    }

    private boolean isExpired(Observed observation, long nowNanos) {
        return nowNanos - observation.nanos >= retentionNanos;
    }

    /** Waits for the interval or else for a quarter more revisions, so that there is not a compaction for every revision. */
    private long byNumber(long nowNanos, long current, long compacted) {
        if (intervalNanos > 0 && maxRevisions > 0) {
            if (nowNanos - countedAt < intervalNanos) {
                return 0;
            }
            countedAt = nowNanos;
            return current - maxRevisions;
        }
        boolean tooMany = maxRevisions > 0 && current - compacted >= maxRevisions + maxRevisions / 4;
        return tooMany ? current - maxRevisions : 0;
    }
}
