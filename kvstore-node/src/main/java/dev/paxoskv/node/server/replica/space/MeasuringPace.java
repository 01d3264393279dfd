package dev.paxoskv.node.server.replica.space;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Decides how often a member measures its volume: rarely while it writes too little to endanger the reserve. Thread-safe. */
public final class MeasuringPace {

    /** The number of measurements per usual interval while the volume is nearly full. */
    private static final int OFTEN = 10;

    /** The number of usual intervals between two measurements while little is written. */
    private static final int RARELY = 5;

    /** Little is less than this size between two measurements, and less than this fraction of the reserve. */
    private static final long LITTLE_BYTES = 512 << 10;

    private static final int LITTLE_SHARE = 64;

    private final AtomicLong written = new AtomicLong();

    /** The number of measurements since much was written, up to {@link #RARELY}. */
    private final AtomicInteger calm = new AtomicInteger();

    /** Returns the pause after a measurement. */
    public long pauseNanos(SpaceStatus status, long usual) {
        written.set(0);
        if (status.isNearlyFull()) {
            return usual / OFTEN;
        }
        boolean isCalm = calm.updateAndGet(count -> Math.min(RARELY, count + 1)) == RARELY;
        return isCalm && status.fullMembers().isEmpty() ? usual * RARELY : usual;
    }

    /**
     * Counts a write to the log, and returns whether it ends a long pause.
     *
     * @param isUrgent whether its size does not matter
     */
    public boolean writing(SpaceStatus status, long bytes, boolean isUrgent) {
        boolean isMuch = written.addAndGet(bytes) >= Math.min(LITTLE_BYTES, status.reserveBytes() / LITTLE_SHARE);
        return (isMuch || isUrgent) && calm.getAndSet(0) == RARELY;
    }
}
