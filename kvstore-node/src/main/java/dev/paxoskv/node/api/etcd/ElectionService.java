package dev.paxoskv.node.api.etcd;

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
import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.etcd.Contests.Won;
import dev.paxoskv.node.api.lock.Claim;
import dev.paxoskv.node.api.lock.Queues;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.statemachine.command.KeyValue;
import dev.paxoskv.node.statemachine.command.Reply.TxnReply;
import dev.paxoskv.node.watch.Watches;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;

/** etcd's service {@code Election}. Methods are called on the event loop of the client's connection and never block it. */
final class ElectionService extends ElectionGrpc.ElectionImplBase {
    private final ClientStore service;
    private final Contests contests;
    private final Watches watches;
    private final LargeReads largeReads;
    private final EventLoops loops;
    private final Headers headers;
    private final Recorder campaigns;
    private final Recorder proclamations;
    private final Recorder lookups;
    private final Recorder resignations;

    ElectionService(
            ClientStore service,
            Contests contests,
            Watches watches,
            LargeReads largeReads,
            EventLoops loops,
            RequestMetrics metrics) {
        this.service = service;
        this.contests = contests;
        this.watches = watches;
        this.largeReads = largeReads;
        this.loops = loops;
        headers = new Headers(service);
        campaigns = metrics.recorder("etcd", "campaign");
        proclamations = metrics.recorder("etcd", "proclaim");
        lookups = metrics.recorder("etcd", "leader");
        resignations = metrics.recorder("etcd", "resign");
    }

    @Override
    public void campaign(CampaignRequest request, StreamObserver<CampaignResponse> observer) {
        Call<CampaignResponse> call = new Call<>(observer, campaigns, loops.current());
        byte[] value = request.getValue().toByteArray();
        Contests own = contests.forThisRequest();
        call.attempt(() -> call.when(
                own.enter(observer, request.getName().toByteArray(), request.getLease(), value)
                        .thenCompose(won -> withValue(own, won, value)),
                won -> call.answer(CampaignResponse.newBuilder()
                        .setHeader(headers.at(won.claim().revision()))
                        .setLeader(LeaderKey.newBuilder()
                                .setName(request.getName())
                                .setKey(UnsafeByteOperations.unsafeWrap(
                                        won.claim().key()))
                                .setRev(won.claim().createRevision())
                                .setLease(won.claim().lease()))
                        .build())));
    }

    /** A lease that takes part already changes its value by another campaign. */
    private static CompletableFuture<Won> withValue(Contests contests, Won won, byte[] value) {
        Claim claim = won.claim();
        KeyValue found = claim.found();
        return found == null || Arrays.equals(found.value(), value)
                ? CompletableFuture.completedFuture(won)
                : contests.queues()
                        .update(claim.key(), claim.createRevision(), claim.lease(), value)
                        .thenApply(reply -> {
                            requireLeader(reply);
                            return won;
                        });
    }

    private static void requireLeader(TxnReply reply) {
        if (!reply.succeeded()) {
            throw error("election: not leader");
        }
    }

    @Override
    public void proclaim(ProclaimRequest request, StreamObserver<ProclaimResponse> observer) {
        Call<ProclaimResponse> call = new Call<>(observer, proclamations, loops.current());
        LeaderKey leader = request.getLeader();
        call.attempt(() -> {
            requireKey(request.hasLeader());
            call.when(
                    contests.queues()
                            .update(
                                    leader.getKey().toByteArray(),
                                    leader.getRev(),
                                    leader.getLease(),
                                    request.getValue().toByteArray()),
                    reply -> {
                        requireLeader(reply);
                        call.answer(ProclaimResponse.newBuilder()
                                .setHeader(headers.at(reply.revision()))
                                .build());
                    });
        });
    }

    @Override
    public void resign(ResignRequest request, StreamObserver<ResignResponse> observer) {
        Call<ResignResponse> call = new Call<>(observer, resignations, loops.current());
        LeaderKey leader = request.getLeader();
        call.attempt(() -> {
            requireKey(request.hasLeader());
            call.when(
                    contests.queues().leave(leader.getKey().toByteArray(), leader.getRev()),
                    reply -> call.answer(ResignResponse.newBuilder()
                            .setHeader(headers.at(reply.revision()))
                            .build()));
        });
    }

    private static void requireKey(boolean given) {
        if (!given) {
            throw error("\"leader\" field must be provided");
        }
    }

    @Override
    public void leader(LeaderRequest request, StreamObserver<LeaderResponse> observer) {
        Call<LeaderResponse> call = new Call<>(observer, lookups, loops.current());
        call.attempt(() -> call.when(
                service.read(Consistency.LINEARIZABLE),
                view -> largeReads.run(call, () -> {
                    KeyValue leader = Queues.owner(view, request.getName().toByteArray());
                    if (leader == null) {
                        throw error("election: no leader");
                    }
                    call.answer(answer(leader, view.revision()));
                })));
    }

    @Override
    public void observe(LeaderRequest request, StreamObserver<LeaderResponse> observer) {
        new ElectionObserver(
                        service.forThisRequest(),
                        watches,
                        largeReads,
                        request.getName().toByteArray(),
                        (ServerCallStreamObserver<LeaderResponse>) observer,
                        this::answer,
                        loops.current())
                .start();
    }

    private LeaderResponse answer(KeyValue leader, long revision) {
        return LeaderResponse.newBuilder()
                .setHeader(headers.at(revision))
                .setKv(EtcdReplies.keyValue(leader))
                .build();
    }

    /** etcd returns these errors without a status. */
    static StatusRuntimeException error(String text) {
        return Status.UNKNOWN.withDescription(text).asRuntimeException();
    }
}
