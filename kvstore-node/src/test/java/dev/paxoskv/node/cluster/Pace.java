package dev.paxoskv.node.cluster;

import java.util.concurrent.TimeUnit;

/** Limits the requests per second of one client. Does not make up for missed requests. Not thread-safe. */
public final class Pace {
    private final long intervalNanos;
    private long next = System.nanoTime();

    public Pace(double perSecond) {
        intervalNanos = (long) (TimeUnit.SECONDS.toNanos(1) / perSecond);
    }

    /** Waits until the next request may start. */
    public void await() {
        long wait = next - System.nanoTime();
        if (wait > 0) {
            Await.pause(wait);
        }
        next = System.nanoTime() + intervalNanos;
    }
}
