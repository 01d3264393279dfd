package dev.paxoskv.node.platform.network;

import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Settings;

/**
 * Lets large messages cross a connection in few steps. By default, HTTP/2 cuts them into frames of 16 KiB, Netty reads and
 * writes 64 KiB at a time, and each frame that spans two reads causes a copy.
 */
public final class LargeFrames {
    private static final int FRAME_BYTES = 256 << 10;

    /** For the sender: HTTP/2 passes no more than the high mark to one system call. */
    public static final WriteBufferWaterMark WRITES = new WriteBufferWaterMark(FRAME_BYTES, 2 * FRAME_BYTES);

    private static final int LEAST_READ_BYTES = 2 << 10;

    private LargeFrames() {}

    /** For the receiver: buffers that grow while reads fill them. */
    public static RecvByteBufAllocator reads() {
        return new AdaptiveRecvByteBufAllocator(LEAST_READ_BYTES, LEAST_READ_BYTES, 2 * FRAME_BYTES);
    }

    /** Tells the other end that it may send large frames. gRPC has no option for this. Call it on the event loop. */
    public static void allow(Channel channel) {
        ChannelHandlerContext context = channel.pipeline().context(Http2ConnectionHandler.class);
        if (context != null && context.handler() instanceof Http2ConnectionHandler handler) {
            Http2Settings larger = new Http2Settings().maxFrameSize(FRAME_BYTES);
            var _ = handler.encoder().writeSettings(context, larger, context.newPromise());
            context.flush();
        }
    }
}
