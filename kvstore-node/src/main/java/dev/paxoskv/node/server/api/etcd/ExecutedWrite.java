package dev.paxoskv.node.server.api.etcd;

import com.google.protobuf.MessageLite;
import dev.paxoskv.node.server.admission.UnreadAnswers;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;

/**
 * Tells the layers below a service that a large message answers a request with an effect, so that their limits do not report it
 * as not done. gRPC has no other way from a method to an interceptor.
 */
public final class ExecutedWrite {

    private static final Context.Key<Boolean> KEY = Context.key("executed-write");

    private ExecutedWrite() {}

    /** Sends the answer of such a request. */
    public static <T> void answer(StreamObserver<T> client, T message) {
        if (UnreadAnswers.isLarge(((MessageLite) message).getSerializedSize())) {
            Context.current().withValue(KEY, true).run(() -> client.onNext(message));
        } else {
            client.onNext(message);
        }
    }

    /** Whether this thread is sending such a message. */
    public static boolean isAnswered() {
        return KEY.get() != null;
    }
}
