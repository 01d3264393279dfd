package dev.paxoskv.node.server.api.etcd;

import com.google.protobuf.UnsafeByteOperations;
import dev.paxoskv.etcd.LockGrpc;
import dev.paxoskv.etcd.LockRequest;
import dev.paxoskv.etcd.LockResponse;
import dev.paxoskv.etcd.UnlockRequest;
import dev.paxoskv.etcd.UnlockResponse;
import dev.paxoskv.node.server.service.Locks;
import io.grpc.stub.StreamObserver;

/** etcd's service {@code Lock}. */
final class LockService extends LockGrpc.LockImplBase {
    private static final byte[] NO_VALUE = {};

    private final Locks locks;
    private final Headers headers;
    private final Calls.Kind acquisitions;
    private final Calls.Kind releases;

    LockService(Calls calls) {
        locks = calls.services().locks();
        headers = calls.headers();
        acquisitions = calls.of("lock");
        releases = calls.of("unlock");
    }

    @Override
    public void lock(LockRequest request, StreamObserver<LockResponse> observer) {
        byte[] name = request.getName().toByteArray();
        acquisitions
                .begin(observer)
                .answer(
                        context -> EtcdErrors.ofLock(locks.acquire(context, name, request.getLease(), NO_VALUE)),
                        won -> LockResponse.newBuilder()
                                .setHeader(headers.at(won.revision()))
                                .setKey(UnsafeByteOperations.unsafeWrap(
                                        won.value().key()))
                                .build());
    }

    @Override
    public void unlock(UnlockRequest request, StreamObserver<UnlockResponse> observer) {
        releases.begin(observer)
                .answer(
                        context -> EtcdErrors.ofLock(
                                locks.release(context, request.getKey().toByteArray())),
                        reply -> UnlockResponse.newBuilder()
                                .setHeader(headers.at(reply.revision()))
                                .build());
    }
}
