package dev.paxoskv.node.server.service;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads one part of an answer while the one before it is sent. The reservation for a part also covers the next one. A
 * reservation of its own could have to wait, and the part before it would then have none. One call at a time.
 *
 * @param <T> the type of a part
 */
final class ReadAhead<T> {
    private final Predicate<Runnable> reserve;
    private final Supplier<CompletableFuture<Optional<T>>> read;
    private volatile @Nullable CompletableFuture<Optional<T>> ahead;

    /**
     * Reads nothing yet.
     *
     * @param reserve reserves memory for two parts, or returns false and runs its argument when it is worth another try
     * @param read starts to read the next part; empty after the last one
     */
    ReadAhead(Predicate<Runnable> reserve, Supplier<CompletableFuture<Optional<T>>> read) {
        this.reserve = reserve;
        this.read = read;
    }

    /** Completes with the next part when it has room. */
    CompletableFuture<Optional<T>> next() {
        CompletableFuture<Optional<T>> begun = ahead;
        CompletableFuture<Void> room = new CompletableFuture<>();
        CompletableFuture<Optional<T>> part = room.thenCompose(_ -> begun == null ? read.get() : begun);
        ahead = part.thenCompose(last -> last.isPresent() ? read.get() : part);
        await(room);
        return part;
    }

    private void await(CompletableFuture<Void> room) {
        if (reserve.test(() -> await(room))) {
            room.complete(null);
        }
    }
}
