package dev.paxoskv.node.server.service;

import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.statemachine.DeniedException;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Operation.SetFence;
import dev.paxoskv.node.statemachine.command.OperationText;
import dev.paxoskv.node.statemachine.command.Reply.FenceReply;
import java.util.concurrent.CompletableFuture;

/**
 * Sets and removes the fence, which stops all writes and leases for a move to another store. Its id is that of no member, so
 * that clients can tell it from the alarm of a member with different data.
 */
public final class Fencing {
    private final Access access;

    Fencing(Access access) {
        this.access = access;
    }

    /** Sets the fence. */
    public CompletableFuture<?> set(RequestContext request, long id) {
        SetFence change = new SetFence(id, true);
        return access.administerCluster(request, OperationText.of(change))
                .thenRun(() -> requireInvented(id))
                .thenCompose(_ -> access.write(request, change, FenceReply.class));
    }

    private void requireInvented(long id) {
        if (id == 0
                || access.node().status().members().stream()
                        .anyMatch(member -> member.id().value() == id)) {
            throw new DeniedException(ErrorCode.INVALID_FENCE);
        }
    }

    /** Removes the fence with this id, and completes with whether there was one. */
    public CompletableFuture<Boolean> remove(RequestContext request, long id) {
        access.rights(request).requireAdministrator();
        NodeStatus known = access.node().status();
        if (id == 0 || (id != known.fence() && known.corruptMembers().contains(new MemberId(id)))) {
            return CompletableFuture.completedFuture(false); // members with different data may have no quorum
        }
        SetFence change = new SetFence(id, false);
        return access.administerCluster(request, OperationText.of(change))
                .thenCompose(_ -> access.node().status().fence() == id
                        ? access.write(request, change, FenceReply.class).thenApply(_ -> true)
                        : CompletableFuture.completedFuture(false));
    }
}
