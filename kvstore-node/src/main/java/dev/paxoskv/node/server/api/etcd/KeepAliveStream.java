package dev.paxoskv.node.server.api.etcd;

import dev.paxoskv.etcd.LeaseKeepAliveRequest;
import dev.paxoskv.etcd.LeaseKeepAliveResponse;
import dev.paxoskv.etcd.ResponseHeader;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Outcome;
import dev.paxoskv.node.server.service.metrics.RequestMetrics.Recorder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client's stream of lease renewals. The number of concurrent renewals is limited: further requests stay in the client,
 * also while it does not read the responses.
 *
 * <p>Runs on the event loop of the client's connection.
 */
final class KeepAliveStream implements StreamObserver<LeaseKeepAliveRequest> {
    private static final int MAX_OPEN = 1024;

    private final ServerCallStreamObserver<LeaseKeepAliveResponse> client;
    private final LongFunction<CompletableFuture<Long>> renewal;
    private final Supplier<ResponseHeader> header;
    private final Recorder recorder;
    private final Executor loop;
    private int open;
    private int unread;
    private boolean halfClosed;
    private boolean stopping;
    private boolean ended;

    KeepAliveStream(
            ServerCallStreamObserver<LeaseKeepAliveResponse> client,
            LongFunction<CompletableFuture<Long>> renewal,
            Supplier<ResponseHeader> header,
            Recorder recorder,
            Executor loop) {
        this.client = client;
        this.renewal = renewal;
        this.header = header;
        this.recorder = recorder;
        this.loop = loop;
        client.disableAutoRequest();
        client.setOnReadyHandler(this::requestMore);
        client.setOnCancelHandler(() -> ended = true);
        client.request(MAX_OPEN);
    }

    @Override
    public void onNext(LeaseKeepAliveRequest request) {
        if (stopping) {
            return;
        }
        long started = System.nanoTime();
        // create the header first: its revision must not be one at which the lease is already gone
        LeaseKeepAliveResponse.Builder answer =
                LeaseKeepAliveResponse.newBuilder().setHeader(header.get()).setID(request.getID());
        open++;
        var _ = renewal.apply(request.getID())
                .whenCompleteAsync((ttl, failure) -> answer(answer, ttl, failure, started), loop);
    }

    private void answer(
            LeaseKeepAliveResponse.Builder answer, @Nullable Long ttl, @Nullable Throwable failure, long started) {
        open--;
        if (ended) {
            return;
        }
        if (ttl == null) {
            ended = true;
            Throwable cause = failure == null ? new IllegalStateException("a renewal without a result") : failure;
            recorder.record(EtcdErrors.outcomeOf(cause), started);
            client.onError(EtcdErrors.statusOf(cause).asRuntimeException());
            return;
        }
        recorder.record(Outcome.OK, started);
        client.onNext(answer.setTTL(ttl).build());
        unread++;
        requestMore();
        completeIfDone();
    }

    private void requestMore() {
        if (unread > 0 && client.isReady()) {
            client.request(unread);
            unread = 0;
        }
    }

    /** Answers the open renewals, and then sends the client to another member. */
    void stop() {
        stopping = !halfClosed;
        completeIfDone();
    }

    private void completeIfDone() {
        if ((halfClosed || stopping) && open == 0 && !ended) {
            ended = true;
            if (stopping) {
                client.onError(EtcdErrors.serverStopped());
            } else {
                client.onCompleted();
            }
        }
    }

    @Override
    public void onCompleted() {
        halfClosed = true;
        completeIfDone();
    }

    @Override
    public void onError(Throwable canceled) {
        ended = true;
    }
}
