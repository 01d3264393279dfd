package dev.paxoskv.node.server.admission;

import dev.paxoskv.node.platform.scope.Scope;
import java.util.Arrays;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The body of an HTTP request while it arrives, on either port. It counts against a budget until it is taken, rejected, or its
 * scope ends. Runs on the event loop of the connection.
 */
public final class ArrivingBody {
    /** A rejected body is read up to this size, because many clients read a response only after they have sent all. */
    public static final long LONGEST_DISCARDED = 64L << 20;

    private static final int SMALL = 4 << 10;
    private static final byte[] EMPTY = {};

    private final Scope scope;
    private final ClientConnection connection;
    private final MemoryLimits memory;
    private final Ledger.Claim claim;
    private final Ledger.Charge charge;
    private final long announced;
    private final int limit;
    private byte[] bytes = EMPTY;
    private int size;
    private long received;
    private @Nullable Scope delay;
    private State state = State.ACCEPTED;

    /** The first rejection is final. */
    public enum State {
        ACCEPTED,
        TOO_LARGE,
        NO_MEMORY
    }

    /** @param announced the length of the body; negative if it is unknown */
    public ArrivingBody(
            ClientConnection connection, int stream, Scope call, MemoryLimits memory, int limit, long announced) {
        this.connection = connection;
        this.memory = memory;
        this.announced = announced < 0 ? Long.MAX_VALUE : announced;
        this.limit = limit;
        scope = call.onEnd(() -> {
            bytes = EMPTY;
            size = 0;
        });
        claim = connection.requestOf(stream, scope, memory.requests());
        charge = claim.charge(scope);
    }

    /**
     * Keeps or discards the next part.
     *
     * @param part copies the part to a position of an array
     * @return false if the client must be stopped from sending more
     */
    public boolean add(int length, ObjIntConsumer<byte[]> part) {
        received += length;
        if (state == State.ACCEPTED && received <= limit && connection.countArrived(charge, received)) {
            if (received > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.clamp(Math.min(2L * bytes.length, announced), size + length, limit));
            }
            part.accept(bytes, size);
            size += length;
            awaitRoom(length);
        } else if (state == State.ACCEPTED) {
            state = received > limit ? State.TOO_LARGE : State.NO_MEMORY;
            scope.end();
        }
        return received <= LONGEST_DISCARDED;
    }

    /** With HTTP/1.1, the socket is not read until the rest has room. What has been read already still arrives. */
    private void awaitRoom(int added) {
        if (connection.hasWindows() || received <= SMALL || received >= announced) {
            return;
        }
        connection.arrivals().received(added);
        if (delay == null) {
            delay = connection.arrivals().reserve(memory.requests(), claim, scope, Math.min(announced, limit));
            if (!delay.hasEnded()) {
                delay.onEnd(() -> connection.reads(true));
            }
        }
        if (!delay.hasEnded()) {
            connection.reads(false);
        }
    }

    /** Returns the value of a {@code Content-Length}; -1 if it is missing or invalid. */
    public static long announced(@Nullable CharSequence length) {
        try {
            return length == null ? -1 : Long.parseLong(length.toString().strip());
        } catch (NumberFormatException _) {
            return -1;
        }
    }

    /** Whether it has arrived, and must {@link #awaitTurn} before it is decoded. */
    public boolean needsTurn() {
        return size > SMALL && !connection.hasWindows();
    }

    public void awaitTurn(Runnable decode) {
        if (delay != null) {
            delay.end();
        }
        DecodeTurns.take(connection.loop(), scope, decode);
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
