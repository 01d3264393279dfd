package dev.paxoskv.node.server.admission;

import io.netty.buffer.ByteBuf;

/** Follows how much of the current message of a stream is missing: of a gRPC message, or of the body of another request. */
final class MessageBounds {
    private static final int PREFIX_BYTES = 5;
    private static final long UNKNOWN_BYTES = 2 << 20;

    private final boolean isGrpc;
    private int prefix;
    private long length;
    private long arrived;

    /** @param contentLength negative if it is unknown */
    MessageBounds(boolean isGrpc, long contentLength) {
        this.isGrpc = isGrpc;
        length = isGrpc ? 0 : contentLength;
    }

    /** Returns whether a message ends in these bytes, which stay unread. */
    boolean advance(ByteBuf data) {
        if (!isGrpc) {
            arrived += data.readableBytes();
            return arrived == length;
        }
        boolean ends = false;
        int at = data.readerIndex();
        while (at < data.writerIndex()) {
            if (prefix < PREFIX_BYTES) { // a flag, and then the length
                length = prefix == 0 ? 0 : (length << Byte.SIZE) | data.getUnsignedByte(at);
                prefix++;
                at++;
            } else {
                int part = (int) Math.min(length - arrived, data.writerIndex() - at);
                arrived += part;
                at += part;
            }
            if (prefix == PREFIX_BYTES && arrived == length) {
                prefix = 0;
                arrived = 0;
                ends = true;
            }
        }
        return ends;
    }

    /** The size of the incomplete message, which can be a guess; 0 if there is none. */
    long expected() {
        if (length < 0) {
            return arrived > Http2Intake.SMALL ? UNKNOWN_BYTES : 0;
        }
        return (isGrpc ? prefix == PREFIX_BYTES : arrived < length) ? length : 0;
    }

    long missing() {
        return expected() - arrived;
    }
}
