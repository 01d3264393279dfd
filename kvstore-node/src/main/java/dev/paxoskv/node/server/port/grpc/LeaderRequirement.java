package dev.paxoskv.node.server.port.grpc;

import dev.paxoskv.etcd.WatchGrpc;
import dev.paxoskv.node.platform.scope.PeriodicTasks;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;

/**
 * Applies the metadata {@code hasleader}, with which a client says that it would rather go to another member than wait at a
 * disconnected one. A member without a leader rejects its new watches at once, and its other calls after one to two seconds, so
 * that they outlast an ordinary election. Its streams end after three seconds, as in etcd.
 *
 * <p>This interceptor must directly follow {@link CallLimits}.
 */
public final class LeaderRequirement implements ServerInterceptor {
    private static final Metadata.Key<String> HAS_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);
    private static final Status NO_LEADER = Status.UNAVAILABLE.withDescription("etcdserver: no leader");
    private static final int CHECKS_FOR_CALLS = 2;
    private static final int CHECKS_FOR_STREAMS = 3;

    private final BooleanSupplier hasLeader;
    private final Set<LimitedCall<?, ?>> streams = ConcurrentHashMap.newKeySet();
    private volatile int failedChecks;

    public LeaderRequirement(BooleanSupplier hasLeader, ScheduledExecutorService timer) {
        this.hasLeader = hasLeader;
        var _ = PeriodicTasks.repeatOn(timer, "leader check", Duration.ofSeconds(1), this::check);
    }

    private void check() {
        int failed = hasLeader.getAsBoolean() ? 0 : failedChecks + 1;
        failedChecks = failed;
        if (failed >= CHECKS_FOR_STREAMS) {
            streams.forEach(stream -> stream.reject(NO_LEADER));
        }
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if ("true".equals(headers.get(HAS_LEADER))) {
            boolean isWatch =
                    WatchGrpc.SERVICE_NAME.equals(call.getMethodDescriptor().getServiceName());
            if ((isWatch || failedChecks >= CHECKS_FOR_CALLS) && !hasLeader.getAsBoolean()) {
                call.close(NO_LEADER, new Metadata());
                return new ServerCall.Listener<>() {};
            }
            if (!call.getMethodDescriptor().getType().serverSendsOneMessage()) {
                LimitedCall<Q, A> stream = (LimitedCall<Q, A>) call;
                streams.add(stream);
                stream.scope().onEnd(() -> streams.remove(stream));
            }
        }
        return next.startCall(call, headers);
    }
}
