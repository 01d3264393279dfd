package dev.paxoskv.node.service;

import dev.paxoskv.node.replica.ClusterAdmin;
import dev.paxoskv.node.replica.ClusterView;
import dev.paxoskv.node.replica.NodeAdmin;
import dev.paxoskv.node.service.members.MemberChanges;
import dev.paxoskv.node.service.members.Membership;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The members of the cluster. */
public final class Members {
    /** The time to retry a change if the client has set no deadline. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** The answer is sent this long before the client's deadline. */
    private static final long MARGIN_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Access access;
    private final Membership membership;

    Members(Access access, ClusterAdmin cluster, NodeAdmin node) {
        this.access = access;
        membership = new Membership(cluster, node);
    }

    /** The cluster as this node knows it, in every state. If it is {@code confirmed}, it is no older than the request. */
    public CompletableFuture<ClusterView> view(RequestContext request, boolean confirmed) {
        access.rights(request).requireLogin();
        return confirmed ? membership.confirmed() : CompletableFuture.completedFuture(membership.view());
    }

    /** Whether this node serves other machines without authentication. */
    public boolean isOpenToAnyone() {
        return membership.isOpenToAnyone(access.node().auth());
    }

    /**
     * Permits changes of the members or the leader, each for the epoch that it names.
     *
     * @param what the change, for the audit log
     */
    public CompletableFuture<Membership> administer(RequestContext request, String what) {
        return access.administerCluster(request, what).thenApply(_ -> membership);
    }

    /** The same for clients that do not know epochs. */
    public CompletableFuture<MemberChanges> administerWithoutEpoch(RequestContext request, String what) {
        long end = System.nanoTime() + Math.min(RETRY_NANOS, request.remainingNanos() - MARGIN_NANOS);
        return administer(request, what).thenApply(permitted -> new MemberChanges(permitted, end));
    }
}
