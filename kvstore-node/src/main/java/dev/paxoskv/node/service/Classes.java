package dev.paxoskv.node.service;

import dev.paxoskv.node.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.service.members.MemberChanges;
import dev.paxoskv.node.service.members.Membership;
import dev.paxoskv.node.statemachine.DeniedException;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation.ClassOperation;
import dev.paxoskv.node.statemachine.command.Operation.RemoveClass;
import dev.paxoskv.node.statemachine.command.Operation.SetClass;
import dev.paxoskv.node.statemachine.command.OperationText;
import dev.paxoskv.node.statemachine.command.Reply.ClassReply;
import dev.paxoskv.node.statemachine.command.RequestClass;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The classes of requests. Only administrators may use it, because classes name the users and prefixes of all tenants. */
public final class Classes {
    private final Access access;
    private final Membership cluster;

    Classes(Access access, Membership cluster) {
        this.access = access;
        this.cluster = cluster;
    }

    /** All classes, by name. */
    public CompletableFuture<List<RequestClass>> list(RequestContext request) {
        return access.read(request, Consistency.LINEARIZABLE, view -> {
            view.authorization().requireAdministrator();
            return view.classes().all();
        });
    }

    /**
     * Creates or replaces a class, and completes with the revision of the store. The first class raises the feature level.
     *
     * @param rule has no {@link RequestClass#problem()}
     */
    public CompletableFuture<Long> set(RequestContext request, RequestClass rule) {
        SetClass change = new SetClass(rule);
        return access.administerCluster(request, OperationText.of(change))
                .thenCompose(_ -> new MemberChanges(cluster, System.nanoTime() + Levels.RETRY_NANOS)
                        .requireLevel(Limits.CLASSES_LEVEL))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        failure.getCause() instanceof MemberChanges.Rejection
                                ? new DeniedException(ErrorCode.CLASSES_UNAVAILABLE)
                                : failure))
                .thenCompose(_ -> write(request, change));
    }

    /** Removes a class, and completes with the revision of the store. */
    public CompletableFuture<Long> remove(RequestContext request, String name) {
        RemoveClass change = new RemoveClass(name);
        return access.administerCluster(request, OperationText.of(change))
                .thenCompose(_ -> cluster.view().featureLevel() < Limits.CLASSES_LEVEL
                        ? CompletableFuture.failedFuture(new DeniedException(ErrorCode.CLASS_NOT_FOUND))
                        : write(request, change));
    }

    private CompletableFuture<Long> write(RequestContext request, ClassOperation change) {
        return access.write(request, change, ClassReply.class).thenApply(ClassReply::revision);
    }
}
