package dev.paxoskv.node.api.etcd.limits;

import com.google.protobuf.MessageLite;
import dev.paxoskv.node.api.etcd.http.ClientConnection;
import dev.paxoskv.node.api.limits.UnreadAnswers;
import dev.paxoskv.node.api.limits.UnreadAnswers.Answer;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.List;

/**
 * A call of a client within the {@link ClientLimits}. It counts the answers that the client has not read. The call can
 * be rejected at any time: the service then gets no more requests, and its answers are dropped.
 */
final class LimitedCall<Q, A> extends SimpleForwardingServerCall<Q, A> {
    private static final Status TOO_MANY = Status.RESOURCE_EXHAUSTED.withDescription("etcdserver: too many requests");

    /** Clients of etcd resume a watch after this status, but not after the other one. */
    private static final Status INTERRUPTED =
            Status.UNAVAILABLE.withDescription("too many answers wait for their clients; resume the stream");

    private final ClientConnection connection;
    private final UnreadAnswers answers;
    private final boolean oneAnswer;
    private final List<Answer> unread = new ArrayList<>(0);
    private volatile boolean rejected;

    LimitedCall(ServerCall<Q, A> call, ClientConnection connection, UnreadAnswers answers) {
        super(call);
        this.connection = connection;
        this.answers = answers;
        oneAnswer = call.getMethodDescriptor().getType().serverSendsOneMessage();
    }

    /** The event loop of the connection. */
    EventLoop loop() {
        return connection.channel().eventLoop();
    }

    /** Ends the call with an error. On the event loop. */
    void reject(Status status) {
        if (!rejected) {
            rejected = true;
            super.close(status, new Metadata());
        }
    }

    @Override
    public void sendMessage(A message) {
        int size = ((MessageLite) message).getSerializedSize();
        if (rejected) {
            return;
        }
        if (!UnreadAnswers.isLarge(size)) {
            super.sendMessage(message);
        } else if (count(size)) {
            super.sendMessage(message);
            if (!oneAnswer && isReady()) {
                release();
            }
        } else {
            reject(oneAnswer ? TOO_MANY : INTERRUPTED);
        }
    }

    private boolean count(int size) {
        Answer answer = answers.add(size, connection::close);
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
            unread.forEach(Answer::release);
            unread.clear();
        }
    }

    @Override
    public void close(Status status, Metadata trailers) {
        if (!rejected) {
            super.close(status, trailers);
        }
    }

    /** Passes on the events of the client, as long as the call is not rejected. */
    Listener<Q> passOn(Listener<Q> service, Runnable onEnd) {
        return new Events(service, onEnd);
    }

    private final class Events extends SimpleForwardingServerCallListener<Q> {
        private final Runnable onEnd;

        Events(Listener<Q> service, Runnable onEnd) {
            super(service);
            this.onEnd = onEnd;
        }

        @Override
        public void onMessage(Q message) {
            if (!rejected) {
                super.onMessage(message);
            }
        }

        @Override
        public void onHalfClose() {
            if (!rejected) {
                super.onHalfClose();
            }
        }

        @Override
        public void onReady() {
            if (!oneAnswer) {
                release(); // the client has read nearly all
            }
            super.onReady();
        }

        @Override
        public void onCancel() {
            end();
            super.onCancel();
        }

        @Override
        public void onComplete() {
            end();
            if (rejected) {
                super.onCancel(); // the service did not end the call itself
            } else {
                super.onComplete();
            }
        }

        private void end() {
            release();
            onEnd.run();
        }
    }
}
