package dev.paxoskv.node.server.service;

import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.MetadataSize;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Operation.GrantRole;
import dev.paxoskv.node.statemachine.command.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the memory for users, roles, quotas and classes. Their numbers and sizes have limits of their own, but the products of
 * these exceed every heap. Thread-safe.
 */
final class MetadataLimit {
    private final long limit;

    /** The growth by the writes that have no result yet. */
    private final AtomicLong pending = new AtomicLong();

    MetadataLimit(long limit) {
        this.limit = limit;
    }

    /** Runs the write of an operation if its result fits, and otherwise the rejection. */
    CompletableFuture<Reply> admit(
            @Nullable ReadView state,
            Operation operation,
            Supplier<CompletableFuture<Reply>> write,
            Supplier<CompletableFuture<Reply>> rejection) {
        if (state == null || createsRoot(operation)) {
            return write.get();
        }
        MetadataSize size = state.metadataSize();
        long growth = size.growthBy(operation);
        if (growth == 0) {
            return write.get();
        }
        boolean fits = pending.addAndGet(growth) + size.bytes() <= limit;
        CompletableFuture<Reply> reply =
                CompletableFuture.completedFuture(fits ? write : rejection).thenCompose(Supplier::get);
        return reply.whenComplete((_, _) -> pending.addAndGet(-growth));
    }

    /** An administrator can always enable authentication. */
    private static boolean createsRoot(Operation operation) {
        return (operation instanceof AddUser add && add.name().equals(AuthState.ROOT))
                || operation.equals(new GrantRole(AuthState.ROOT, AuthState.ROOT));
    }
}
