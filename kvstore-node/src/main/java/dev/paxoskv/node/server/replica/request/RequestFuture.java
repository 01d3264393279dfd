package dev.paxoskv.node.server.replica.request;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The response to a client's request, with the times of its stages. A caller that gives up cancels it; work that has not
 * started is skipped then.
 *
 * @param <T> the type of the response
 */
public class RequestFuture<T> extends CompletableFuture<T> {
    private final long submitted;
    private volatile long taken;
    private volatile long committed;
    private volatile long ready;
    private volatile boolean movable;

    public RequestFuture() {
        this(System.nanoTime());
    }

    public RequestFuture(long submitted) {
        this.submitted = submitted;
    }

    /** Says whether the client repeats the request at another member. Call it before the request is submitted. */
    public final RequestFuture<T> movable(boolean repeated) {
        movable = repeated;
        return this;
    }

    public final boolean isMovable() {
        return movable;
    }

    protected final boolean isTaken() {
        return taken != 0;
    }

    /** The core's thread has started the request. */
    public void taken(long nanos) {
        taken = nanos;
    }

    /**
     * The result is known.
     *
     * @param committedNanos when the slot was committed that the response waited for
     * @param nanos the current time
     */
    public void ready(long committedNanos, long nanos) {
        committed = Math.max(taken, committedNanos);
        ready = nanos;
    }

    /** Returns the stages and their times so far. */
    public String stages() {
        long now = System.nanoTime();
        if (taken == 0) {
            return "queued " + millis(submitted, now);
        }
        if (ready == 0) {
            return "queued " + millis(submitted, taken) + ", not committed or not applied " + millis(taken, now);
        }
        return "queued " + millis(submitted, taken)
                + ", commit " + millis(taken, committed)
                + ", apply " + millis(committed, ready)
                + ", answer " + millis(ready, now);
    }

    private static String millis(long from, long to) {
        return TimeUnit.NANOSECONDS.toMillis(to - from) + " ms";
    }
}
