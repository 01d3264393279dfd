package dev.paxoskv.node.server.port.grpc;

import dev.paxoskv.etcd.LeaseGrpc;
import dev.paxoskv.etcd.WatchGrpc;
import dev.paxoskv.node.server.api.etcd.EtcdErrors;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;

/**
 * Sends the new watch and keepalive streams of etcd's Go client to another member while this one receives a snapshot. Here, they
 * would get no events and renew no lease. That client opens a rejected stream again, and its program sees no error.
 *
 * <p>The rejection has a random delay (jitter). The client picks members in turn, and retries at a fixed interval. So beside
 * other periodic calls, each retry could reach this member again, until the lease has expired.
 *
 * <p>No interceptor between {@link CallLimits} and this one may wrap the call.
 */
public final class StreamRetries implements ServerInterceptor {
    private static final int LONGEST_DELAY_MILLIS = 300;

    private static final Set<String> STREAMS = Set.of(
            WatchGrpc.getWatchMethod().getFullMethodName(),
            LeaseGrpc.getLeaseKeepAliveMethod().getFullMethodName());

    private final BooleanSupplier receivesSnapshot;

    public StreamRetries(BooleanSupplier receivesSnapshot) {
        this.receivesSnapshot = receivesSnapshot;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (!STREAMS.contains(call.getMethodDescriptor().getFullMethodName())
                || !WriteRetries.isGoClient(headers)
                || !receivesSnapshot.getAsBoolean()) {
            return next.startCall(call, headers);
        }
        LimitedCall<Q, A> stream = (LimitedCall<Q, A>) call;
        Duration delay = Duration.ofMillis(ThreadLocalRandom.current().nextInt(LONGEST_DELAY_MILLIS));
        stream.scope().schedule(stream.connection().loop(), delay, () -> stream.reject(EtcdErrors.NOT_SERVING));
        return new ServerCall.Listener<>() {};
    }
}
