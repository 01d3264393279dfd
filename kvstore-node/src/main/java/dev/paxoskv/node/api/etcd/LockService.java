package dev.paxoskv.node.api.etcd;

import com.google.protobuf.UnsafeByteOperations;
import dev.paxoskv.etcd.LockGrpc;
import dev.paxoskv.etcd.LockRequest;
import dev.paxoskv.etcd.LockResponse;
import dev.paxoskv.etcd.UnlockRequest;
import dev.paxoskv.etcd.UnlockResponse;
import dev.paxoskv.node.api.lock.Queues;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.replica.KeyValueService;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import io.grpc.stub.StreamObserver;

/** etcd's service {@code Lock}. Methods are called on the event loop of the client's connection and never block it. */
final class LockService extends LockGrpc.LockImplBase {
    private static final byte[] NO_VALUE = {};

    private final KeyValueService service;
    private final Contests contests;
    private final EventLoops loops;
    private final Headers headers;
    private final Recorder locks;
    private final Recorder unlocks;

    LockService(KeyValueService service, Contests contests, EventLoops loops, RequestMetrics metrics) {
        this.service = service;
        this.contests = contests;
        this.loops = loops;
        headers = new Headers(service);
        locks = metrics.recorder("etcd", "lock");
        unlocks = metrics.recorder("etcd", "unlock");
    }

    @Override
    public void lock(LockRequest request, StreamObserver<LockResponse> observer) {
        Call<LockResponse> call = new Call<>(observer, locks, loops.current());
        call.attempt(() -> call.when(
                contests.forThisRequest()
                        .enter(observer, request.getName().toByteArray(), request.getLease(), NO_VALUE),
                won -> call.answer(LockResponse.newBuilder()
                        .setHeader(headers.at(won.revision()))
                        .setKey(UnsafeByteOperations.unsafeWrap(won.claim().key()))
                        .build())));
    }

    @Override
    public void unlock(UnlockRequest request, StreamObserver<UnlockResponse> observer) {
        Call<UnlockResponse> call = new Call<>(observer, unlocks, loops.current());
        call.attempt(() ->
                call.when(service.write(DeleteRange.of(request.getKey().toByteArray())), reply -> {
                    Queues.requireDone(reply);
                    call.answer(UnlockResponse.newBuilder()
                            .setHeader(headers.at(reply.revision()))
                            .build());
                }));
    }
}
