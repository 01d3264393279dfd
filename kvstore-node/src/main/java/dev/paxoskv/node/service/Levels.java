package dev.paxoskv.node.service;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.model.Stamp;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** Raises the feature level for a write that needs it. Thread-safe. */
final class Levels {
    /** Enough for another change of the configuration, and short enough to tell a client that a member is down or too old. */
    static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final IntFunction<CompletableFuture<?>> require;

    /** @param require ends when the cluster has a level, or cannot reach it */
    Levels(IntFunction<CompletableFuture<?>> require) {
        this.require = require;
    }

    /**
     * Executes a write, and once more if only the level was too low.
     *
     * @param waits counts the memory of a large write between its two turns
     */
    CompletableFuture<Reply> write(Supplier<CompletableFuture<Reply>> write, Consumer<CompletableFuture<?>> waits) {
        CompletableFuture<Reply> first = write.get();
        return first.thenCompose(reply -> {
            if (!(reply instanceof Reply.Failure failure)) {
                return first;
            }
            return switch (failure.code()) {
                // a new cluster is ready a moment before it reaches this level by itself
                case LEASES_UNAVAILABLE, AUTH_UNAVAILABLE, QUOTAS_UNAVAILABLE -> again(Stamp.LEVEL, write);
                case EVIDENCE_UNAVAILABLE, COPIED_USERS_UNAVAILABLE -> again(FeatureLevel.MIGRATION.number(), write);
                case SESSIONS_UNAVAILABLE -> again(FeatureLevel.CLIENT_SESSIONS.number(), write);
                case LARGE_REQUESTS_UNAVAILABLE -> {
                    CompletableFuture<Reply> second = again(Limits.LARGE_REQUESTS_LEVEL, write);
                    waits.accept(second);
                    yield second;
                }
                default -> first;
            };
        });
    }

    private CompletableFuture<Reply> again(int level, Supplier<CompletableFuture<Reply>> write) {
        return require.apply(level).handle((_, _) -> level).thenComposeAsync(_ -> write.get());
    }
}
