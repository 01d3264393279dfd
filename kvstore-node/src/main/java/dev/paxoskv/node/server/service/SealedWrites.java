package dev.paxoskv.node.server.service;

import dev.paxoskv.node.server.fairness.Cost;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Lets writes wait for the end of a cut-over. They hold no turn meanwhile, so they cannot delay the command that ends it.
 * Thread-safe.
 */
final class SealedWrites {
    static final int MAX_WAITING = 10_000;

    private final BooleanSupplier isSealed;
    private final long timeoutNanos;
    private final LongSupplier nanoTime;
    private final Executor nextTick;

    /** A tick is planned exactly while this is not empty. */
    private final List<Waiting> waiting = new ArrayList<>();

    private record Waiting(long since, CompletableFuture<Boolean> unsealed) {}

    /** Creates an empty queue, whose executor runs a task after a few milliseconds. */
    SealedWrites(BooleanSupplier isSealed, long timeoutNanos, LongSupplier nanoTime, Executor nextTick) {
        this.isSealed = isSealed;
        this.timeoutNanos = timeoutNanos;
        this.nanoTime = nanoTime;
        this.nextTick = nextTick;
    }

    /** Executes a write, and once more if it has met a seal that ends in time. */
    CompletableFuture<Reply> write(
            RequestContext request, Operation operation, Supplier<CompletableFuture<Reply>> write) {
        CompletableFuture<Reply> first = write.get();
        return first.thenCompose(reply -> {
            if (!(reply instanceof Reply.Failure failure) || failure.code() != ErrorCode.SEALED) {
                return first;
            }
            CompletableFuture<Reply> second =
                    request.await(join()).thenCompose(unsealed -> unsealed ? write.get() : first);
            request.hold(Cost.bytes(operation), second);
            return second;
        });
    }

    /** Completes when the cluster is not sealed, or when a write would give up. */
    CompletableFuture<?> awaitEnd(RequestContext request) {
        return isSealed.getAsBoolean() ? request.await(join()) : CompletableFuture.completedFuture(true);
    }

    private synchronized CompletableFuture<Boolean> join() {
        if (waiting.size() >= MAX_WAITING) {
            return CompletableFuture.completedFuture(false);
        }
        if (waiting.isEmpty()) {
            nextTick.execute(this::tick);
        }
        waiting.add(new Waiting(nanoTime.getAsLong(), new CompletableFuture<>()));
        return waiting.getLast().unsealed();
    }

    private void tick() {
        boolean unsealed;
        List<Waiting> due;
        synchronized (this) {
            try {
                unsealed = !isSealed.getAsBoolean();
                long now = nanoTime.getAsLong();
                waiting.removeIf(each -> each.unsealed().isCancelled());
                due = waiting.stream()
                        .takeWhile(each -> unsealed || now - each.since() >= timeoutNanos)
                        .toList();
                waiting.subList(0, due.size()).clear();
            } finally {
                if (!waiting.isEmpty()) {
                    nextTick.execute(this::tick);
                }
            }
        }
        due.forEach(each -> each.unsealed().complete(unsealed));
    }
}
