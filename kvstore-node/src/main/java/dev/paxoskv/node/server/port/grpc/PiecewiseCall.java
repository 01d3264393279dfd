package dev.paxoskv.node.server.port.grpc;

import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.node.platform.network.Sockets;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.admission.CallAttributes;
import dev.paxoskv.node.server.admission.ClientConnection;
import dev.paxoskv.node.server.admission.Http2Intake;
import dev.paxoskv.node.server.api.etcd.PiecewiseMessage;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Stream;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * A call of {@code Range} whose answer can be a {@link PiecewiseMessage}. gRPC sends a message only when all of it is in memory. So
 * it sends only the headers and the status of such an answer, and the pieces go to its HTTP/2 stream as data frames.
 *
 * <p>gRPC takes the method for a stream, which needs no message, and is the same on the network. The interceptors see a unary call.
 */
public final class PiecewiseCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
    private static final String METHOD = KVGrpc.getRangeMethod().getFullMethodName();

    /** gRPC flushes each step of a stream. So the event loop takes all steps of a smaller answer at once. */
    private static final int SMALL_BYTES = 64 << 10;

    private static final int UNSENT_BYTES = 128 << 10;

    private final MethodDescriptor<Q, A> unary;
    private final ClientConnection connection;
    private final int stream;
    private @Nullable Metadata heldHeaders;
    private @Nullable A heldMessage;
    private volatile boolean hasPieces;
    private volatile @Nullable PieceWriter writer;
    private Listener<Q> service = new Listener<>() {};

    /** Only for the event loop. */
    private @Nullable Scope sending;

    private PiecewiseCall(ServerCall<Q, A> call, MethodDescriptor<Q, A> unary) {
        super(call);
        this.unary = unary;
        connection = CallAttributes.connectionOf(call);
        stream = connection.currentStream();
    }

    /** Prepares a service for gRPC's own server. It must be the outermost wrapper. */
    public static ServerServiceDefinition enableIn(ServerServiceDefinition service) {
        ServerServiceDefinition.Builder all =
                ServerServiceDefinition.builder(service.getServiceDescriptor().getName());
        service.getMethods().forEach(method -> all.addMethod(enabled(method)));
        return all.build();
    }

    private static <Q, A> ServerMethodDefinition<Q, A> enabled(ServerMethodDefinition<Q, A> method) {
        MethodDescriptor<Q, A> unary = method.getMethodDescriptor();
        if (!METHOD.equals(unary.getFullMethodName())) {
            return method;
        }
        return ServerMethodDefinition.create(
                unary.toBuilder()
                        .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
                        .build(),
                (call, headers) -> {
                    PiecewiseCall<Q, A> piecewise = new PiecewiseCall<>(call, unary);
                    piecewise.service = method.getServerCallHandler().startCall(piecewise, headers);
                    return piecewise.service;
                });
    }

    /** Whether an intercepted call ends in this class. */
    static boolean carries(ServerCall<?, ?> call) {
        return METHOD.equals(call.getMethodDescriptor().getFullMethodName()) && isOfGrpcServer(call);
    }

    /** gRPC's own server copies a message before {@code sendMessage} returns, unlike the bridge of the HTTP port. */
    static boolean isOfGrpcServer(ServerCall<?, ?> call) {
        return call.getAttributes().get(CallAttributes.OWN_TRANSPORT) != null;
    }

    @Override
    public MethodDescriptor<Q, A> getMethodDescriptor() {
        return unary;
    }

    @Override
    public void sendHeaders(Metadata headers) {
        heldHeaders = headers;
    }

    @Override
    public void sendMessage(A message) {
        if (message instanceof PiecewiseMessage.Start start) {
            hasPieces = true;
            sendHeld();
            connection.later(() -> start(start));
        } else if (message instanceof PiecewiseMessage.Piece piece) {
            Objects.requireNonNull(writer).write(piece.bytes());
        } else {
            heldMessage = message;
            if (PiecewiseMessage.sizeOf(message) > SMALL_BYTES) {
                sendHeld();
            }
        }
    }

    /** Only the sender of pieces asks. */
    @Override
    public boolean isReady() {
        PieceWriter pieces = writer;
        return pieces != null && pieces.isReady();
    }

    private void sendHeld() {
        if (heldHeaders != null) {
            super.sendHeaders(heldHeaders);
            heldHeaders = null;
        }
        if (heldMessage != null) {
            super.sendMessage(heldMessage);
            heldMessage = null;
        }
    }

    private void start(PiecewiseMessage.Start message) {
        ChannelHandlerContext context = connection.http2();
        Http2Intake intake = connection.intake();
        Scope open = intake == null ? null : intake.scopeOf(stream);
        if (context != null && open != null) {
            Http2ConnectionHandler http2 = (Http2ConnectionHandler) context.handler();
            Sockets.limitUnsent(context.channel(), UNSENT_BYTES);
            sending = open.child();
            DataFrames frames = new DataFrames(context, http2, http2.connection().stream(stream));
            writer = new PieceWriter(frames, context.channel(), sending, service::onReady);
            writer.start(message);
        }
    }

    @Override
    public void close(Status status, Metadata trailers) {
        if (!hasPieces && connection.loop().inEventLoop()) {
            end(status, trailers);
        } else {
            connection.later(() -> end(status, trailers));
        }
    }

    private void end(Status status, Metadata trailers) {
        sendHeld();
        super.close(status, trailers);
        if (sending != null) {
            sending.end();
            if (status.getCode() == Status.Code.UNAVAILABLE) {
                // Go's clients ignore a status in the middle of a message, and would not try another member
                connection.close();
            }
        }
    }

    private record DataFrames(ChannelHandlerContext context, Http2ConnectionHandler http2, Http2Stream stream)
            implements PieceWriter.Output {
        @Override
        public boolean hasHeaders() {
            return stream.isHeadersSent();
        }

        @Override
        public ChannelFuture write(ByteBuf data) {
            if (stream.isResetSent()) {
                data.release();
                return context.newFailedFuture(new CancellationException());
            }
            return http2.encoder().writeData(context, stream.id(), data, 0, false, context.newPromise());
        }
    }
}
