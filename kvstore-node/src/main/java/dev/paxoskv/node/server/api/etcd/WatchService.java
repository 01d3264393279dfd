package dev.paxoskv.node.server.api.etcd;

import dev.paxoskv.etcd.WatchGrpc;
import dev.paxoskv.etcd.WatchRequest;
import dev.paxoskv.etcd.WatchResponse;
import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.admission.CallAttributes;
import dev.paxoskv.node.server.admission.ClientConnection;
import dev.paxoskv.node.server.watch.ProgressRule;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;

/** etcd's service {@code Watch}. Each stream runs on the event loop of its connection. */
final class WatchService extends WatchGrpc.WatchImplBase implements ServerInterceptor {
    private static final Context.Key<ClientConnection> CONNECTION = Context.key("connection");

    private final Calls calls;
    private final Set<WatchStream> streams = ConcurrentHashMap.newKeySet();
    private final int mostWatchers;
    private final ProgressRule progress;
    private volatile long reportedRevision;

    /**
     * The service.
     *
     * @param timer for what happens now and then
     * @param mostWatchers the limit for each connection
     */
    WatchService(Calls calls, ScheduledExecutorService timer, int mostWatchers) {
        this.calls = calls;
        this.mostWatchers = mostWatchers;
        progress = calls.services().watching().progressRule();
        var _ = PeriodicTasks.repeatOn(timer, "watch progress", Duration.ofSeconds(1), this::eachSecond);
        var _ = PeriodicTasks.repeatOn(timer, "watch progress", progress.interval(), this::reportProgress);
    }

    ServerServiceDefinition definition() {
        return ServerInterceptors.intercept(bindService(), this);
    }

    private void eachSecond() {
        if (!streams.isEmpty() && calls.services().status().revision() - reportedRevision >= progress.revisions()) {
            reportProgress();
        }
    }

    void reportProgress() {
        reportedRevision = calls.services().status().revision();
        streams.forEach(WatchStream::reportProgress);
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata metadata, ServerCallHandler<Q, A> next) {
        Context context = Context.current().withValue(CONNECTION, CallAttributes.connectionOf(call));
        return Contexts.interceptCall(context, call, metadata, next);
    }

    @Override
    public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> responses) {
        ServerCallStreamObserver<WatchResponse> observer = (ServerCallStreamObserver<WatchResponse>) responses;
        Scope scope = EtcdApi.request().scope().child();
        WatchStream stream =
                new WatchStream(observer, calls, scope, CONNECTION.get().watchers(), mostWatchers);
        streams.add(stream);
        EtcdApi.request().beforeInterruption(stream::sendResumePoints);
        scope.onEnd(() -> streams.remove(stream));
        return stream;
    }
}
