package dev.paxoskv.node.service;

import dev.paxoskv.node.scope.Scope;
import dev.paxoskv.node.statemachine.RangeTail;
import dev.paxoskv.node.statemachine.ReadView;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Reads the {@link RangeTail} of an answer piece by piece, each in a turn. The whole answer has its room, and has counted for the
 * limits of its class. It keeps a state of the store until it is closed, or its call ends.
 */
public final class RangeRest implements AutoCloseable {
    /** An event loop encrypts and sends this much in about a millisecond, while its other calls wait. */
    public static final int PIECE_BYTES = 256 << 10;

    private final Access access;
    private final RequestContext request;
    private final ReadView view;
    private final RangeTail tail;
    private final Scope held;

    RangeRest(Access access, RequestContext request, ReadView view, RangeTail tail) {
        this.access = access;
        this.request = request;
        this.view = view;
        this.tail = tail;
        held = request.scope().onEnd(view.hold()::close);
        request.sent(tail.bytes(), tail.entries());
    }

    long bytes() {
        return tail.bytes();
    }

    /** The size of all its entries in the answer. */
    public long encodedBytes() {
        return tail.encodedBytes();
    }

    /** Reads some more entries, on the threads for long reads. One call at a time. */
    public <T> CompletableFuture<T> read(Function<RangeTail, T> encoder) {
        return access.part(request, ReadTurn.Kind.PIECE, _ -> {
            try (ReadView.Hold _ = view.hold()) { // the call can end meanwhile
                return encoder.apply(tail);
            }
        });
    }

    @Override
    public void close() {
        held.end();
    }
}
