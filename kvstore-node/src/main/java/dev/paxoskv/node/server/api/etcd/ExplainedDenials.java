package dev.paxoskv.node.server.api.etcd;

import dev.paxoskv.node.server.service.Denials;
import dev.paxoskv.node.statemachine.command.Denial;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;

/** Names the missing permission in the errors of a service that etcd does not have. Clients of etcd compare whole texts. */
final class ExplainedDenials implements ServerInterceptor {
    private ExplainedDenials() {}

    static ServerServiceDefinition in(ServerServiceDefinition service) {
        return ServerInterceptors.intercept(service, new ExplainedDenials());
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata metadata, ServerCallHandler<Q, A> next) {
        ServerCall<Q, A> explaining = new SimpleForwardingServerCall<>(call) {
            @Override
            public void close(Status status, Metadata trailers) {
                super.close(explained(status), trailers);
            }
        };
        return next.startCall(explaining, metadata);
    }

    private static Status explained(Status status) {
        Denial denial = Denials.of(status.getCause());
        return denial == null ? status : status.withDescription(status.getDescription() + ": " + Denials.text(denial));
    }
}
