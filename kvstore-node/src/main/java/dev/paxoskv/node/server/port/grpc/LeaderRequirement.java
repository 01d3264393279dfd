package dev.paxoskv.node.server.port.grpc;

import dev.paxoskv.etcd.WatchGrpc;
import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.server.api.etcd.EtcdErrors;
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
 * disconnected one. A member without a leader rejects its new watches at once, and its other calls after two seconds, so
 * that they outlast an ordinary election. Its streams end after three seconds, as in etcd. Its watches also end
 * when its state is stale, even if it has a leader.
 *
 * <p>No interceptor between {@link CallLimits} and this one may wrap the call.
 */
public final class LeaderRequirement implements ServerInterceptor {
    private static final Metadata.Key<String> HAS_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);
    private static final Status NO_LEADER = Status.UNAVAILABLE.withDescription("etcdserver: no leader");
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
    private static final int CHECKS_FOR_CALLS = 4;
    private static final int CHECKS_FOR_STREAMS = 6;

    private final BooleanSupplier hasLeader;
    private final BooleanSupplier isStale;
    private final Set<LimitedCall<?, ?>> streams = ConcurrentHashMap.newKeySet();
    private volatile int failedChecks;

    public LeaderRequirement(BooleanSupplier hasLeader, BooleanSupplier isStale, ScheduledExecutorService timer) {
        this.hasLeader = hasLeader;
        this.isStale = isStale;
        var _ = PeriodicTasks.repeatOn(timer, "leader check", CHECK_INTERVAL, this::check);
    }

    private void check() {
        int failed = hasLeader.getAsBoolean() ? 0 : failedChecks + 1;
        failedChecks = failed;
        if (failed >= CHECKS_FOR_STREAMS) {
            streams.forEach(stream -> stream.reject(NO_LEADER));
        } else if (isStale.getAsBoolean()) {
            // Detours ends the movable ones without an error
            streams.stream()
                    .filter(stream -> stream.isWatch() && !stream.isMovable())
                    .forEach(stream -> stream.reject(NO_LEADER));
        }
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if ("true".equals(headers.get(HAS_LEADER))) {
            boolean isWatch =
                    WatchGrpc.SERVICE_NAME.equals(call.getMethodDescriptor().getServiceName());
            boolean lacksLeader = (isWatch || failedChecks >= CHECKS_FOR_CALLS) && !hasLeader.getAsBoolean();
            if (lacksLeader || (isWatch && isStale.getAsBoolean())) {
                return reject(call);
            }
            if (!call.getMethodDescriptor().getType().serverSendsOneMessage()) {
                LimitedCall<Q, A> stream = (LimitedCall<Q, A>) call;
                streams.add(stream);
                stream.scope().onEnd(() -> streams.remove(stream));
            }
        }
        return next.startCall(call, headers);
    }

    /** {@link Detours} needs the request of a movable call to decide whether its client should try another member. */
    private static <Q, A> ServerCall.Listener<Q> reject(ServerCall<Q, A> call) {
        if (call instanceof LimitedCall<Q, A> limited
                && limited.isMovable()
                && call.getMethodDescriptor().getType().serverSendsOneMessage()) {
            call.request(1);
            return new ServerCall.Listener<>() {
                @Override
                public void onMessage(Q request) {
                    limited.reject(limited.isOnDetour() ? EtcdErrors.NOT_SERVING : NO_LEADER);
                }

                @Override
                public void onHalfClose() {
                    limited.reject(NO_LEADER);
                }
            };
        }
        call.close(NO_LEADER, new Metadata());
        return new ServerCall.Listener<>() {};
    }
}
