package dev.paxoskv.node.server.replica.space;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Frees space sooner while a member has none, or has few writes. The store file keeps the pages of its last versions.
 * So the space of deleted data is only free after some more checkpoints, and an idle cluster makes none. Runs on the
 * applier's thread.
 */
public final class ReclaimPolicy {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** After this number of checkpoints without effect, there is nothing to free until something is written or compacted. */
    private static final int MOST_USELESS = 10;

    /** A smaller part of the quota is not worth a loss of log entries. */
    private static final int LARGE_SHARE = 16;

    /** Up to this many journal bytes in an interval, the disk has time for a defragmentation. */
    private static final int LIGHT_LOAD_BYTES = 256 << 10;

    private final Supplier<SpaceStatus> space;
    private final BooleanSupplier defragment;
    private final LongSupplier nanoTime;
    private long lastNanos;
    private long journaledAtLast;
    private long leastUsed = Long.MAX_VALUE;
    private int useless;

    /**
     * Creates the policy for a member with space.
     *
     * @param space the last measurement
     * @param defragment see {@link dev.paxoskv.node.data.storage.StorageSpace#defragment}
     * @param nanoTime a monotonic clock
     */
    public ReclaimPolicy(Supplier<SpaceStatus> space, BooleanSupplier defragment, LongSupplier nanoTime) {
        this.space = space;
        this.defragment = defragment;
        this.nanoTime = nanoTime;
        this.lastNanos = nanoTime.getAsLong();
    }

    /** Whether the member has no space for more data. */
    boolean isUrgent() {
        return space.get().state() != SpaceStatus.State.OK;
    }

    /**
     * Whether the member has no space, and this number of bytes is a large part of it. Only then is the log truncated early: a
     * member that misses truncated entries needs a snapshot, and a full volume has no space for one.
     */
    public boolean needs(long bytes) {
        return isUrgent() && space.get().quotaBytes() / LARGE_SHARE < bytes;
    }

    /** Compaction has worked, perhaps long after the last write. Only checkpoints free what it removed. */
    public void compacted() {
        leastUsed = Long.MAX_VALUE;
    }

    /** Whether to make another checkpoint now, because it may free space. */
    public boolean isCheckpointDue(long journaledBytes) {
        long now = nanoTime.getAsLong();
        if (now - lastNanos < INTERVAL_NANOS) {
            return false;
        }
        lastNanos = now;
        long journaled = journaledBytes - journaledAtLast;
        journaledAtLast = journaledBytes;
        if (journaled > 0) {
            leastUsed = Long.MAX_VALUE;
        }
        if (!isUrgent()) {
            return journaled <= LIGHT_LOAD_BYTES && defragment.getAsBoolean();
        }
        long used = space.get().usedBytes();
        useless = used < leastUsed ? 0 : useless + 1;
        leastUsed = Math.min(leastUsed, used);
        return defragment.getAsBoolean() || useless <= MOST_USELESS;
    }
}
