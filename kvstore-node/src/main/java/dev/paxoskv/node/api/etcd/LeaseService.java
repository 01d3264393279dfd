package dev.paxoskv.node.api.etcd;

import com.google.protobuf.UnsafeByteOperations;
import dev.paxoskv.etcd.LeaseGrantRequest;
import dev.paxoskv.etcd.LeaseGrantResponse;
import dev.paxoskv.etcd.LeaseGrpc;
import dev.paxoskv.etcd.LeaseKeepAliveRequest;
import dev.paxoskv.etcd.LeaseKeepAliveResponse;
import dev.paxoskv.etcd.LeaseLeasesRequest;
import dev.paxoskv.etcd.LeaseLeasesResponse;
import dev.paxoskv.etcd.LeaseRevokeRequest;
import dev.paxoskv.etcd.LeaseRevokeResponse;
import dev.paxoskv.etcd.LeaseStatus;
import dev.paxoskv.etcd.LeaseTimeToLiveRequest;
import dev.paxoskv.etcd.LeaseTimeToLiveResponse;
import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.replica.lease.LeaseKeeper;
import dev.paxoskv.node.statemachine.Lease;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.RevokeLease;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.Reply.LeaseReply;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** etcd's service {@code Lease}. Methods are called on the event loop of the client's connection and never block it. */
final class LeaseService extends LeaseGrpc.LeaseImplBase {
    private final ClientStore service;
    private final LeaseKeeper keeper;
    private final LargeReads largeReads;
    private final EventLoops loops;
    private final Headers headers;
    private final Recorder grants;
    private final Recorder revocations;
    private final Recorder renewals;
    private final Recorder lookups;
    private final Recorder lists;

    LeaseService(
            ClientStore service, LeaseKeeper keeper, LargeReads largeReads, EventLoops loops, RequestMetrics metrics) {
        this.service = service;
        this.keeper = keeper;
        this.largeReads = largeReads;
        this.loops = loops;
        headers = new Headers(service);
        grants = metrics.recorder("etcd", "lease_grant");
        revocations = metrics.recorder("etcd", "lease_revoke");
        renewals = metrics.recorder("etcd", "lease_keep_alive");
        lookups = metrics.recorder("etcd", "lease_time_to_live");
        lists = metrics.recorder("etcd", "lease_leases");
    }

    @Override
    public void leaseGrant(LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> observer) {
        Call<LeaseGrantResponse> call = new Call<>(observer, grants, loops.current());
        long id = request.getID() == 0 ? ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE) : request.getID();
        call.attempt(() -> call.when(
                service.write(new GrantLease(id, request.getTTL())),
                reply -> call.answer(
                        reply,
                        granted -> LeaseGrantResponse.newBuilder()
                                .setHeader(headers.at(granted.revision()))
                                .setID(id)
                                .setTTL(ttl(granted))
                                .build())));
    }

    private static long ttl(Reply granted) {
        return granted instanceof LeaseReply lease ? lease.ttls().getFirst() : 0;
    }

    @Override
    public void leaseRevoke(LeaseRevokeRequest request, StreamObserver<LeaseRevokeResponse> observer) {
        Call<LeaseRevokeResponse> call = new Call<>(observer, revocations, loops.current());
        call.attempt(() -> call.when(
                service.write(new RevokeLease(request.getID())),
                reply -> call.answer(
                        reply,
                        revoked -> LeaseRevokeResponse.newBuilder()
                                .setHeader(headers.at(revoked.revision()))
                                .build())));
    }

    @Override
    public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(StreamObserver<LeaseKeepAliveResponse> observer) {
        ClientStore client = service.forThisRequest();
        return new KeepAliveStream(
                (ServerCallStreamObserver<LeaseKeepAliveResponse>) observer,
                lease -> client.renew(keeper, lease),
                () -> headers.at(service.status().revision()),
                renewals,
                loops.current());
    }

    @Override
    public void leaseTimeToLive(LeaseTimeToLiveRequest request, StreamObserver<LeaseTimeToLiveResponse> observer) {
        Call<LeaseTimeToLiveResponse> call = new Call<>(observer, lookups, loops.current());
        call.attempt(() -> call.when(service.read(Consistency.LINEARIZABLE), view -> {
            if (request.getKeys()) {
                largeReads.run(call, () -> call.answer(timeToLive(request, view)));
            } else {
                call.answer(timeToLive(request, view));
            }
        }));
    }

    private LeaseTimeToLiveResponse timeToLive(LeaseTimeToLiveRequest request, ReadView view) {
        LeaseTimeToLiveResponse.Builder answer = LeaseTimeToLiveResponse.newBuilder()
                .setHeader(headers.at(view.revision()))
                .setID(request.getID());
        view.authorization().requireLogin();
        Lease lease = view.leases().find(request.getID());
        if (lease == null) {
            return answer.setTTL(-1).build();
        }
        answer.setTTL(keeper.remaining(lease)).setGrantedTTL(lease.ttl());
        if (request.getKeys()) {
            view.authorization().requireRead(List.of(lease));
            lease.keys().forEach(key -> answer.addKeys(UnsafeByteOperations.unsafeWrap(key)));
        }
        return answer.build();
    }

    @Override
    public void leaseLeases(LeaseLeasesRequest request, StreamObserver<LeaseLeasesResponse> observer) {
        Call<LeaseLeasesResponse> call = new Call<>(observer, lists, loops.current());
        call.attempt(() -> call.when(
                service.read(Consistency.LINEARIZABLE), view -> largeReads.run(call, () -> call.answer(leases(view)))));
    }

    /** Returns all leases, ordered by expiration. */
    private LeaseLeasesResponse leases(ReadView view) {
        view.authorization().requireRead(view.leases().all());
        LeaseLeasesResponse.Builder answer = LeaseLeasesResponse.newBuilder().setHeader(headers.at(view.revision()));
        long time = view.leases().time();
        view.leases().all().stream()
                .map(lease -> new Remaining(lease.id(), lease.remaining(time), lease.renewal()))
                .sorted(Comparator.comparingLong(Remaining::millis).thenComparingLong(Remaining::renewal))
                .forEach(lease -> answer.addLeases(LeaseStatus.newBuilder().setID(lease.id)));
        return answer.build();
    }

    /** The expiration times at one moment: sorting needs constant values, but leases can be renewed at any time. */
    private record Remaining(long id, long millis, long renewal) {}
}
