package dev.paxoskv.node.server.port.bridge;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2RemoteFlowController.FlowControlled;

/**
 * Tells when flow control has let the earlier bytes of a stream pass, and writes nothing itself. Vert.x only knows whether a stream
 * is writable, and none is while the unread bytes of the other streams exceed the window of the connection.
 *
 * @param passed runs in the middle of a write
 */
record WriteBarrier(Runnable passed) implements FlowControlled {
    @Override
    public int size() {
        return 0;
    }

    @Override
    public void write(ChannelHandlerContext context, int allowedBytes) {}

    @Override
    public void writeComplete() {
        passed.run();
    }

    /** The stream is gone, and its call learns that anyway. */
    @Override
    public void error(ChannelHandlerContext context, Throwable cause) {}

    @Override
    public boolean merge(ChannelHandlerContext context, FlowControlled next) {
        return false;
    }
}
