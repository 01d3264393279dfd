package dev.paxoskv.node.server.replica.space;

import java.util.concurrent.TimeUnit;

/** Limits the space that a capture costs: compaction cannot free any while a capture is open. */
public final class CaptureSpace {
    /** While a capture is open, the data may double, or grow by this if that is more. */
    private static final long LEAST_GROWTH_BYTES = 1L << 30;

    /** When this member has no space for data, a reader must receive at least this on average. */
    private static final long LEAST_BYTES_PER_SECOND = 1 << 20;

    /** The average does not count before this time. */
    private static final long FIRST_SECONDS = 60;

    /** The size of the data at which the capture must be closed; 0 before the first measurement. */
    private long mostUsedBytes;

    /**
     * Returns whether the capture must be closed.
     *
     * @param space the last measurement
     * @param ageNanos the age of the capture
     * @param sentBytes the progress of its fastest reader
     */
    public boolean isExceeded(SpaceStatus space, long ageNanos, long sentBytes) {
        long used = space.usedBytes();
        if (mostUsedBytes == 0 && used > 0) {
            mostUsedBytes = used + Math.max(used, LEAST_GROWTH_BYTES);
        }
        long seconds = TimeUnit.NANOSECONDS.toSeconds(ageNanos);
        boolean slow = seconds > FIRST_SECONDS && sentBytes / seconds < LEAST_BYTES_PER_SECOND;
        return used > mostUsedBytes || (slow && space.state() != SpaceStatus.State.OK);
    }
}
