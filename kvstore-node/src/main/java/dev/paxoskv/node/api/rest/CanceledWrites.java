package dev.paxoskv.node.api.rest;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;

/**
 * Keeps an HTTP/2 connection open when its client cancels a response that is not completely written. The failure of such a
 * write passes through the pipeline, and Vert.x closes the connection for any exception that reaches it there.
 */
final class CanceledWrites extends ChannelInboundHandlerAdapter {
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        if (!(failure instanceof Http2Exception.StreamException ofStream
                && ofStream.error() == Http2Error.STREAM_CLOSED)) {
            context.fireExceptionCaught(failure);
        }
    }
}
