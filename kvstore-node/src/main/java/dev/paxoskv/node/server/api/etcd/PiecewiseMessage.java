package dev.paxoskv.node.server.api.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;

/** The steps of a large answer that is encoded while it is sent. They pass the interceptors in the place of its protobuf message. */
public sealed interface PiecewiseMessage {
    /** Returns the encoded size of a message of either kind. The start of one in pieces counts for all of them. */
    static int sizeOf(Object message) {
        if (message instanceof MessageLite whole) {
            return whole.getSerializedSize();
        }
        return message instanceof Start start ? start.size() : 0;
    }

    /** The size of the whole message, and its first bytes. */
    record Start(int size, byte[] head) implements PiecewiseMessage {}

    /** Further bytes, for a call that is ready. The transport copies them at once, because their array is used again. */
    record Piece(ByteString bytes) implements PiecewiseMessage {}
}
