package dev.paxoskv.node.server.service;

import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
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

    Classes(Access access) {
        this.access = access;
    }

    /** All classes, by name. */
    public CompletableFuture<List<RequestClass>> list(RequestContext request) {
        return access.read(request, Consistency.LINEARIZABLE, view -> {
            view.authorization().requireAdministrator();
            return view.classes().all();
        });
    }

    /**
     * Creates or replaces a class, and completes with the revision of the store.
     *
     * @param rule has no {@link RequestClass#problem()}
     */
    public CompletableFuture<Long> set(RequestContext request, RequestClass rule) {
        return write(request, new SetClass(rule));
    }

    /** Removes a class, and completes with the revision of the store. */
    public CompletableFuture<Long> remove(RequestContext request, String name) {
        return write(request, new RemoveClass(name));
    }

    private CompletableFuture<Long> write(RequestContext request, ClassOperation change) {
        return access.administerCluster(request, OperationText.of(change))
                .thenCompose(_ -> access.write(request, change, ClassReply.class))
                .thenApply(ClassReply::revision);
    }
}
