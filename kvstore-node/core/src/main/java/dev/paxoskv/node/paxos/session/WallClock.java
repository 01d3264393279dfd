package dev.paxoskv.node.paxos.session;

import dev.paxoskv.node.paxos.model.Stamp;
import java.util.function.LongSupplier;

/**
 * Reads the wall clock, and notices when it jumps: then its distance to the monotonic clock changes. A machine that wakes
 * from sleep looks the same. Not thread-safe.
 */
public final class WallClock {

    /** Smaller steps are within the precision of the times of revisions. */
    private static final long JUMP_MILLIS = 1_000;

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final LongSupplier millis;
    private final LongSupplier nanoTime;
    private long offset;
    private long offsetBeforeJump;
    private long jumpMillis;

    /**
     * Creates a clock that has not jumped.
     *
     * @param millis the wall clock, in milliseconds since 1970
     * @param nanoTime a monotonic clock
     */
    public WallClock(LongSupplier millis, LongSupplier nanoTime) {
        this.millis = millis;
        this.nanoTime = nanoTime;
        offset = millis.getAsLong() - monotonicMillis();
        offsetBeforeJump = offset;
    }

    /** Returns the current time. */
    public Stamp read() {
        long before = monotonicMillis();
        long now = millis.getAsLong();
        long after = monotonicMillis();
        // the thread may pause between the readings, so the offset is only known to be between these two
        long nearest = Math.clamp(offset, now - after, now - before);
        if (Math.abs(nearest - offset) > JUMP_MILLIS) {
            boolean isUndone = Math.abs(nearest - offsetBeforeJump) <= JUMP_MILLIS;
            jumpMillis = isUndone ? now : Math.max(now, after + offset);
            offsetBeforeJump = offset;
        }
        offset = nearest;
        return new Stamp(now, jumpMillis);
    }

    private long monotonicMillis() {
        return nanoTime.getAsLong() / NANOS_PER_MILLI;
    }
}
