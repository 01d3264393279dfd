package dev.paxoskv.node.server.api.etcd;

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
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.service.Leases;
import dev.paxoskv.node.server.service.RequestContext;
import dev.paxoskv.node.server.service.Services;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;

/** etcd's service {@code Lease}. */
final class LeaseService extends LeaseGrpc.LeaseImplBase {
    /** Lets a client get the GOAWAY of its connection first, so that it opens its next stream at another member. */
    private static final Duration STOP_DELAY = Duration.ofMillis(200);

    private final Scope serving;
    private final Services services;
    private final Leases leases;
    private final Headers headers;
    private final Calls.Kind grants;
    private final Calls.Kind revocations;
    private final Calls.Kind renewals;
    private final Calls.Kind lookups;
    private final Calls.Kind lists;

    /** @param serving ends when the node begins to stop */
    LeaseService(Calls calls, Scope serving) {
        this.serving = serving;
        services = calls.services();
        leases = services.leases();
        headers = calls.headers();
        grants = calls.of("lease_grant");
        revocations = calls.of("lease_revoke");
        renewals = calls.of("lease_keep_alive");
        lookups = calls.of("lease_time_to_live");
        lists = calls.of("lease_leases");
    }

    @Override
    public void leaseGrant(LeaseGrantRequest request, StreamObserver<LeaseGrantResponse> observer) {
        grants.begin(observer)
                .answer(
                        context -> leases.grant(context, request.getID(), request.getTTL()),
                        granted -> LeaseGrantResponse.newBuilder()
                                .setHeader(headers.at(granted.revision()))
                                .setID(granted.id())
                                .setTTL(granted.ttl())
                                .build());
    }

    @Override
    public void leaseRevoke(LeaseRevokeRequest request, StreamObserver<LeaseRevokeResponse> observer) {
        revocations
                .begin(observer)
                .answer(
                        context -> leases.revoke(context, request.getID()),
                        revision -> LeaseRevokeResponse.newBuilder()
                                .setHeader(headers.at(revision))
                                .build());
    }

    @Override
    public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(StreamObserver<LeaseKeepAliveResponse> observer) {
        RequestContext stream = EtcdApi.request();
        EventLoops.EventLoop loop = renewals.loops().current();
        KeepAliveStream keepalives = new KeepAliveStream(
                (ServerCallStreamObserver<LeaseKeepAliveResponse>) observer,
                lease -> leases.renew(stream, lease).whenComplete((_, failure) -> {
                    if (failure != null) {
                        services.rejections().count(failure);
                    }
                }),
                () -> headers.at(services.status().revision()),
                renewals.recorder(),
                loop);
        Scope call = stream.scope();
        Scope open = serving.onEnd(() -> {
            if (!call.hasEnded()) {
                call.schedule(loop.timer(), STOP_DELAY, keepalives::stop);
            }
        });
        call.onEnd(open::end);
        return keepalives;
    }

    @Override
    public void leaseTimeToLive(LeaseTimeToLiveRequest request, StreamObserver<LeaseTimeToLiveResponse> observer) {
        lookups.begin(observer).answer(context -> leases.find(context, request.getID(), request.getKeys()), found -> {
            LeaseTimeToLiveResponse.Builder answer = LeaseTimeToLiveResponse.newBuilder()
                    .setHeader(headers.at(found.revision()))
                    .setID(request.getID())
                    .setTTL(-1);
            found.value().ifPresent(lease -> {
                answer.setTTL(lease.remaining()).setGrantedTTL(lease.ttl());
                lease.keys().forEach(key -> answer.addKeys(UnsafeByteOperations.unsafeWrap(key)));
            });
            return answer.build();
        });
    }

    @Override
    public void leaseLeases(LeaseLeasesRequest request, StreamObserver<LeaseLeasesResponse> observer) {
        lists.begin(observer).answer(leases::list, ids -> {
            LeaseLeasesResponse.Builder answer =
                    LeaseLeasesResponse.newBuilder().setHeader(headers.at(ids.revision()));
            ids.value().forEach(id -> answer.addLeases(LeaseStatus.newBuilder().setID(id)));
            return answer.build();
        });
    }
}
