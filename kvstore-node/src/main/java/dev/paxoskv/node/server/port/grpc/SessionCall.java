package dev.paxoskv.node.server.port.grpc;

import dev.paxoskv.etcd.SessionsGrpc;
import dev.paxoskv.node.server.service.RequestContext;
import dev.paxoskv.node.server.service.SessionAttempt;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import java.util.List;

/** An attempt of a write in a client session. A trailer marks its final result. */
final class SessionCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
    private static final Metadata.Key<String> ID = Metadata.Key.of(SessionAttempt.ID, Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> RESULT =
            Metadata.Key.of(SessionAttempt.RESULT, Metadata.ASCII_STRING_MARSHALLER);

    private final SessionAttempt attempt;

    private SessionCall(ServerCall<Q, A> call, SessionAttempt attempt) {
        super(call);
        this.attempt = attempt;
    }

    /** Returns a handler that requires the metadata for the writes of sessions, and rejects it for all other methods. */
    static <Q, A> ServerCallHandler<Q, A> before(ServerCallHandler<Q, A> next, RequestContext request) {
        return (call, metadata) -> {
            Iterable<String> ids = metadata.getAll(ID);
            if (!isSessionWrite(call.getMethodDescriptor())) {
                return ids == null
                        ? next.startCall(call, metadata)
                        : reject(call, "only the writes of the gRPC service paxoskv.Sessions support x-kv-once");
            }
            SessionAttempt attempt = SessionAttempt.parse(ids == null ? List.of() : ids);
            if (attempt == null) {
                return reject(call, ErrorCode.INVALID_REQUEST_ID.message());
            }
            request.attempts(attempt);
            return next.startCall(new SessionCall<>(call, attempt), metadata);
        };
    }

    private static boolean isSessionWrite(MethodDescriptor<?, ?> method) {
        return SessionsGrpc.SERVICE_NAME.equals(method.getServiceName())
                && !method.getFullMethodName()
                        .equals(SessionsGrpc.getOpenMethod().getFullMethodName());
    }

    private static <Q> Listener<Q> reject(ServerCall<Q, ?> call, String reason) {
        call.close(Status.INVALID_ARGUMENT.withDescription(reason), new Metadata());
        return new Listener<>() {};
    }

    @Override
    public void close(Status status, Metadata trailers) {
        String result = attempt.result();
        // no stored result has these codes: the node has failed to send it
        if (result != null && status.getCode() != Status.Code.INTERNAL && status.getCode() != Status.Code.UNAVAILABLE) {
            trailers.put(RESULT, result);
        }
        super.close(status, trailers);
    }
}
