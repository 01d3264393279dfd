package dev.paxoskv.node.server.service;

import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * A large answer. The adapter asks for the next part when its client has read the last one, so only one part is in memory, or
 * two if it reads ahead. The answer keeps a state of the store until it is closed, or the scope of its request ends.
 * Thread-safe.
 *
 * @param <T> the type of a part
 */
public final class Parts<T> implements AutoCloseable {
    private final Access access;
    private final RequestContext request;
    private final Source<T> source;
    private final Runnable release;
    private volatile Supplier<CompletableFuture<Optional<T>>> parts = this::readInTurn;
    private volatile ReadTurn.Kind kind = ReadTurn.Kind.FIRST_PART;
    private int readers;
    private boolean closed;

    /** Makes the parts. */
    interface Source<T> {
        /**
         * Returns the next part, and nothing after the last one.
         *
         * @param reserve reserves memory for the part. After false, the result is ignored, and the same part is asked for again
         */
        Optional<T> next(LongPredicate reserve);

        /** For parts of about one size, which cannot be read again. */
        static <T> Source<T> ofSize(long bytes, Supplier<Optional<T>> parts) {
            return reserve -> reserve.test(bytes) ? parts.get() : Optional.empty();
        }
    }

    /**
     * Creates an answer.
     *
     * @param release frees the state; runs once, and never at the same time as the source
     */
    Parts(Access access, RequestContext request, Source<T> source, Runnable release) {
        this.access = access;
        this.request = request;
        this.source = source;
        this.release = release;
        request.scope().onEnd(this::close);
    }

    /** Creates an answer that reads each part while the one before it is sent, and reserves these bytes for both. */
    static <T> Parts<T> readingAhead(
            Access access, RequestContext request, long bytes, Supplier<Optional<T>> source, Runnable release) {
        Parts<T> answer = new Parts<>(access, request, _ -> source.get(), release);
        answer.parts = new ReadAhead<>(retry -> request.reserveAnswer(bytes, retry), answer::readInTurn)::next;
        return answer;
    }

    /** Creates the pieces of a message that has begun, and that has room for all of them. */
    static <T> Parts<T> ofMessage(
            Access access, RequestContext request, Supplier<Optional<T>> source, Runnable release) {
        Parts<T> answer = new Parts<>(access, request, _ -> source.get(), release);
        answer.kind = ReadTurn.Kind.PIECE;
        return answer;
    }

    /** Reads the next part on the threads for long reads; empty after the last one. One call at a time. */
    public CompletableFuture<Optional<T>> next() {
        return parts.get();
    }

    private CompletableFuture<Optional<T>> readInTurn() {
        ReadTurn.Kind turn = kind;
        kind = turn == ReadTurn.Kind.FIRST_PART ? ReadTurn.Kind.NEXT_PART : turn;
        return access.part(request, turn, this::read);
    }

    private Optional<T> read(LongPredicate reserve) {
        synchronized (this) {
            if (closed) {
                throw new CancellationException();
            }
            readers++; // the read after a wait can begin before the one that had no room has returned
        }
        try {
            return source.next(reserve);
        } finally {
            synchronized (this) {
                readers--;
                if (closed && readers == 0) {
                    release.run();
                }
            }
        }
    }

    @Override
    public synchronized void close() {
        if (!closed && readers == 0) {
            release.run();
        }
        closed = true;
    }
}
