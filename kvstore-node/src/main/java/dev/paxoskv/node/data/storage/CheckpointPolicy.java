package dev.paxoskv.node.data.storage;

import java.util.concurrent.TimeUnit;

/**
 * Decides when a checkpoint is due. It is due after a number of journal bytes, which limits the replay at the next
 * start. It is also due after some time if anything was journaled or compacted. Used by the applier's thread; not thread-safe.
 *
 * <p>Rare checkpoints are cheaper, because a page that changes many times between two of them is written once. After a load
 * has ended, waiting saves nothing. But if the node failed meanwhile, it would have to replay the load before it can serve
 * clients. So a checkpoint is due earlier then.
 */
public final class CheckpointPolicy {
    /** A load has ended if little was applied for this time. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** This part of the maximum number of bytes is little: for example, the commands that advance the time of leases. */
    private static final int LITTLE = 256;

    /** After a load, a checkpoint is due after this part of the maximum number of bytes. */
    private static final int AFTER_LOAD = 16;

    private final long maxBytes;
    private final long maxNanos;
    private long bytesAtLast;
    private long nanosAtLast;
    private long appliedBytes;
    private long busyNanos;
    private boolean compacted;

    /**
     * Creates a policy that starts to count now.
     *
     * @param maxBytes the maximum number of journal bytes between two checkpoints
     * @param maxNanos the maximum time between two, in nanoseconds, while the journal grows
     * @param nowNanos the current time of a monotonic clock
     */
    public CheckpointPolicy(long maxBytes, long maxNanos, long nowNanos) {
        this.maxBytes = maxBytes;
        this.maxNanos = maxNanos;
        this.nanosAtLast = nowNanos;
        this.busyNanos = nowNanos;
    }

    /** An entry of this size was applied. */
    public void applied(long bytes) {
        appliedBytes += bytes;
    }

    /** Compaction has changed the state, which the journal does not show. */
    public void compacted() {
        compacted = true;
    }

    /**
     * Returns whether a checkpoint is due.
     *
     * @param journaledBytes {@link NodeStorage#journaledBytes()}
     * @param nowNanos the current time
     */
    public boolean due(long journaledBytes, long nowNanos) {
        if (appliedBytes > maxBytes / LITTLE) {
            appliedBytes = 0;
            busyNanos = nowNanos;
        }
        long bytes = journaledBytes - bytesAtLast;
        boolean isLong = nowNanos - nanosAtLast >= maxNanos;
        return (bytes > 0 || compacted) && (isLong || bytes >= (isIdle(nowNanos) ? maxBytes / AFTER_LOAD : maxBytes));
    }

    /** Whether the load has ended, as far as the calls of {@link #due} have seen it. */
    public boolean isIdle(long nowNanos) {
        return nowNanos - busyNanos >= IDLE_NANOS;
    }

    /** Records a checkpoint. The arguments are as for {@link #due}, read before the checkpoint started. */
    public void done(long journaledBytes, long nowNanos) {
        bytesAtLast = journaledBytes;
        nanosAtLast = nowNanos;
        compacted = false;
    }
}
