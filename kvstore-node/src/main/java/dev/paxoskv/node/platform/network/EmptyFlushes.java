package dev.paxoskv.node.platform.network;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;

/** HTTP/2 flushes after each read, and TLS then allocates a buffer and runs its engine even if there is nothing to send. */
public final class EmptyFlushes extends ChannelOutboundHandlerAdapter {
    /** True at first, because a write may be older than this handler. */
    private boolean written = true;

    private EmptyFlushes() {}

    /** Drops the flushes that follow no write, if the connection has TLS. Call it on the event loop, after the handshake. */
    public static void skip(Channel channel) {
        ChannelHandlerContext tls = channel.pipeline().context(SslHandler.class);
        if (tls != null && channel.pipeline().get(EmptyFlushes.class) == null) {
            channel.pipeline().addAfter(tls.name(), null, new EmptyFlushes());
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        written = true;
        var _ = context.write(message, promise);
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        if (written) {
            written = false;
            context.flush();
        }
    }
}
