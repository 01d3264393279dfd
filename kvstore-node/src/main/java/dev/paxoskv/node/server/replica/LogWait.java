package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.server.replica.core.DiskWriter;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Waits for the log before a checkpoint that can be postponed. The applier stands still meanwhile, so the wait is short, and is
 * not repeated while the disk hangs. Each wait that fails doubles the next one, so that a slow disk still gets its checkpoints.
 */
final class LogWait {
    static final Duration SHORTEST = Duration.ofMillis(100);

    private final Supplier<CompletableFuture<Void>> barriers;
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
    private Duration patience = SHORTEST;

    LogWait(Supplier<CompletableFuture<Void>> barriers) {
        this.barriers = barriers;
    }

    /** Returns whether all records that were queued before this call are durable. */
    boolean awaitDurable() {
        if (!last.isDone()) {
            return false;
        }
        last = barriers.get();
        boolean durable = DiskWriter.await(last, patience);
        if (!durable && !last.isCancelled()) {
            patience = patience.multipliedBy(2);
        } else if (patience.compareTo(SHORTEST) > 0) {
            patience = patience.dividedBy(2);
        }
        return durable;
    }
}
