package dev.paxoskv.client.internal.http;

import java.time.Duration;

/** The time that is left of one call, in nanoseconds. Thread-safe. */
final class Deadline {
    private final Limits limits;
    private final long start = System.nanoTime();
    private volatile long extended = start;

    Deadline(Limits limits) {
        this.limits = limits;
    }

    long left() {
        return Math.min(
                strictlyLeft(),
                Math.max(leftOf(limits.whole().plus(limits.hold()), start), leftOf(limits.timeout(), extended)));
    }

    private long strictlyLeft() {
        Duration strict = limits.strict();
        return strict == null ? Long.MAX_VALUE : leftOf(strict.plus(limits.hold()), start);
    }

    long leftForRetries() {
        Duration time = limits.retryTime();
        return time == null ? 0 : Math.min(left(), leftOf(time, start));
    }

    /** Grants the timeout again, for the next part of large work. */
    void extend() {
        extended = System.nanoTime();
    }

    private static long leftOf(Duration time, long since) {
        return time.toNanos() - (System.nanoTime() - since);
    }
}
