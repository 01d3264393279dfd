package dev.paxoskv.node.server.service.lock;

import dev.paxoskv.node.server.watch.DeletionWait;
import dev.paxoskv.node.server.watch.Watches;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Operation.Bounds;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.SortOrder;
import dev.paxoskv.node.statemachine.command.Operation.SortTarget;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A contender that waits until it is first. It watches the key directly before its own, so that the end of an owner wakes
 * one contender and not all. It also watches its own key, which can be deleted with its lease.
 */
final class Contender {
    private static final long PAUSE_MILLIS = 100;

    private final Supplier<CompletableFuture<ReadView>> state;
    private final Watches watches;
    private final Executor readers;
    private final Claim claim;
    private final CompletableFuture<Long> first = new CompletableFuture<>();

    Contender(Supplier<CompletableFuture<ReadView>> state, Watches watches, Executor readers, Claim claim) {
        this.state = state;
        this.watches = watches;
        this.readers = readers;
        this.claim = claim;
    }

    CompletableFuture<Long> start() {
        look();
        return first;
    }

    private void look() {
        var _ = state.get().thenAcceptAsync(this::look, readers).exceptionally(failure -> {
            if (isOverload(failure.getCause())) {
                lookLater();
            } else {
                first.completeExceptionally(failure);
            }
            return null;
        });
    }

    /** Many contenders can look at the same time, and there are other long reads. */
    static boolean isOverload(@Nullable Throwable failure) {
        return failure instanceof RejectedExecutionException || failure instanceof ReadView.ExpiredException;
    }

    private void lookLater() {
        CompletableFuture.delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS).execute(() -> {
            if (!first.isDone()) {
                look();
            }
        });
    }

    private void look(ReadView view) {
        KeyValue own = view.get(claim.key());
        if (own == null || own.createRevision() != claim.createRevision()) {
            first.completeExceptionally(new LostPlaceException());
            return;
        }
        KeyValue before = Queues.first(view.page(before()));
        if (before == null) {
            first.complete(view.revision());
        } else if (!first.isDone()) {
            awaitDeletion(before.key(), view.revision() + 1);
        }
    }

    /** The youngest key that is older than this contender's key. */
    private Range before() {
        return Range.of(claim.prefix(), Keys.prefixEnd(claim.prefix()))
                .withBounds(new Bounds(0, 0, 0, claim.createRevision() - 1))
                .withSort(SortOrder.DESCEND, SortTarget.CREATE_REVISION)
                .withKeysOnly()
                .withLimit(1);
    }

    private void awaitDeletion(byte[] before, long fromRevision) {
        CompletableFuture<Long> deleted = DeletionWait.of(watches, List.of(before, claim.key()), fromRevision);
        var _ = CompletableFuture.anyOf(deleted, first).whenComplete((_, missed) -> {
            deleted.cancel(false);
            if (first.isDone()) {
                return;
            }
            if (missed == null) {
                look();
            } else {
                lookLater();
            }
        });
    }
}
