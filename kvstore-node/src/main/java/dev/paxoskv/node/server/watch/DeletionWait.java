package dev.paxoskv.node.server.watch;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Waits until one of some keys is deleted, as a lock waits for its owner and a candidate for the leader.
 *
 * <p>Read the keys first. If they exist, wait for a deletion from the next revision on, so that no deletion is missed between
 * the read and the wait:
 *
 * <pre>{@code
 * CompletableFuture<Long> deletion = DeletionWait.of(watches, List.of(key), view.revision() + 1);
 * }</pre>
 * The future completes with the revision of the deletion, on a thread that must not be blocked. It fails with
 * {@link MissedException} if this node cannot tell: then read the keys again. Cancel it if the client stops waiting.
 */
public final class DeletionWait {
    private final CompletableFuture<Long> deleted = new CompletableFuture<>();
    private volatile @Nullable WatchOutbox<Void> outbox;

    private DeletionWait() {}

    /** The key may have been deleted unseen. */
    public static final class MissedException extends Exception {
        MissedException(String reason) {
            super(reason, null, false, false);
        }
    }

    /** Starts to wait. It counts as one client of the watches, with a watcher for each key. */
    public static CompletableFuture<Long> of(Watches watches, List<byte[]> keys, long fromRevision) {
        DeletionWait deletion = new DeletionWait();
        WatchOutbox<Void> outbox = watches.open(deletion::drain);
        deletion.outbox = outbox;
        List<Watcher> watchers = new ArrayList<>();
        for (byte[] key : keys) {
            watchers.add(watches.watch(WatchRequest.ofKey(key, fromRevision).onlyDeletes(), outbox, watchers.size()));
        }
        var _ = deletion.deleted.whenComplete((_, _) -> {
            watchers.forEach(watches::cancel);
            watches.close(outbox);
        });
        deletion.drain(); // while the node stops, the outbox has ended before the field was set
        return deletion.deleted;
    }

    private void drain() {
        WatchOutbox<Void> from = outbox;
        if (from == null) {
            return;
        }
        for (Item<Void> item = from.take(); item != null; item = from.take()) {
            switch (item) {
                case Item.Events<Void> events ->
                    deleted.complete(events.changes().getFirst().version().modRevision());
                case Item.Canceled<Void> canceled ->
                    missed(
                            canceled.compactRevision() == 0
                                    ? canceled.reason()
                                    : "revision " + canceled.compactRevision() + " was compacted");
                case Item.End<Void> _ -> missed("this node is not serving watchers");
                case Item.Progress<Void> _, Item.Message<Void> _, Item.Large<Void> _ -> {}
            }
        }
    }

    private void missed(String reason) {
        deleted.completeExceptionally(new MissedException(reason));
    }
}
