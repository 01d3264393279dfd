package dev.paxoskv.node.server.fairness;

/** Counts the delays and rejections of a flow or a class. Other threads may read it. */
@SuppressWarnings("NonAtomicVolatileUpdate") // one thread at a time writes
public final class Waits {
    private volatile long waiting;
    private volatile long delayed;
    private volatile long micros;
    private volatile long rejected;

    public long waiting() {
        return waiting;
    }

    public long delayed() {
        return delayed;
    }

    /** The sum of the delays, in microseconds. */
    public long micros() {
        return micros;
    }

    public long rejected() {
        return rejected;
    }

    /** Starts the counts of delays and rejections again. */
    void reset() {
        delayed = 0;
        micros = 0;
        rejected = 0;
    }

    void entered() {
        waiting++;
    }

    /** Returns whether it counts. A wait below a millisecond is no delay that an operator looks for. */
    boolean left(long nanos, boolean isRejected) {
        waiting--;
        boolean isDelay = nanos >= 1_000_000;
        if (isDelay) {
            delayed++;
            micros += nanos / 1000;
        }
        if (isRejected) {
            rejected++;
        }
        return isDelay || isRejected;
    }
}
