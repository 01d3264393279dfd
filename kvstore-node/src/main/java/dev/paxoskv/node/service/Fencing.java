package dev.paxoskv.node.service;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.replica.NodeStatus;
import dev.paxoskv.node.service.members.MemberChanges;
import dev.paxoskv.node.service.members.Membership;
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
    private final Membership cluster;

    Fencing(Access access, Membership cluster) {
        this.access = access;
        this.cluster = cluster;
    }

    /** Sets the fence. The first one raises the feature level. */
    public CompletableFuture<?> set(RequestContext request, long id) {
        SetFence change = new SetFence(id, true);
        return access.administerCluster(request, OperationText.of(change))
                .thenRun(() -> requirePossible(id))
                .thenCompose(_ -> new MemberChanges(cluster, System.nanoTime() + Levels.RETRY_NANOS)
                        .requireLevel(FeatureLevel.MIGRATION.number()))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        failure.getCause() instanceof MemberChanges.Rejection
                                ? new DeniedException(ErrorCode.FENCE_UNAVAILABLE)
                                : failure))
                .thenCompose(_ -> access.write(request, change, FenceReply.class));
    }

    /** A request that cannot succeed must not raise the level, which ends the way back to an older version. */
    private void requirePossible(long id) {
        if (id == 0
                || access.node().status().members().stream()
                        .anyMatch(member -> member.id().value() == id)) {
            throw new DeniedException(ErrorCode.INVALID_FENCE);
        }
        if (!access.follow().isLive()) {
            throw new DeniedException(ErrorCode.FOLLOWING);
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
