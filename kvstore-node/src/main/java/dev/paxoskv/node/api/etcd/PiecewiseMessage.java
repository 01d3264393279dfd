package dev.paxoskv.node.api.etcd;

import com.google.protobuf.MessageLite;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A large answer that is encoded while it is sent. It passes the interceptors in the place of its protobuf message. */
public interface PiecewiseMessage {
    /** Returns the encoded size of a message of either kind. */
    static int sizeOf(Object message) {
        return message instanceof MessageLite whole ? whole.getSerializedSize() : ((PiecewiseMessage) message).size();
    }

    /** The size of all pieces. */
    int size();

    /** Encodes the next piece from the start of this array, or of a new one if it is too small. One call at a time. */
    CompletableFuture<ByteBuffer> next(byte[] reused);

    /** The transport completes this when it has all pieces, or with the failure of one. The service then closes the call. */
    CompletableFuture<@Nullable Void> taken();
}
