package dev.paxoskv.node.service;

import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A large answer. The adapter asks for the next part when its client has read the last one, so only one part is in memory. The
 * answer keeps a state of the store until it is closed, or the scope of its request ends. Thread-safe.
 *
 * @param <T> the type of a part
 */
public final class Parts<T> implements AutoCloseable {
    private final Access access;
    private final RequestContext request;
    private final Supplier<Optional<T>> source;
    private final Runnable release;
    private volatile boolean begun;
    private boolean reading;
    private boolean closed;

    /**
     * Creates an answer.
     *
     * @param source returns the next part, and nothing after the last one
     * @param release frees the state; runs once, and never at the same time as the source
     */
    Parts(Access access, RequestContext request, Supplier<Optional<T>> source, Runnable release) {
        this.access = access;
        this.request = request;
        this.source = source;
        this.release = release;
        request.scope().onEnd(this::close);
    }

    /** Reads the next part on the threads for long reads; empty after the last one. One call at a time. */
    public CompletableFuture<Optional<T>> next() {
        boolean admitted = begun;
        begun = true;
        request.releaseAnswer();
        return access.part(request, admitted ? ReadTurn.Kind.NEXT_PART : ReadTurn.Kind.FIRST_PART, this::read);
    }

    private Optional<T> read() {
        synchronized (this) {
            if (closed) {
                throw new CancellationException();
            }
            reading = true;
        }
        try {
            return source.get();
        } finally {
            synchronized (this) {
                reading = false;
                if (closed) {
                    release.run();
                }
            }
        }
    }

    @Override
    public synchronized void close() {
        if (!closed && !reading) {
            release.run();
        }
        closed = true;
    }
}
