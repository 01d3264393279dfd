package dev.paxoskv.node.server.port.grpc;

import com.google.protobuf.MessageLite;
import dev.paxoskv.node.server.api.etcd.PiecewiseMessage;
import dev.paxoskv.node.server.service.metrics.GrpcMetrics;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/** Reports the calls of a service to {@link GrpcMetrics}, including those that a limit or the parser rejects. */
public final class CountedCalls<Q, A> implements ServerCallHandler<Q, A> {
    /**
     * etcd's alert expects 99% of the calls of each measured method within 150 ms. Other services have methods that take longer
     * by design: locks wait for their owner, and logins hash a password.
     */
    private static final Set<String> TIMED_SERVICES = Set.of("etcdserverpb.KV", "etcdserverpb.Lease");

    private final ServerCallHandler<Q, A> service;
    private final GrpcMetrics metrics;
    private final GrpcMetrics.Method series;

    private CountedCalls(ServerMethodDefinition<Q, A> method, GrpcMetrics metrics) {
        MethodDescriptor<Q, A> descriptor = method.getMethodDescriptor();
        String serviceName = String.valueOf(descriptor.getServiceName());
        this.service = method.getServerCallHandler();
        this.metrics = metrics;
        series = metrics.method(
                label(descriptor.getType()),
                serviceName,
                String.valueOf(descriptor.getBareMethodName()),
                descriptor.getType() == MethodType.UNARY && TIMED_SERVICES.contains(serviceName));
    }

    /** Wraps every method of a service. */
    public static ServerServiceDefinition of(ServerServiceDefinition service, GrpcMetrics metrics) {
        ServerServiceDefinition.Builder counted = ServerServiceDefinition.builder(service.getServiceDescriptor());
        service.getMethods().forEach(method -> counted.addMethod(counted(method, metrics)));
        return counted.build();
    }

    private static <Q, A> ServerMethodDefinition<Q, A> counted(
            ServerMethodDefinition<Q, A> method, GrpcMetrics metrics) {
        return method.withServerCallHandler(new CountedCalls<>(method, metrics));
    }

    @Override
    public ServerCall.Listener<Q> startCall(ServerCall<Q, A> call, Metadata headers) {
        series.started();
        Answers answers = new Answers(call);
        try {
            return new Events(service.startCall(answers, headers), answers);
        } catch (RuntimeException defect) {
            answers.ended(Status.fromThrowable(defect).getCode());
            throw defect;
        }
    }

    private static String label(MethodType type) {
        return switch (type) {
            case UNARY -> "unary";
            case CLIENT_STREAMING -> "client_stream";
            case SERVER_STREAMING -> "server_stream";
            case BIDI_STREAMING, UNKNOWN -> "bidi_stream";
        };
    }

    private static String label(Status.Code code) {
        return switch (code) {
            case OK -> GrpcMetrics.OK;
            case CANCELLED -> "Canceled";
            case UNKNOWN -> "Unknown";
            case INVALID_ARGUMENT -> "InvalidArgument";
            case DEADLINE_EXCEEDED -> "DeadlineExceeded";
            case NOT_FOUND -> "NotFound";
            case ALREADY_EXISTS -> "AlreadyExists";
            case PERMISSION_DENIED -> "PermissionDenied";
            case RESOURCE_EXHAUSTED -> "ResourceExhausted";
            case FAILED_PRECONDITION -> "FailedPrecondition";
            case ABORTED -> "Aborted";
            case OUT_OF_RANGE -> "OutOfRange";
            case UNIMPLEMENTED -> "Unimplemented";
            case INTERNAL -> "Internal";
            case UNAVAILABLE -> "Unavailable";
            case DATA_LOSS -> "DataLoss";
            case UNAUTHENTICATED -> "Unauthenticated";
        };
    }

    private final class Answers extends SimpleForwardingServerCall<Q, A> {
        private final long started = System.nanoTime();
        private final AtomicBoolean hasEnded = new AtomicBoolean();

        Answers(ServerCall<Q, A> call) {
            super(call);
        }

        @Override
        public void sendMessage(A message) {
            if (!(message instanceof PiecewiseMessage.Piece)) {
                metrics.sent(PiecewiseMessage.sizeOf(message));
            }
            super.sendMessage(message);
        }

        @Override
        public void close(Status status, Metadata trailers) {
            ended(status.getCode());
            super.close(status, trailers);
        }

        /** The first end counts: the service and the client can both end a call. */
        void ended(Status.Code code) {
            if (hasEnded.compareAndSet(false, true)) {
                series.ended(label(code), System.nanoTime() - started);
            }
        }
    }

    private final class Events extends SimpleForwardingServerCallListener<Q> {
        private final Answers answers;

        Events(ServerCall.Listener<Q> listener, Answers answers) {
            super(listener);
            this.answers = answers;
        }

        @Override
        public void onMessage(Q message) {
            if (message instanceof MessageLite request) {
                metrics.received(request.getSerializedSize());
            }
            super.onMessage(message);
        }

        @Override
        public void onCancel() {
            answers.ended(Status.Code.CANCELLED);
            super.onCancel();
        }

        /** If the service has not closed the call, the server has closed it after an exception. */
        @Override
        public void onComplete() {
            answers.ended(Status.Code.UNKNOWN);
            super.onComplete();
        }
    }
}
