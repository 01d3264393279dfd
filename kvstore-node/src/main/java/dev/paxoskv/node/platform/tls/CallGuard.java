package dev.paxoskv.node.platform.tls;

import dev.paxoskv.node.platform.network.Refusals;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Optional;
import java.util.function.Function;

/**
 * Rejects gRPC calls because of the certificate of their connection.
 *
 * @param rejection returns the reason for a connection with these attributes; empty to accept it
 */
record CallGuard(Function<Attributes, Optional<String>> rejection) implements ServerInterceptor {

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Optional<String> reason = rejection.apply(call.getAttributes());
        if (reason.isEmpty()) {
            return next.startCall(call, headers);
        }
        Refusals.log(
                call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR),
                call.getAttributes().get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR),
                reason.get());
        call.close(Status.UNAUTHENTICATED.withDescription(reason.get()), new Metadata());
        return new ServerCall.Listener<>() {};
    }
}
