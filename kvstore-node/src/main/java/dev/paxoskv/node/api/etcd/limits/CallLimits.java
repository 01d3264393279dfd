package dev.paxoskv.node.api.etcd.limits;

import dev.paxoskv.etcd.ElectionGrpc;
import dev.paxoskv.etcd.LockGrpc;
import dev.paxoskv.node.api.etcd.http.ClientConnection;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.netty.channel.EventLoop;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Applies the {@link ClientLimits} to all calls of a port.
 *
 * <p>A connection can have as many calls as the port has left. So a client with a few connections cannot use all calls, and
 * other clients can always start calls.
 */
public final class CallLimits extends ServerStreamTracer.Factory implements ServerInterceptor {
    /** Calls with one answer that can take long. */
    private static final Set<String> WAITING = Set.of(
            LockGrpc.getLockMethod().getFullMethodName(),
            ElectionGrpc.getCampaignMethod().getFullMethodName());

    private final ClientLimits limits;
    private final AtomicInteger calls = new AtomicInteger();
    private final Map<EventLoop, ArrivalDeadlines> deadlines = new ConcurrentHashMap<>();

    public CallLimits(ClientLimits limits) {
        this.limits = limits;
    }

    @Override
    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
        return new IncomingRequest(limits.memory());
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        ClientConnection connection = ClientConnection.of(call);
        boolean lasts = lasts(call.getMethodDescriptor());
        LimitedCall<Q, A> limited =
                new LimitedCall<>(call, connection, limits.memory().answers());
        Runnable end = () -> count(connection, lasts, -1);
        count(connection, lasts, 1);
        if (calls.get() + connection.calls().get() > limits.calls()
                || (lasts && connection.lastingCalls().get() > limits.lastingCallsOfConnection())) {
            end.run();
            limited.reject(Status.RESOURCE_EXHAUSTED.withDescription(tooMany(lasts)));
            return new ServerCall.Listener<>() {};
        }
        IncomingRequest request = IncomingRequest.KEY.get();
        if (request != null) { // requests over HTTP/1.1 have arrived
            request.belongsTo(limited, deadlinesOf(limited.loop()));
        }
        try {
            return limited.passOn(next.startCall(limited, headers), end);
        } catch (RuntimeException defect) {
            end.run();
            throw defect;
        }
    }

    private ArrivalDeadlines deadlinesOf(EventLoop loop) {
        return deadlines.computeIfAbsent(
                loop, its -> new ArrivalDeadlines(its, limits.memory().arrival()));
    }

    private void count(ClientConnection connection, boolean lasts, int change) {
        calls.addAndGet(change);
        connection.calls().addAndGet(change);
        if (lasts) {
            connection.lastingCalls().addAndGet(change);
        }
    }

    private String tooMany(boolean lasts) {
        return "etcdserver: too many requests"
                + (lasts
                        ? "; a connection can have " + limits.lastingCallsOfConnection()
                                + " streams and waiting calls: use one stream for several watches, or more connections"
                        : "");
    }

    private static boolean lasts(MethodDescriptor<?, ?> method) {
        return method.getType() != MethodType.UNARY || WAITING.contains(method.getFullMethodName());
    }
}
