package dev.paxoskv.node.server.port.grpc;

import dev.paxoskv.node.server.admission.CallAttributes;
import dev.paxoskv.node.server.api.etcd.EtcdApi;
import dev.paxoskv.node.server.service.Denials;
import dev.paxoskv.node.server.service.Logins;
import dev.paxoskv.node.server.service.RequestContext;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Set;

/** Gives every call to the audit log. Runs before {@link Callers}. */
final class AuditedCalls implements ServerInterceptor {
    /** etcd has no status of its own for these. */
    private static final Set<String> REJECTIONS =
            Set.of(ErrorCode.USER_NAME_EMPTY.message(), ErrorCode.LOGIN_FAILED.message());

    private final Logins logins;

    AuditedCalls(Logins logins) {
        this.logins = logins;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata metadata, ServerCallHandler<Q, A> next) {
        if (!logins.areAudited()) {
            return next.startCall(call, metadata);
        }
        RequestContext request = logins.begin(
                "etcd",
                CallAttributes.text(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)),
                call.getMethodDescriptor().getFullMethodName());
        ServerCall<Q, A> audited = new Audited<>(call, request);
        ServerCall.Listener<Q> service =
                Contexts.interceptCall(Context.current().withValue(EtcdApi.REQUEST, request), audited, metadata, next);
        return new SimpleForwardingServerCallListener<>(service) {
            @Override
            public void onCancel() {
                request.answered(Status.Code.CANCELLED.name(), false);
                super.onCancel();
            }
        };
    }

    static final class Audited<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private final RequestContext request;

        Audited(ServerCall<Q, A> call, RequestContext request) {
            super(call);
            this.request = request;
        }

        LimitedCall<Q, A> limited() {
            return (LimitedCall<Q, A>) delegate();
        }

        @Override
        public void close(Status status, Metadata trailers) {
            request.denied(Denials.of(status.getCause()));
            request.answered(status.getCode().name(), isRejection(status));
            super.close(status, trailers);
        }
    }

    private static boolean isRejection(Status status) {
        return switch (status.getCode()) {
            case UNAUTHENTICATED, PERMISSION_DENIED -> true;
            case INVALID_ARGUMENT -> REJECTIONS.contains(String.valueOf(status.getDescription()));
            default -> false;
        };
    }
}
