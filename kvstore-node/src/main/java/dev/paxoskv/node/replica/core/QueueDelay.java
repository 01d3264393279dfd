package dev.paxoskv.node.replica.core;

import java.util.concurrent.TimeUnit;

/**
 * Detects overload: for a second, every request has waited long for the core's thread. More requests would only wait until
 * their clients give up. A burst of requests, or a pause of the process, does not count.
 */
final class QueueDelay {
    private static final long NEVER = Long.MIN_VALUE;
    private static final long LONG_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

    private long longSince = NEVER;
    private volatile long rejectUntil = NEVER;

    /** The core takes a request that has waited for this time. Called in its rounds. */
    void took(long waitedNanos, long now) {
        if (waitedNanos < LONG_NANOS) {
            longSince = NEVER;
            rejectUntil = NEVER;
        } else if (longSince == NEVER) {
            longSince = now;
        } else if (now - longSince >= PERIOD_NANOS) {
            rejectUntil = now + PERIOD_NANOS;
        }
    }

    /** Whether to reject a new request. Thread-safe. */
    boolean isTooLong(long now) {
        long until = rejectUntil;
        return until != NEVER && until - now > 0;
    }
}
