package dev.paxoskv.node.server.port.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2LifecycleManager;
import io.netty.handler.codec.http2.Http2Stream;

/**
 * Ignores the failure of an HTTP/2 write whose client has canceled the response, or is gone. Such a failure takes two ways:
 *
 * <ul>
 *   <li>It passes through the pipeline, and Vert.x closes the connection for any exception that reaches it there.
 *   <li>Netty resets the stream and flushes while it still removes the stream, which can fail the connection. If that is
 *       closed, Vert.x reports each failed reset to all streams, which blocks the event loop for a quadratic time.
 * </ul>
 */
final class CanceledWrites extends ChannelInboundHandlerAdapter {
    private CanceledWrites() {}

    /** Does nothing if the connection does not speak HTTP/2, or ignores them already. */
    static void ignore(Channel connection) {
        Http2ConnectionHandler http2 = connection.pipeline().get(Http2ConnectionHandler.class);
        if (http2 != null && connection.pipeline().get(CanceledWrites.class) == null) {
            connection.pipeline().addFirst(new CanceledWrites());
            http2.encoder().lifecycleManager(new Lifecycle(http2));
        }
    }

    /** If the stream was gone before the write began, only the message of Netty's exception tells. */
    private static boolean isCanceled(Throwable failure) {
        return failure instanceof Http2Exception.StreamException ofStream
                ? ofStream.error() == Http2Error.STREAM_CLOSED
                : String.valueOf(failure.getMessage()).startsWith("Stream no longer exists");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        if (!isCanceled(failure)) {
            context.fireExceptionCaught(failure);
        }
    }

    private record Lifecycle(Http2LifecycleManager netty) implements Http2LifecycleManager {
        @Override
        public void onError(ChannelHandlerContext context, boolean outbound, Throwable failure) {
            if (!isCanceled(failure) && context.channel().isActive()) {
                netty.onError(context, outbound, failure);
            }
        }

        @Override
        public void closeStreamLocal(Http2Stream stream, ChannelFuture future) {
            netty.closeStreamLocal(stream, future);
        }

        @Override
        public void closeStreamRemote(Http2Stream stream, ChannelFuture future) {
            netty.closeStreamRemote(stream, future);
        }

        @Override
        public void closeStream(Http2Stream stream, ChannelFuture future) {
            netty.closeStream(stream, future);
        }

        @Override
        public ChannelFuture resetStream(ChannelHandlerContext context, int stream, long code, ChannelPromise promise) {
            return netty.resetStream(context, stream, code, promise);
        }

        @Override
        public ChannelFuture goAway(
                ChannelHandlerContext context, int lastStream, long code, ByteBuf reason, ChannelPromise promise) {
            return netty.goAway(context, lastStream, code, reason, promise);
        }
    }
}
