package dev.paxoskv.node.server.port.grpc;

import dev.paxoskv.etcd.ElectionGrpc;
import dev.paxoskv.etcd.LockGrpc;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.server.admission.CallAttributes;
import dev.paxoskv.node.server.admission.CallKind;
import dev.paxoskv.node.server.admission.ClientConnection;
import dev.paxoskv.node.server.admission.PortBudgets;
import dev.paxoskv.node.server.api.etcd.EtcdErrors;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Gives each gRPC call its scope and applies the limits, on both ports and for the JSON gateway. */
public final class CallLimits extends ServerStreamTracer.Factory implements ServerInterceptor {

    /** Calls with one answer that can take long. */
    private static final Set<String> WAITING = Set.of(
            LockGrpc.getLockMethod().getFullMethodName(),
            ElectionGrpc.getCampaignMethod().getFullMethodName());

    private static final Set<String> WATCHING =
            Set.of("etcdserverpb.Watch/Watch", "v3electionpb.Election/Observe", "grpc.health.v1.Health/Watch");

    /**
     * gRPC buffers 32 KiB for each stream whose client does not read, which no budget counts. So only this number of watch
     * streams of a connection get that much. The events of the others wait in their outboxes, which have a common limit.
     */
    private static final int BUFFERED_STREAMS = 64;

    private static final int SMALL_BUFFER_BYTES = 128;

    private final PortBudgets budgets;
    private final NodeTls tls;

    public CallLimits(PortBudgets budgets, NodeTls tls) {
        this.budgets = budgets;
        this.tls = tls;
    }

    @Override
    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
        return new IncomingRequest(budgets.memory());
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        ClientConnection connection = CallAttributes.connectionOf(call);
        connection.credentials().follow(tls, call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
        CallKind kind = kindOf(call.getMethodDescriptor());
        Scope scope = connection.scope().child();
        Status rejection = admit(connection, scope, kind);
        if (rejection != null) {
            scope.end();
            call.close(rejection, new Metadata());
            return new ServerCall.Listener<>() {};
        }

        if (kind == CallKind.WATCH && connection.calls(kind).used() > BUFFERED_STREAMS) {
            call.setOnReadyThreshold(SMALL_BUFFER_BYTES);
        }
        int stream = CallAttributes.streamOf(call);
        LimitedCall<Q, A> limited = new LimitedCall<>(call, headers, connection, stream, scope, kind, budgets.memory());
        IncomingRequest request = IncomingRequest.KEY.get();
        if (request != null) { // requests over HTTP/1.1 have arrived
            request.belongsTo(limited, stream);
        }
        try {
            ServerCall.Listener<Q> events = limited.passOn(next.startCall(limited, headers));
            return request == null ? events : request.follow(events);
        } catch (RuntimeException defect) {
            scope.end();
            throw defect;
        }
    }

    /** Returns the rejection; null if the call may start. */
    private @Nullable Status admit(ClientConnection connection, Scope call, CallKind kind) {
        if (kind == CallKind.SHORT) {
            return budgets.admit(connection, call, kind) ? null : EtcdErrors.TOO_MANY;
        }
        String lapse = connection.credentials().certificateLapse();
        if (lapse != null) {
            return Status.UNAVAILABLE.withDescription(lapse);
        }
        if (budgets.admit(connection, call, kind)) {
            return null;
        }
        return Status.RESOURCE_EXHAUSTED.withDescription("etcdserver: too many requests; this connection has "
                + connection.calls(kind).used()
                + " streams of this kind: use one stream for several watches, more connections, or another node");
    }

    private static CallKind kindOf(MethodDescriptor<?, ?> method) {
        if (method.getType() == MethodType.UNARY) {
            return WAITING.contains(method.getFullMethodName()) ? CallKind.WAITING : CallKind.SHORT;
        }
        return WATCHING.contains(method.getFullMethodName()) ? CallKind.WATCH : CallKind.WAITING;
    }
}
