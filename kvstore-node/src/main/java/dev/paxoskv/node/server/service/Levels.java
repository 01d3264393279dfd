package dev.paxoskv.node.server.service;

import dev.paxoskv.node.server.service.members.MemberChanges;
import dev.paxoskv.node.server.service.members.Membership;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Lets a write wait for its feature level, because a cluster is ready a moment before it has raised it. Thread-safe. */
final class Levels {
    /** Enough for another change of the configuration, and short enough to tell a client that an upgrade is not finished. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Supplier<CompletableFuture<?>> rise;

    /** @param rise ends when the cluster has the newest level, or cannot reach it */
    Levels(Supplier<CompletableFuture<?>> rise) {
        this.rise = rise;
    }

    static Levels of(Membership cluster) {
        return new Levels(() -> new MemberChanges(cluster, System.nanoTime() + PATIENCE_NANOS).reachNewestLevel());
    }

    /**
     * Executes a write, and once more if only the level was too low.
     *
     * @param waits counts the memory of the write between its two turns
     */
    CompletableFuture<Reply> write(Supplier<CompletableFuture<Reply>> write, Consumer<CompletableFuture<?>> waits) {
        CompletableFuture<Reply> first = write.get();
        return first.thenCompose(reply -> {
            if (!(reply instanceof Reply.Failure failure && failure.code().lacksLevel())) {
                return first;
            }
            CompletableFuture<Reply> second = rise.get().handle((_, _) -> reply).thenComposeAsync(_ -> write.get());
            waits.accept(second);
            return second;
        });
    }
}
