package dev.paxoskv.node.server.api.etcd;

import static dev.paxoskv.node.server.api.etcd.EtcdErrors.ofLock;
import static dev.paxoskv.node.server.api.etcd.EtcdErrors.withoutStatus;

import com.google.protobuf.UnsafeByteOperations;
import dev.paxoskv.etcd.CampaignRequest;
import dev.paxoskv.etcd.CampaignResponse;
import dev.paxoskv.etcd.ElectionGrpc;
import dev.paxoskv.etcd.LeaderKey;
import dev.paxoskv.etcd.LeaderRequest;
import dev.paxoskv.etcd.LeaderResponse;
import dev.paxoskv.etcd.ProclaimRequest;
import dev.paxoskv.etcd.ProclaimResponse;
import dev.paxoskv.etcd.ResignRequest;
import dev.paxoskv.etcd.ResignResponse;
import dev.paxoskv.node.server.service.Locks;
import dev.paxoskv.node.server.service.lock.Claim;
import dev.paxoskv.node.statemachine.command.KeyValue;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

/** etcd's service {@code Election}. */
final class ElectionService extends ElectionGrpc.ElectionImplBase {
    private static final String NOT_LEADER = "election: not leader";

    private final Calls calls;
    private final Locks locks;
    private final Headers headers;
    private final Calls.Kind campaigns;
    private final Calls.Kind proclamations;
    private final Calls.Kind lookups;
    private final Calls.Kind resignations;

    ElectionService(Calls calls) {
        this.calls = calls;
        locks = calls.services().locks();
        headers = calls.headers();
        campaigns = calls.of("campaign");
        proclamations = calls.of("proclaim");
        lookups = calls.of("leader");
        resignations = calls.of("resign");
    }

    @Override
    public void campaign(CampaignRequest request, StreamObserver<CampaignResponse> observer) {
        byte[] name = request.getName().toByteArray();
        byte[] value = request.getValue().toByteArray();
        campaigns
                .begin(observer)
                .answer(context -> ofLock(locks.campaign(context, name, request.getLease(), value)), won -> {
                    Claim claim = won.orElseThrow(() -> withoutStatus(NOT_LEADER));
                    return CampaignResponse.newBuilder()
                            .setHeader(headers.at(claim.revision()))
                            .setLeader(LeaderKey.newBuilder()
                                    .setName(UnsafeByteOperations.unsafeWrap(name))
                                    .setKey(UnsafeByteOperations.unsafeWrap(claim.key()))
                                    .setRev(claim.createRevision())
                                    .setLease(claim.lease()))
                            .build();
                });
    }

    @Override
    public void proclaim(ProclaimRequest request, StreamObserver<ProclaimResponse> observer) {
        LeaderKey leader = request.getLeader();
        byte[] value = request.getValue().toByteArray();
        proclamations
                .begin(observer)
                .answer(
                        context -> ofLock(locks.proclaim(
                                context, key(request.hasLeader(), leader), leader.getRev(), leader.getLease(), value)),
                        reply -> {
                            if (!reply.succeeded()) {
                                throw withoutStatus(NOT_LEADER);
                            }
                            return ProclaimResponse.newBuilder()
                                    .setHeader(headers.at(reply.revision()))
                                    .build();
                        });
    }

    @Override
    public void resign(ResignRequest request, StreamObserver<ResignResponse> observer) {
        LeaderKey leader = request.getLeader();
        resignations
                .begin(observer)
                .answer(
                        context -> ofLock(locks.resign(context, key(request.hasLeader(), leader), leader.getRev())),
                        reply -> ResignResponse.newBuilder()
                                .setHeader(headers.at(reply.revision()))
                                .build());
    }

    private static byte[] key(boolean given, LeaderKey leader) {
        if (!given) {
            throw withoutStatus("\"leader\" field must be provided");
        }
        return leader.getKey().toByteArray();
    }

    @Override
    public void leader(LeaderRequest request, StreamObserver<LeaderResponse> observer) {
        lookups.begin(observer)
                .answer(
                        context -> ofLock(locks.owner(context, request.getName().toByteArray())),
                        found -> answer(
                                found.value().orElseThrow(() -> withoutStatus("election: no leader")),
                                found.revision()));
    }

    @Override
    public void observe(LeaderRequest request, StreamObserver<LeaderResponse> observer) {
        var client = (ServerCallStreamObserver<LeaderResponse>) observer;
        new ElectionObserver(calls, request.getName().toByteArray(), client, this::answer).start();
    }

    private LeaderResponse answer(KeyValue leader, long revision) {
        return LeaderResponse.newBuilder()
                .setHeader(headers.at(revision))
                .setKv(EtcdReplies.keyValue(leader))
                .build();
    }
}
