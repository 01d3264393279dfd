package dev.paxoskv.node.server.port.bridge;

import com.google.protobuf.MessageLite;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.admission.CallAttributes;
import dev.paxoskv.node.server.port.gateway.CallDeadline;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.vertx.core.http.HttpServerRequest;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Gives a call of Vert.x's gRPC bridge the guarantees of grpc-java, on which the services and their limits rely:
 *
 * <ul>
 *   <li>any thread may answer;
 *   <li>the service hears of the end exactly once, when the stream is gone: after its last byte was written, or for whatever
 *       other reason. The bridge reports neither a lost connection nor a message that it has rejected;
 *   <li>the call has the client's deadline;
 *   <li>a tracer sees the bytes of incomplete messages.
 * </ul>
 */
final class BridgedCall<Q, A> extends ServerCall<Q, A> {
    private static final int PREFIX_BYTES = 5;
    private static final int ENOUGH_BYTES = 32 << 10;

    /** The approximate heap of the objects around a message that waits. */
    private static final int OBJECT_BYTES = 512;

    /** A request, and its size on the network. */
    record Received<Q>(int bytes, Q message) {}

    private final ServerCall<Received<Q>, A> bridge;
    private final MethodDescriptor<Q, A> method;
    private final HttpServerRequest http;
    private final BridgedConnection connection;
    private final Attributes attributes;
    private final ServerStreamTracer tracer;
    private final Context.CancellableContext context;
    private final AtomicLong unwritten = new AtomicLong();
    private Listener<Q> service = new Listener<>() {};
    private long delivered;
    private long counted;
    private boolean closed;
    private boolean gone;
    private volatile int readyBytes = ENOUGH_BYTES;

    private volatile boolean canceled;

    BridgedCall(
            ServerCall<Received<Q>, A> bridge,
            MethodDescriptor<Q, A> method,
            HttpServerRequest http,
            ServerStreamTracer tracer) {
        this.bridge = bridge;
        this.method = method;
        this.http = http;
        this.tracer = tracer;
        connection = BridgedConnection.of(http);
        attributes = connection.attributes().toBuilder()
                .set(CallAttributes.STREAM, http.streamId())
                .build();
        context = CallDeadline.of(
                tracer.filterContext(Context.ROOT), http.getHeader(CallDeadline.HEADER.name()), connection.loop());
    }

    /** Starts the service, and returns the listener for the bridge. On the event loop. */
    Listener<Received<Q>> start(ServerCallHandler<Q, A> handler, Metadata headers) {
        Scope scope = connection.add(this);
        scope.onEnd(this::streamClosed);
        http.response().closeHandler(_ -> scope.end());
        context.addListener(_ -> expired(), connection.loop());
        context.run(() -> service = handler.startCall(this, headers));
        return new Events();
    }

    /** Reports the bytes that have arrived since the last time, and that the service has not received. */
    void countArrived() {
        long more = http.bytesRead() - counted;
        if (more > 0 && !closed) {
            counted += more;
            tracer.inboundWireSize(more);
        }
    }

    private void expired() {
        if (isOpen()) {
            canceled = true;
            end(Status.DEADLINE_EXCEEDED, new Metadata());
        }
    }

    private boolean isOpen() {
        return !closed && !gone && !http.response().ended();
    }

    private void end(Status status, Metadata trailers) {
        closed = true;
        bridge.close(status, trailers);
        if (!http.isEnded()) {
            // frees an incomplete message, of which the limits no longer know
            if (http.bytesRead() - delivered > ENOUGH_BYTES) {
                var _ = http.response().reset(0);
            }
            http.handler(_ -> {}).resume();
        }
    }

    private void streamClosed() {
        gone = true;
        canceled = canceled || !closed;
        tracer.streamClosed(canceled ? Status.CANCELLED : Status.OK);
        context.cancel(null);
        context.run(canceled ? service::onCancel : service::onComplete);
    }

    /** Tasks always wait in the queue of the event loop, so that those of different threads keep their order. */
    private void ifOpen(Runnable task) {
        connection.loop().execute(() -> {
            if (isOpen()) {
                task.run();
            }
        });
    }

    @Override
    public void request(int messages) {
        ifOpen(() -> bridge.request(messages));
    }

    @Override
    public void sendHeaders(Metadata headers) {
        ifOpen(() -> bridge.sendHeaders(headers));
    }

    @Override
    public void sendMessage(A message) {
        int bytes = ((MessageLite) message).getSerializedSize() + PREFIX_BYTES;
        unwritten.addAndGet((long) bytes + OBJECT_BYTES);
        ifOpen(() -> {
            bridge.sendMessage(message);
            if (!method.getType().serverSendsOneMessage()) {
                connection.whenSent(http.streamId(), () -> sent(bytes));
            }
        });
    }

    private void sent(int bytes) {
        unwritten.addAndGet(-((long) bytes + OBJECT_BYTES));
        if (isReady() && isOpen()) {
            context.run(service::onReady);
        }
    }

    @Override
    public void close(Status status, Metadata trailers) {
        ifOpen(() -> end(status, trailers));
    }

    @Override
    public boolean isReady() {
        return !canceled && unwritten.get() < readyBytes;
    }

    @Override
    public void setOnReadyThreshold(int bytes) {
        readyBytes = bytes;
    }

    @Override
    public boolean isCancelled() {
        return canceled;
    }

    @Override
    public Attributes getAttributes() {
        return attributes;
    }

    @Override
    public MethodDescriptor<Q, A> getMethodDescriptor() {
        return method;
    }

    private final class Events extends Listener<Received<Q>> {
        @Override
        public void onMessage(Received<Q> request) {
            if (isOpen()) {
                delivered += PREFIX_BYTES + request.bytes();
                counted = delivered;
                tracer.inboundMessageRead(0, request.bytes(), request.bytes());
                countArrived();
                context.run(() -> service.onMessage(request.message()));
            }
        }

        @Override
        public void onHalfClose() {
            if (isOpen()) {
                context.run(service::onHalfClose);
            }
        }
    }
}
