package dev.paxoskv.client.internal.retry;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Decides when one operation is tried again, and how often. Only the caller knows which failures may be retried. The time
 * limit counts from the creation. Not thread-safe.
 */
public final class RetryPolicy {
    private final long start = System.nanoTime();
    private final long firstNanos;
    private final long longestNanos;
    private long limitNanos = Long.MAX_VALUE;
    private long maxAttempts = Long.MAX_VALUE;
    private boolean jitter;
    private boolean firstRetryAtOnce;
    private long attempt = 1;
    private long nextNanos;

    private RetryPolicy(Duration first, Duration longest) {
        firstNanos = first.toNanos();
        longestNanos = longest.toNanos();
        nextNanos = firstNanos;
    }

    public static RetryPolicy fixed(Duration pause) {
        return new RetryPolicy(pause, pause);
    }

    /** Each pause after the first is twice the one before it, but at most the longest. */
    public static RetryPolicy exponential(Duration first, Duration longest) {
        return new RetryPolicy(first, longest);
    }

    /** The pauses of the Java client. */
    public static RetryPolicy ofClient() {
        return exponential(Duration.ofMillis(50), Duration.ofSeconds(1)).withJitter();
    }

    /** Shortens each pause by up to a half at random, so that those who failed together do not return together. */
    public RetryPolicy withJitter() {
        jitter = true;
        return this;
    }

    /** The pauses begin only after the second attempt. */
    public RetryPolicy withImmediateFirstRetry() {
        firstRetryAtOnce = true;
        return this;
    }

    public RetryPolicy withMaxAttempts(int attempts) {
        maxAttempts = attempts;
        return this;
    }

    /** No pause lasts beyond the limit. It does not end a running attempt. */
    public RetryPolicy withTimeLimit(Duration limit) {
        limitNanos = limit.toNanos();
        return this;
    }

    /** Returns the first result. Throws the last failure if it is not retryable, at a limit, or after an interrupt. */
    public <T, E extends RuntimeException> T call(Supplier<T> operation, Class<E> type, Predicate<E> isRetryable) {
        while (true) {
            try {
                return operation.get();
            } catch (RuntimeException failure) {
                if (!type.isInstance(failure) || !isRetryable.test(type.cast(failure)) || !mayRetry() || !pause()) {
                    throw failure;
                }
            }
        }
    }

    /** Whether the limits allow another attempt. */
    public boolean mayRetry() {
        return attempt < maxAttempts && nanosLeft() > 0;
    }

    /** Sleeps until the next attempt. Returns false if the thread is interrupted, and leaves it so. */
    public boolean pause() {
        return pause(Long.MAX_VALUE);
    }

    /** The same, for at most this time. */
    public boolean pause(long mostNanos) {
        try {
            TimeUnit.NANOSECONDS.sleep(Math.min(mostNanos, nextPause().toNanos()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return !Thread.currentThread().isInterrupted();
    }

    /** Counts a retry, and returns the pause before it, for a caller that does the waiting. */
    public Duration nextPause() {
        if (++attempt == 2 && firstRetryAtOnce) {
            return Duration.ZERO;
        }
        long nanos = nextNanos - (jitter ? ThreadLocalRandom.current().nextLong(nextNanos / 2 + 1) : 0);
        nextNanos = Math.min(2 * nextNanos, longestNanos);
        return Duration.ofNanos(Math.min(nanos, nanosLeft()));
    }

    /** The number of the current attempt, from 1. */
    public long attempt() {
        return attempt;
    }

    /** The time until the limit; never negative. */
    public long nanosLeft() {
        return Math.max(0, limitNanos - (System.nanoTime() - start));
    }

    /** Begins again with the first attempt and the first pause. The time limit stays. */
    public void reset() {
        attempt = 1;
        nextNanos = firstNanos;
    }
}
