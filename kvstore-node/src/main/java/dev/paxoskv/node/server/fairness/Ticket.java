package dev.paxoskv.node.server.fairness;

import org.jspecify.annotations.Nullable;

/**
 * A place in a {@link Lane}.
 *
 * @param <T> what the driver needs to start the work
 */
public final class Ticket<T> {
    private final T task;
    final Object connection;
    final long cost;
    final long bytes;
    final boolean isRequest;

    @Nullable Flow<T> flow;

    long since;

    /**
     * Creates a ticket.
     *
     * @param cost the estimated {@link Cost}
     * @param bytes the size of the keys and values of the request
     * @param isRequest false for the next part of a stream, which is never rejected. The number of streams limits these
     */
    public Ticket(T task, Object connection, long cost, long bytes, boolean isRequest) {
        this.task = task;
        this.connection = connection;
        this.cost = cost;
        this.bytes = bytes;
        this.isRequest = isRequest;
    }

    public T task() {
        return task;
    }

    long memory() {
        return isRequest ? Cost.REQUEST + bytes : 0;
    }
}
