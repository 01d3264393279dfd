package dev.paxoskv.client.internal.http;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The time that a call may take.
 *
 * @param timeout for the response of one member, or for each 16 KiB of a larger one
 * @param retryTime in which members are asked again; null for a client that asks each once, and reports overload
 * @param strict ends even a large transfer; null if nothing does
 * @param hold for which a member keeps the request on purpose; it is added to the timeouts
 */
record Limits(
        Duration timeout,
        @Nullable Duration retryTime,
        @Nullable Duration strict,
        Duration hold) {
    private static final long LEAST_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int MOST_MEMBERS = 7;

    /** Returns the limit for a whole call. */
    Duration whole() {
        return shorter(retryTime != null && retryTime.compareTo(timeout) > 0 ? retryTime : timeout, strict);
    }

    /** Returns the silence after which the next member is asked too. It leaves time for the last one. */
    long stepNanos(int routes) {
        long time = shorter(timeout, strict).toNanos();
        return Math.min(Math.max(time / 15, LEAST_STEP_NANOS), time / (Math.min(routes, MOST_MEMBERS) + 1));
    }

    static Duration shorter(Duration one, @Nullable Duration other) {
        return other != null && other.compareTo(one) < 0 ? other : one;
    }
}
