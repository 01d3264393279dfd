package dev.paxoskv.node.server.port.grpc;

import dev.paxoskv.node.server.api.etcd.EtcdErrors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * While the node is out, ends the streams of etcd's API, and rejects all calls but those that explain its state.
 *
 * <p>No interceptor between {@link CallLimits} and this one may wrap the call.
 */
public final class Dismissal implements ServerInterceptor {
    private static final Set<String> EXPLAINING = Set.of(
            "etcdserverpb.Maintenance/Status",
            "etcdserverpb.Maintenance/Alarm",
            "grpc.health.v1.Health/Check",
            "grpc.health.v1.Health/Watch");

    private final BooleanSupplier isOut;
    private final Set<LimitedCall<?, ?>> streams = ConcurrentHashMap.newKeySet();

    public Dismissal(BooleanSupplier isOut) {
        this.isOut = isOut;
    }

    /** Ends the open streams. Other open calls get their own answers, because they may have taken effect. Any thread. */
    public void endStreams() {
        streams.forEach(stream -> stream.reject(EtcdErrors.NOT_SERVING));
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        MethodDescriptor<Q, A> method = call.getMethodDescriptor();
        if (!EXPLAINING.contains(method.getFullMethodName())) {
            if (isOut.getAsBoolean()) {
                call.close(EtcdErrors.NOT_SERVING, new Metadata());
                return new ServerCall.Listener<>() {};
            }
            if (!method.getType().serverSendsOneMessage()) {
                LimitedCall<Q, A> stream = (LimitedCall<Q, A>) call;
                streams.add(stream);
                stream.scope().onEnd(() -> streams.remove(stream));
            }
        }
        return next.startCall(call, headers);
    }
}
