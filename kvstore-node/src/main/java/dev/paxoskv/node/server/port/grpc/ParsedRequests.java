package dev.paxoskv.node.server.port.grpc;

import dev.paxoskv.node.server.api.etcd.ElementLimits;
import dev.paxoskv.node.server.port.grpc.RequestParser.Parsed;
import dev.paxoskv.node.server.port.grpc.RequestParser.Rejected;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.util.Objects;

/**
 * Gives a service its requests from a {@link RequestParser}, if they are valid and fit into the memory. It rejects the others with
 * the reason. By default, gRPC treats a parser's error as a bug of the service: it answers UNKNOWN, and logs a stack trace for a
 * client's mistake.
 */
public final class ParsedRequests {

    private ParsedRequests() {}

    /** Wraps every method of a service that has the {@link CallLimits}. */
    public static ServerServiceDefinition of(ServerServiceDefinition service, ElementLimits limits) {
        ServerServiceDefinition.Builder definition =
                ServerServiceDefinition.builder(service.getServiceDescriptor().getName());
        service.getMethods().forEach(method -> definition.addMethod(guarded(method, limits)));
        return definition.build();
    }

    /** The message types do not matter here: the result of the parser takes the place of a request until it is unwrapped. */
    @SuppressWarnings("unchecked")
    private static ServerMethodDefinition<Object, Object> guarded(
            ServerMethodDefinition<?, ?> method, ElementLimits limits) {
        ServerMethodDefinition<Object, Object> original = (ServerMethodDefinition<Object, Object>) method;
        MethodDescriptor<Object, Object> descriptor = original.getMethodDescriptor();
        Marshaller<?> parser = new RequestParser(descriptor, limits);
        return ServerMethodDefinition.create(
                descriptor.toBuilder((Marshaller<Object>) parser, descriptor.getResponseMarshaller())
                        .build(),
                (call, headers) -> new Admission(
                        Objects.requireNonNull(IncomingRequest.KEY.get(), "a call has no tracer"),
                        original.getServerCallHandler().startCall(call, headers)));
    }

    private static final class Admission extends SimpleForwardingServerCallListener<Object> {
        private final IncomingRequest incoming;

        Admission(IncomingRequest incoming, ServerCall.Listener<Object> listener) {
            super(listener);
            this.incoming = incoming;
        }

        @Override
        public void onMessage(Object result) {
            switch ((RequestParser.Result) result) {
                case Rejected(Status reason) -> incoming.reject(reason);
                case Parsed parsed -> {
                    if (incoming.admits(parsed.bytes())) {
                        super.onMessage(parsed.request());
                    }
                }
            }
        }
    }
}
