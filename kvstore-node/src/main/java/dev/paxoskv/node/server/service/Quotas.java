package dev.paxoskv.node.server.service;

import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.statemachine.Quota;
import dev.paxoskv.node.statemachine.command.Operation.QuotaOperation;
import dev.paxoskv.node.statemachine.command.Operation.SetQuota;
import dev.paxoskv.node.statemachine.command.Reply.QuotaReply;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Limits on the keys with a prefix. */
public final class Quotas {
    private final Access access;

    Quotas(Access access) {
        this.access = access;
    }

    /** All quotas, and what their keys use. */
    public CompletableFuture<List<Quota>> list(RequestContext request) {
        return access.read(request, Consistency.LINEARIZABLE, view -> List.copyOf(view.quotas()));
    }

    /**
     * Sets or removes a quota, and completes with the revision of the store. Each command counts a part of the keys, so it is
     * repeated until all were counted.
     */
    public CompletableFuture<Long> change(RequestContext request, QuotaOperation change) {
        return access.write(request, change, QuotaReply.class)
                .thenCompose(reply -> !reply.counted() && change instanceof SetQuota
                        ? change(request, change)
                        : CompletableFuture.completedFuture(reply.revision()));
    }
}
