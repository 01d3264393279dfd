package dev.paxoskv.node.tools.follow;

import dev.paxoskv.etcd.ApplyRevisionsRequest;
import dev.paxoskv.etcd.CopiedLease;
import dev.paxoskv.etcd.LeaseGrpc;
import dev.paxoskv.etcd.LeaseLeasesRequest;
import dev.paxoskv.etcd.LeaseStatus;
import dev.paxoskv.etcd.LeaseTimeToLiveRequest;
import dev.paxoskv.node.tools.etcd.StoreMember;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import io.grpc.Context;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.Gatherers;

/**
 * Copies etcd's leases by polling, because a watch shows neither grants nor leases without keys. Listing them is cheap, but each
 * TTL needs a request, so it asks only for new ones. A put that comes first creates a placeholder in the cluster, and the
 * cluster removes a lease only after its keys. Used by one thread.
 */
final class LeaseCopy {
    private static final int BATCH = 1000;
    private static final int PARALLEL_REQUESTS = 8;
    /** So few TTLs are read within some milliseconds. */
    private static final int FEW = 64;

    private final Source source;
    private final Target target;
    /** The leases whose TTL the cluster has got from this object. All arrays of ids are sorted. */
    private long[] sent = {};

    LeaseCopy(Source source, Target target) {
        this.source = source;
        this.target = target;
    }

    /** Returns whether the cluster already had etcd's leases, and no others. */
    boolean poll(Stage stage) {
        // in this order, a lease that only the cluster has is not a new one
        long[] ours = target.store().atAnyMember(LeaseCopy::list);
        long[] theirs = source.atCurrentMember(LeaseCopy::list);
        long[] fresh = select(theirs, id -> !has(sent, id) || !has(ours, id));
        long[] ended = select(ours, id -> !has(theirs, id));
        Set<Long> missed = new HashSet<>();
        inBatches(fresh, ids -> {
            List<CopiedLease> found = read(ids);
            target.apply(stage, source, ApplyRevisionsRequest.newBuilder().addAllLeases(found));
            missed.addAll(ids);
            found.forEach(lease -> missed.remove(lease.getId()));
        });
        inBatches(
                ended,
                ids -> target.apply(
                        stage, source, ApplyRevisionsRequest.newBuilder().addAllEndedLeases(ids)));
        sent = select(theirs, id -> !missed.contains(id));
        return missed.isEmpty() && Arrays.equals(ours, theirs);
    }

    /** Makes the leases equal to those of the fenced etcd, whose revisions the cluster has. */
    void finish(Stage sealed) {
        if (sent.length <= FEW) {
            sent = new long[0]; // between two polls, a client may have granted an id again, with another TTL
        }
        for (int polls = 1; !poll(sealed); polls++) {
            if (polls == 3) {
                throw new FollowException(
                        Kind.CONFLICT, "the leases of the fenced etcd and the cluster stay different");
            }
        }
    }

    private static long[] list(StoreMember member) {
        return member
                .call(LeaseGrpc.getLeaseLeasesMethod(), LeaseLeasesRequest.getDefaultInstance())
                .getLeasesList()
                .stream()
                .mapToLong(LeaseStatus::getID)
                .sorted()
                .toArray();
    }

    /** Omits leases that have ended. One that is overdue, as behind the fence, still has its granted TTL. */
    private List<CopiedLease> read(List<Long> ids) {
        Context limit = Context.current();
        return ids.stream()
                .gather(Gatherers.mapConcurrent(PARALLEL_REQUESTS, id -> read(id, limit)))
                .filter(lease -> lease.getTtl() > 0)
                .toList();
    }

    private CopiedLease read(long id, Context limit) {
        var request = LeaseTimeToLiveRequest.newBuilder().setID(id).build();
        CopiedLease.Builder lease = CopiedLease.newBuilder().setId(id);
        limit.run(() -> lease.setTtl(source.store()
                .call(LeaseGrpc.getLeaseTimeToLiveMethod(), request)
                .getGrantedTTL()));
        return lease.build();
    }

    private static void inBatches(long[] ids, Consumer<List<Long>> action) {
        Arrays.stream(ids).boxed().gather(Gatherers.windowFixed(BATCH)).forEach(action);
    }

    private static long[] select(long[] ids, LongPredicate condition) {
        return Arrays.stream(ids).filter(condition).toArray();
    }

    private static boolean has(long[] ids, long id) {
        return Arrays.binarySearch(ids, id) >= 0;
    }
}
