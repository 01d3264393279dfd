package dev.paxoskv.node.server.replica.request;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;

/** A few places for long work of administrators. Further callers wait in order, without a thread. Thread-safe. */
public final class Places {
    private static final int MAX_WAITING = 1024;

    @SuppressWarnings("UndefinedEquals") // each caller has its own future
    private final SequencedSet<CompletableFuture<Void>> waiting = new LinkedHashSet<>();

    private int free;

    public Places(int count) {
        free = count;
    }

    /** Completes when the caller has a place, which it must {@link #release}. Cancel the future to stop waiting. */
    public synchronized CompletableFuture<Void> take() {
        if (free > 0) {
            free--;
            return CompletableFuture.completedFuture(null);
        }
        if (waiting.size() >= MAX_WAITING) {
            return CompletableFuture.failedFuture(Limit.MAINTENANCE.rejection());
        }
        CompletableFuture<Void> place = new CompletableFuture<>();
        waiting.add(place);
        var _ = place.whenComplete((_, _) -> leave(place));
        return place;
    }

    @SuppressWarnings("CollectionUndefinedEquality") // each caller has its own future
    private synchronized void leave(CompletableFuture<Void> place) {
        waiting.remove(place);
    }

    /** Passes a place on. The next caller continues on another thread, so this one may hold locks. */
    public synchronized void release() {
        if (waiting.isEmpty()) {
            free++;
            return;
        }
        CompletableFuture<Void> next = waiting.removeFirst();
        var _ = CompletableFuture.runAsync(() -> {
            if (!next.complete(null)) {
                release();
            }
        });
    }
}
