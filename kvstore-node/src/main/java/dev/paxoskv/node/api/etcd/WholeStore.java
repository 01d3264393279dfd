package dev.paxoskv.node.api.etcd;

import dev.paxoskv.etcd.HashKVResponse;
import dev.paxoskv.etcd.HashResponse;
import dev.paxoskv.etcd.SnapshotResponse;
import dev.paxoskv.node.api.auth.ClientStore;
import dev.paxoskv.node.api.metrics.RequestMetrics;
import dev.paxoskv.node.api.metrics.RequestMetrics.Recorder;
import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.replica.SnapshotService;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

/** Snapshots and hashes of the whole store for etcd's service {@code Maintenance}. */
final class WholeStore {
    private final ClientStore service;
    private final SnapshotService snapshots;
    private final LargeReads threads;
    private final LargeReads hashThreads;
    private final Headers headers;
    private final Recorder taken;
    private final Recorder hashes;

    WholeStore(
            ClientStore service,
            SnapshotService snapshots,
            LargeReads threads,
            LargeReads hashThreads,
            RequestMetrics metrics) {
        this.service = service;
        this.snapshots = snapshots;
        this.threads = threads;
        this.hashThreads = hashThreads;
        headers = new Headers(service);
        taken = metrics.recorder("etcd", "snapshot");
        hashes = metrics.recorder("etcd", "hash");
    }

    /** The snapshot has PaxosKV's own format. Its length and its SHA-256 are as etcd's clients expect. */
    void snapshot(StreamObserver<SnapshotResponse> observer) {
        Call<SnapshotResponse> call = new Call<>(observer, taken);
        StreamedAnswer<SnapshotResponse> answer =
                new StreamedAnswer<>((ServerCallStreamObserver<SnapshotResponse>) observer, call, threads);
        call.attempt(() -> call.when(
                service.administer("read a snapshot"),
                _ -> call.when(
                        snapshots.snapshot(),
                        snapshot -> answer.send(new SnapshotParts(
                                snapshot, headers.at(snapshot.header().revision()))))));
    }

    /** Returns the hash of this node's state, without contacting other nodes. */
    void hash(StreamObserver<HashResponse> observer) {
        Call<HashResponse> call = new Call<>(observer, hashes);
        call.attempt(() -> call.when(
                service.read(Consistency.STALE),
                view -> hashThreads.run(
                        call,
                        () -> call.answer(HashResponse.newBuilder()
                                .setHeader(headers.at(view.revision()))
                                .setHash(folded(view.hash(view.revision(), call::requireClient)))
                                .build()))));
    }

    /**
     * Returns the hash of this node's state at a revision, 0 for the current one. Nodes with the same compacted revision
     * return the same hash.
     */
    void hashAt(long asked, StreamObserver<HashKVResponse> observer) {
        Call<HashKVResponse> call = new Call<>(observer, hashes);
        call.attempt(() -> call.when(
                service.read(Consistency.STALE),
                view -> hashThreads.run(call, () -> call.answer(hashAt(asked, view, call::requireClient)))));
    }

    private HashKVResponse hashAt(long asked, ReadView view, Runnable beforeKey) {
        long revision = asked <= 0 ? view.revision() : asked;
        if (revision > view.revision()) {
            throw EtcdErrors.of(ErrorCode.FUTURE_REVISION);
        }
        if (revision < view.compactRevision()) {
            throw EtcdErrors.of(ErrorCode.COMPACTED);
        }
        return HashKVResponse.newBuilder()
                .setHeader(headers.at(view.revision()))
                .setHash(folded(view.hash(revision, beforeKey)))
                .setCompactRevision(view.compactRevision())
                .setHashRevision(revision)
                .build();
    }

    private static int folded(long hash) {
        return (int) (hash ^ (hash >>> Integer.SIZE));
    }
}
