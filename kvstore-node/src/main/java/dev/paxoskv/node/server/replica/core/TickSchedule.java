package dev.paxoskv.node.server.replica.core;

/**
 * Says when the core gets its ticks. Quiet ticks have no effect, so no thread wakes for them: they are made up for before the
 * next input. After a pause, the core gets only a few of the missed ticks. So a process that was frozen does not conclude
 * that its peers are silent, but one that runs only now and then does after a few attempts to hear them.
 */
final class TickSchedule {
    private final long tickNanos;
    private long next;
    private int quiet;

    TickSchedule(long tickNanos, long now) {
        this.tickNanos = tickNanos;
        this.next = now;
    }

    /** Sets how many of the next ticks are quiet. */
    void quiet(int ticks) {
        quiet = ticks;
    }

    /** The time of the next tick that is not quiet. */
    long due() {
        return next + quiet * tickNanos;
    }

    /**
     * Drops the ticks of a pause, and returns their number.
     *
     * @param kept how many ticks remain to be taken. The quiet ones and one more always do
     */
    long dropMissed(long now, int kept) {
        long dropped = Math.max(0, Math.floorDiv(now - next, tickNanos) + 1 - Math.max(kept, quiet + 1));
        next += dropped * tickNanos;
        return dropped;
    }

    /** Takes a quiet tick, if its time has come. */
    boolean takeQuiet(long now) {
        if (quiet == 0 || now - next < 0) {
            return false;
        }
        quiet--;
        next += tickNanos;
        return true;
    }

    /** Takes a tick, if its time has come. */
    boolean take(long now) {
        if (now - next < 0) {
            return false;
        }
        next += tickNanos;
        return true;
    }
}
