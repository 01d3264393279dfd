package dev.paxoskv.client.internal.http;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Pauses that grow up to a second. They are random, so that clients do not return together. Used by one thread. */
public final class Backoff {
    private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(1);

    private long nanos = TimeUnit.MILLISECONDS.toNanos(50);

    /** Pauses for at most this time. Returns false if the thread is interrupted, and leaves it so. */
    public boolean pause(long mostNanos) {
        try {
            TimeUnit.NANOSECONDS.sleep(Math.min(mostNanos, nextNanos()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return !Thread.currentThread().isInterrupted();
    }

    long nextNanos() {
        long pause = ThreadLocalRandom.current().nextLong(nanos / 2, nanos);
        nanos = Math.min(2 * nanos, LONGEST_NANOS);
        return pause;
    }
}
