package dev.paxoskv.node.api.etcd;

import dev.paxoskv.etcd.WatchGrpc;
import dev.paxoskv.etcd.WatchRequest;
import dev.paxoskv.etcd.WatchResponse;
import dev.paxoskv.node.api.etcd.http.CallAttributes;
import dev.paxoskv.node.api.etcd.limits.CallLimits;
import dev.paxoskv.node.api.limits.ClientConnection;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.scope.Scope;
import dev.paxoskv.node.watch.ProgressRule;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * etcd's service {@code Watch}. Each stream runs on the event loop of its connection.
 *
 * <p>A client with the metadata {@code hasleader} does not want to watch at a disconnected member. Its streams end when the
 * member has had no leader for three seconds, the same default as etcd's.
 */
final class WatchService extends WatchGrpc.WatchImplBase implements ServerInterceptor {
    private static final Metadata.Key<String> HAS_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);
    private static final Context.Key<Boolean> NEEDS_LEADER = Context.keyWithDefault("needs-leader", false);
    private static final Context.Key<ClientConnection> CONNECTION = Context.key("connection");
    private static final int LEADER_CHECKS = 3;

    private final Calls calls;
    private final Set<WatchStream> streams = ConcurrentHashMap.newKeySet();
    private final Set<WatchStream> needLeader = ConcurrentHashMap.newKeySet();
    private final int mostWatchers;
    private final ProgressRule progress;
    private volatile long reportedRevision;
    private int checksWithoutLeader;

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
        long millis = progress.interval().toMillis();
        var _ = timer.scheduleAtFixedRate(this::eachSecond, 1, 1, TimeUnit.SECONDS);
        var _ = timer.scheduleWithFixedDelay(this::reportProgress, millis, millis, TimeUnit.MILLISECONDS);
    }

    ServerServiceDefinition definition() {
        return ServerInterceptors.intercept(bindService(), this);
    }

    private void eachSecond() {
        checkLeader();
        if (!streams.isEmpty() && calls.services().status().revision() - reportedRevision >= progress.revisions()) {
            reportProgress();
        }
    }

    private void checkLeader() {
        checksWithoutLeader = needLeader.isEmpty() || hasLeader() ? 0 : checksWithoutLeader + 1;
        if (checksWithoutLeader >= LEADER_CHECKS) {
            needLeader.forEach(stream -> stream.endWith(noLeader()));
        }
    }

    void reportProgress() {
        reportedRevision = calls.services().status().revision();
        streams.forEach(WatchStream::reportProgress);
    }

    private boolean hasLeader() {
        return !calls.services().status().leader().equals(Ballot.ZERO);
    }

    private static StatusRuntimeException noLeader() {
        return Status.UNAVAILABLE.withDescription("etcdserver: no leader").asRuntimeException();
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata metadata, ServerCallHandler<Q, A> next) {
        boolean needsLeader = "true".equals(metadata.get(HAS_LEADER));
        Context context =
                Context.current().withValues(NEEDS_LEADER, needsLeader, CONNECTION, CallAttributes.connectionOf(call));
        return Contexts.interceptCall(context, call, metadata, next);
    }

    @Override
    public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> responses) {
        ServerCallStreamObserver<WatchResponse> observer = (ServerCallStreamObserver<WatchResponse>) responses;
        Scope scope = Callers.request().scope().child();
        WatchStream stream =
                new WatchStream(observer, calls, scope, CONNECTION.get().watchers(), mostWatchers);
        streams.add(stream);
        CallLimits.beforeInterruption(stream::sendResumePoints);
        if (NEEDS_LEADER.get()) {
            needLeader.add(stream);
            if (!hasLeader()) {
                stream.endWith(noLeader());
            }
        }
        scope.onEnd(() -> ended(stream));
        return stream;
    }

    private void ended(WatchStream stream) {
        streams.remove(stream);
        needLeader.remove(stream);
    }
}
