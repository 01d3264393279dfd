package dev.paxoskv.node.server.port.gateway;

import com.google.protobuf.Message;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.admission.CallAttributes;
import dev.paxoskv.node.server.admission.CallMemory;
import dev.paxoskv.node.server.api.etcd.EtcdErrors;
import dev.paxoskv.node.server.replica.request.Limit;
import dev.paxoskv.node.server.replica.request.RequestException;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A call of a service with JSON messages. The messages of the client are in a body, or arrive over a WebSocket. A
 * streaming method sends one line per message, until the client closes the connection.
 *
 * <p>The service is called on the event loop of the connection, as by gRPC. Its responses may come from any thread.
 */
final class GatewayCall extends ServerCall<Object, Object> {
    private static final Logger LOG = Logger.getLogger(GatewayCall.class);

    private final ServerMethodDefinition<Object, Object> method;
    private final HttpLimits limits;
    private final CallHeaders headers;
    private final GatewayAnswer answer;
    private final ResponseWriter responses;

    private final AtomicBoolean closed = new AtomicBoolean();
    private final Queue<Message> requests = new ArrayDeque<>(1);
    private @Nullable CallMemory memory;

    /** Counts the {@link #requests} of a client that streams. */
    private @Nullable Scope undelivered;

    private @Nullable Bodies later;
    private long demand;
    private boolean delivering;
    private ServerCall.@Nullable Listener<Object> service;
    private Context.@Nullable CancellableContext deadline;
    private volatile boolean canceled;

    GatewayCall(
            ServerMethodDefinition<Object, Object> method,
            HttpLimits limits,
            CallHeaders headers,
            GatewayAnswer answer) {
        this.method = method;
        this.limits = limits;
        this.headers = headers;
        this.answer = answer;
        boolean streams = !method.getMethodDescriptor().getType().serverSendsOneMessage();
        responses = new ResponseWriter(answer, streams, () -> tell(this::ready));
    }

    /** The bodies that follow the first one. */
    interface Bodies {
        /** Returns the next one; null if none has arrived. */
        byte @Nullable [] next();
    }

    /** Starts the call. {@code more} is null if the body has all messages. */
    void start(byte[] body, @Nullable Bodies more) {
        later = method.getMethodDescriptor().getType().clientSendsOneMessage() ? null : more;
        answer.onChange(responses::resume, this::cancel);
        try {
            JsonRequests.Parsed first = parse(body);
            String timeout = headers.metadata().get(CallDeadline.HEADER);
            Context context = timeout == null ? Context.ROOT : expiringAfter(timeout);
            context.run(() -> service = method.getServerCallHandler().startCall(this, headers.metadata()));
            memory = CallAttributes.connectionOf(this).findCall(CallAttributes.streamOf(this));
            keep(first);
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    private JsonRequests.Parsed parse(byte[] body) {
        try {
            return limits.memory()
                    .parseJson(body, json -> JsonRequests.parse(getMethodDescriptor(), json, limits.elements()));
        } catch (RequestException _) {
            throw lackOfMemory().asRuntimeException();
        }
    }

    private Status lackOfMemory() {
        CallAttributes.connectionOf(this).rejected(Limit.REQUEST_BYTES);
        return EtcdErrors.TOO_MANY;
    }

    /** Keeps messages until the service asks for them, or rejects the call if they do not fit into the memory. */
    private void keep(JsonRequests.Parsed parsed) {
        if (closed.get()) {
            return;
        }
        if (memory == null || fits(memory, parsed.bytes())) {
            requests.addAll(parsed.messages());
        } else {
            end(lackOfMemory(), Listener::onCancel);
        }
    }

    private boolean fits(CallMemory ofCall, long bytes) {
        if (getMethodDescriptor().getType().clientSendsOneMessage()) {
            return ofCall.countDecoded(bytes);
        }
        undelivered = ofCall.keepDecoded(bytes);
        return undelivered != null;
    }

    private Context expiringAfter(String timeout) {
        Context.CancellableContext context = CallDeadline.of(
                Context.ROOT, timeout, CallAttributes.connectionOf(this).loop());
        deadline = context;
        Status expired = Status.DEADLINE_EXCEEDED.withDescription("context deadline exceeded");
        context.addListener(_ -> end(expired, Listener::onCancel), answer::execute);
        return context;
    }

    /** On the event loop, exactly once. */
    private void tellEnd(Consumer<Listener<Object>> event) {
        if (deadline != null) {
            deadline.cancel(null);
        }
        tell(event);
    }

    @Override
    public void request(int count) {
        answer.execute(() -> {
            demand += count;
            tell(this::deliver);
        });
    }

    /** Another body has arrived. On the event loop. */
    void moreArrived() {
        if (demand > 0) {
            tell(this::deliver);
        }
    }

    /** A service may reject a call before it has received the messages. */
    private void deliver(Listener<Object> listener) {
        if (!delivering) {
            delivering = true;
            ready(listener);
        }
        while (demand > 0 && !closed.get() && hasRequest()) {
            demand--;
            listener.onMessage(requests.remove());
            if (undelivered != null && requests.isEmpty()) {
                undelivered.end();
            }
            if (later == null && requests.isEmpty()) {
                listener.onHalfClose();
            }
        }
    }

    private boolean hasRequest() {
        byte[] body = (!requests.isEmpty() || later == null) ? null : later.next();
        if (body != null) {
            try {
                keep(parse(body));
            } catch (StatusRuntimeException invalid) {
                end(invalid.getStatus(), Listener::onCancel); // the service did not end the call itself
            }
        }
        return !requests.isEmpty();
    }

    private void ready(Listener<Object> listener) {
        if (!closed.get()) {
            listener.onReady();
        }
    }

    private void cancel() {
        canceled = true;
        responses.discard();
        if (closed.compareAndSet(false, true)) {
            tellEnd(Listener::onCancel);
        }
    }

    private void tell(Consumer<Listener<Object>> event) {
        Listener<Object> listener = service;
        if (listener != null) {
            try {
                event.accept(listener);
            } catch (RuntimeException e) {
                fail(e);
            }
        }
    }

    private void fail(RuntimeException failure) {
        if (failure instanceof StatusRuntimeException known) {
            close(known.getStatus(), new Metadata());
        } else {
            LOG.error("Internal error in a request to the JSON gateway", failure);
            close(Status.INTERNAL.withDescription("internal error; see the log of the node"), new Metadata());
        }
    }

    @Override
    public void sendHeaders(Metadata metadata) {
        // HTTP headers are sent instead
    }

    @Override
    public void sendMessage(Object message) {
        if (!closed.get()) {
            responses.send((Message) message);
        }
    }

    @Override
    public void close(Status status, Metadata trailers) {
        end(status, Listener::onComplete);
    }

    private void end(Status status, Consumer<Listener<Object>> event) {
        if (closed.compareAndSet(false, true)) {
            answer.execute(() -> responses.close(status, () -> tellEnd(event)));
        }
    }

    @Override
    public boolean isReady() {
        return responses.isReady();
    }

    @Override
    public boolean isCancelled() {
        return canceled;
    }

    @Override
    public Attributes getAttributes() {
        return headers.attributes();
    }

    @Override
    public MethodDescriptor<Object, Object> getMethodDescriptor() {
        return method.getMethodDescriptor();
    }
}
