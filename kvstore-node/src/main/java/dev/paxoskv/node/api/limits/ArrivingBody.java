package dev.paxoskv.node.api.limits;

import dev.paxoskv.node.scope.Budget;
import dev.paxoskv.node.scope.Scope;
import java.util.Arrays;
import java.util.function.ObjIntConsumer;

/**
 * The body of an HTTP request while it arrives, on either port. It counts against a budget until it is taken, rejected, or its
 * scope ends. Runs on the event loop of the connection.
 */
public final class ArrivingBody {
    /** A rejected body is read up to this size, because many clients read a response only after they have sent all. */
    public static final long LONGEST_DISCARDED = 64L << 20;

    private static final byte[] EMPTY = {};

    private final Scope scope;
    private final Budget budget;
    private final int limit;
    private byte[] bytes = EMPTY;
    private int size;
    private long received;
    private State state = State.ACCEPTED;

    /** The first rejection is final. */
    public enum State {
        ACCEPTED,
        TOO_LARGE,
        NO_MEMORY
    }

    public ArrivingBody(Scope call, Budget budget, int limit) {
        this.budget = budget;
        this.limit = limit;
        scope = call.onEnd(() -> {
            bytes = EMPTY;
            size = 0;
        });
    }

    /**
     * Keeps or discards the next part.
     *
     * @param part copies the part to a position of an array
     * @return false if the client must be stopped from sending more
     */
    public boolean add(int length, ObjIntConsumer<byte[]> part) {
        received += length;
        if (state == State.ACCEPTED && received <= limit && scope.takeBytes(budget, length)) {
            if (received > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.clamp(2L * bytes.length, size + length, limit));
            }
            part.accept(bytes, size);
            size += length;
        } else if (state == State.ACCEPTED) {
            state = received > limit ? State.TOO_LARGE : State.NO_MEMORY;
            scope.end();
        }
        return received <= LONGEST_DISCARDED;
    }

    public State state() {
        return state;
    }

    /** Returns what has arrived, and gives its memory back to the budget. */
    public byte[] take() {
        byte[] whole = size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
        scope.end();
        return whole;
    }
}
