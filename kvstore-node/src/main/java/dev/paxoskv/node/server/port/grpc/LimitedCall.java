package dev.paxoskv.node.server.port.grpc;

import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.admission.CallKind;
import dev.paxoskv.node.server.admission.CallMemory;
import dev.paxoskv.node.server.admission.ClientConnection;
import dev.paxoskv.node.server.admission.CredentialCheck;
import dev.paxoskv.node.server.admission.Http2Intake;
import dev.paxoskv.node.server.admission.MemoryLimits;
import dev.paxoskv.node.server.admission.UnreadAnswers;
import dev.paxoskv.node.server.api.etcd.EtcdApi;
import dev.paxoskv.node.server.api.etcd.EtcdErrors;
import dev.paxoskv.node.server.api.etcd.ExecutedWrite;
import dev.paxoskv.node.server.api.etcd.PiecewiseMessage;
import dev.paxoskv.node.server.service.RequestContext;
import io.grpc.Context;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.netty.handler.codec.http2.Http2Error;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A call of a client within the {@link ClientLimits}. It counts the answers that the client has not read. The call can
 * be rejected at any time: the service then gets no more requests, and its answers are dropped.
 */
final class LimitedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
    /** Clients of etcd resume a watch after this status, but not after the other one. */
    private static final Status INTERRUPTED =
            Status.UNAVAILABLE.withDescription("too many answers wait for their clients; resume the stream");

    private static final Status UNKNOWN_OUTCOME = Status.UNAVAILABLE.withDescription("etcdserver: request timed out");

    private record Detour(Duration pause, Runnable task) {}

    private final ClientConnection connection;
    private final CallKind kind;
    private final CallMemory memory;
    private final boolean oneAnswer;
    private final boolean clientRepeats;
    private final List<Scope> unread = new ArrayList<>(0);

    /** Lasts until the transport has closed the stream, which takes long if the client does not read. */
    private final Scope scope;

    /** Owns what the service uses. It also ends when the call is rejected. */
    private final Scope work;

    private Listener<Q> service = new Listener<>() {};
    private CredentialCheck.@Nullable Pass pass;
    private volatile @Nullable RequestContext identified;
    private @Nullable Consumer<Status> beforeClose;
    private @Nullable Detour detour;
    private volatile boolean movable;
    private boolean interrupting;
    private boolean completed;
    private volatile boolean closed;
    private volatile boolean rejected;

    LimitedCall(
            ServerCall<Q, A> call,
            Metadata headers,
            ClientConnection connection,
            int stream,
            Scope scope,
            CallKind kind,
            MemoryLimits limits) {
        super(call);
        this.connection = connection;
        this.scope = scope;
        this.kind = kind;

        oneAnswer = call.getMethodDescriptor().getType().serverSendsOneMessage();
        clientRepeats = GoClient.repeats(call.getMethodDescriptor(), headers);
        movable = clientRepeats;
        work = scope.onEnd(this::tellEnd);
        memory = connection.beginCall(stream, work, limits);
        Http2Intake intake = connection.intake();
        if (intake != null && !oneAnswer) {
            // A status would wait behind the unread bytes. etcd's clients resume a watch after INTERNAL.
            memory.abortWith(() -> intake.reset(
                    stream, kind == CallKind.WATCH ? Http2Error.INTERNAL_ERROR : Http2Error.ENHANCE_YOUR_CALM));
        }
    }

    Scope scope() {
        return scope;
    }

    CallMemory memory() {
        return memory;
    }

    ClientConnection connection() {
        return connection;
    }

    boolean isWatch() {
        return kind == CallKind.WATCH;
    }

    /** Whether the call goes to another member if it is sent back. */
    boolean isMovable() {
        return movable;
    }

    void movable(boolean goesElsewhere) {
        movable = goesElsewhere;
        RequestContext request = identified;
        if (request != null) {
            request.movable(goesElsewhere);
        }
    }

    /** If the call is sent back, a pause passes, then a task runs, and then the client gets the status. */
    synchronized void whenSentBack(Duration pause, Runnable task) {
        detour = new Detour(pause, task);
    }

    /** Whether the call has met an obstacle, and its client may find another member. */
    synchronized boolean isOnDetour() {
        return detour != null;
    }

    /** Ties an identified request to this call, and returns the context for its service. */
    Context adopt(RequestContext request) {
        identified = request.in(memory);
        request.movable(movable);
        if (kind != CallKind.SHORT) {
            guard(request);
            if (PiecewiseCall.isOfGrpcServer(this)) {
                request.allowPieces();
            }
        } else if (PiecewiseCall.carries(this)) {
            request.within(work).allowPieces();
        }
        return Context.current().withValue(EtcdApi.REQUEST, request);
    }

    /** etcd's clients give up a watch after UNAUTHENTICATED. After UNAVAILABLE they resume it with their current credentials. */
    private void guard(RequestContext request) {
        request.within(work);
        pass = connection
                .credentials()
                .guard(work, request.tokenExpired(), reason -> interrupt(Status.UNAVAILABLE.withDescription(reason)));
    }

    private void interrupt(Status status) {
        try {
            if (identified != null && !closed) {
                interrupting = true;
                identified.sendLastMessages();
            }
        } finally {
            reject(status);
        }
    }

    /** Sets the one observer of the call's status. It must not block. */
    synchronized void beforeClose(Consumer<Status> observer) {
        beforeClose = observer;
    }

    /** Ends the call with an error, unless it is closed. Any thread. */
    synchronized void reject(Status status) {
        if (!closed) {
            rejected = true;
            connection.later(work::end);
            close(status, new Metadata());
        }
    }

    @Override
    public synchronized void sendHeaders(Metadata headers) {
        if (!closed) {
            super.sendHeaders(headers);
        }
    }

    @Override
    public void sendMessage(A message) {
        // a client that has won a lock must learn that
        if (closed || !(oneAnswer || interrupting || hasAccess())) {
            return;
        }
        int size = PiecewiseMessage.sizeOf(message);
        if (!UnreadAnswers.isLarge(size)) {
            send(message);
        } else if (count(size)) {
            send(message);
            if (!oneAnswer && isReady()) {
                release();
            }
        } else if (ExecutedWrite.isAnswered()) {
            interrupt(UNKNOWN_OUTCOME);
        } else {
            interrupt(oneAnswer ? EtcdErrors.TOO_MANY : INTERRUPTED);
        }
    }

    private boolean hasAccess() {
        return pass == null || pass.check();
    }

    private synchronized void send(A message) {
        if (!closed) {
            super.sendMessage(message);
        }
    }

    private boolean count(int size) {
        Scope answer = memory.countUnread(scope, size);
        if (answer == null) {
            return false;
        }

        synchronized (unread) {
            unread.add(answer);
        }
        return true;
    }

    private void release() {
        synchronized (unread) {
            unread.forEach(Scope::end);
            unread.clear();
        }
    }

    @Override
    public synchronized void close(Status status, Metadata trailers) {
        if (!closed) {
            closed = true;
            if (beforeClose != null) {
                beforeClose.accept(status);
            }
            if (clientRepeats && GoClient.isSentBack(status)) {
                sendBack(GoClient.sendBack(getMethodDescriptor()), trailers);
            } else {
                super.close(status, trailers);
            }
        }
    }

    private void sendBack(Status status, Metadata trailers) {
        Detour planned = detour == null ? new Detour(Duration.ZERO, () -> {}) : detour;
        Runnable send = () -> {
            planned.task().run();
            super.close(status, trailers);
        };
        if (planned.pause().isZero()) {
            send.run();
        } else {
            scope.schedule(connection.loop(), planned.pause(), send);
        }
    }

    /** Passes on the events of the client, as long as the call is not rejected. */
    Listener<Q> passOn(Listener<Q> started) {
        service = started;
        return new Events();
    }

    /** For the service, each call is canceled that it has not closed itself. */
    private void tellEnd() {
        if (completed && closed && !rejected) {
            service.onComplete();
        } else {
            service.onCancel();
        }
    }

    private boolean isServed() {
        return !rejected && !work.hasEnded();
    }

    private final class Events extends Listener<Q> {
        @Override
        public void onMessage(Q message) {
            if (isServed() && hasAccess()) {
                service.onMessage(message);
            }
        }

        @Override
        public void onHalfClose() {
            if (isServed() && hasAccess()) {
                service.onHalfClose();
            }
        }

        @Override
        public void onReady() {
            if (!oneAnswer) {
                release(); // the client has read nearly all
            }
            if (isServed()) {
                service.onReady();
            }
        }

        @Override
        public void onCancel() {
            scope.end();
        }

        @Override
        public void onComplete() {
            completed = true;
            scope.end();
        }
    }
}
