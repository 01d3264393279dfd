package dev.paxoskv.node.replica.core;

/**
 * Says when the core gets its ticks. Quiet ticks have no effect, so no thread wakes for them: they are made up for before the
 * next input. Other missed ticks are dropped, so that a process that was frozen does not conclude that its peers are silent.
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
        next = now - next > tickNanos ? now + tickNanos : next + tickNanos;
        return true;
    }
}
