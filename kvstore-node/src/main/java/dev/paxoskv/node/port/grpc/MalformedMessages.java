package dev.paxoskv.node.port.grpc;

import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.InputStream;

/**
 * Rejects requests that cannot be parsed with INVALID_ARGUMENT and the reason. By default, gRPC treats them as a bug of the
 * service: it answers UNKNOWN, and logs a stack trace for a client's mistake.
 *
 * <p>The parser's error takes the place of the request until the call can be closed with it.
 */
public final class MalformedMessages {

    private MalformedMessages() {}

    /** Wraps every method of a service. */
    public static ServerServiceDefinition rejectedBy(ServerServiceDefinition service) {
        ServerServiceDefinition.Builder definition =
                ServerServiceDefinition.builder(service.getServiceDescriptor().getName());
        service.getMethods().forEach(method -> definition.addMethod(guarded(method)));
        return definition.build();
    }

    /** The message types do not matter here: only an error can take the place of a message. */
    @SuppressWarnings("unchecked")
    private static ServerMethodDefinition<Object, Object> guarded(ServerMethodDefinition<?, ?> method) {
        ServerMethodDefinition<Object, Object> original = (ServerMethodDefinition<Object, Object>) method;
        MethodDescriptor<Object, Object> descriptor = original.getMethodDescriptor();
        return ServerMethodDefinition.create(
                descriptor.toBuilder(new Guard(descriptor.getRequestMarshaller()), descriptor.getResponseMarshaller())
                        .build(),
                (call, headers) ->
                        new Rejection(call, original.getServerCallHandler().startCall(call, headers)));
    }

    private record Guard(Marshaller<Object> original) implements Marshaller<Object> {

        @Override
        public InputStream stream(Object value) {
            return original.stream(value);
        }

        @Override
        public Object parse(InputStream stream) {
            try {
                return original.parse(stream);
            } catch (StatusRuntimeException malformed) {
                return malformed;
            }
        }
    }

    private static final class Rejection extends SimpleForwardingServerCallListener<Object> {

        private final ServerCall<Object, Object> call;
        private boolean rejected;

        Rejection(ServerCall<Object, Object> call, ServerCall.Listener<Object> listener) {
            super(listener);
            this.call = call;
        }

        @Override
        public void onMessage(Object message) {
            if (message instanceof StatusRuntimeException malformed) {
                rejected = true;
                call.close(Status.INVALID_ARGUMENT.withDescription(reason(malformed)), new Metadata());
            } else {
                super.onMessage(message);
            }
        }

        @Override
        public void onHalfClose() {
            if (!rejected) {
                super.onHalfClose();
            }
        }

        private static String reason(StatusRuntimeException malformed) {
            Throwable cause = malformed.getCause();
            return "cannot parse the request: "
                    + (cause == null ? malformed.getStatus().getDescription() : cause.getMessage());
        }
    }
}
