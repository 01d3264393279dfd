package dev.paxoskv.node.platform.network;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.channel.local.LocalAddress;
import io.netty.channel.local.LocalChannel;
import io.netty.channel.local.LocalServerChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.AttributeKey;
import java.net.SocketAddress;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for the HTTP port of a node that has none. It binds no socket, and gets its connections from the client ports of
 * this process. It is a kind of TCP port only because Vert.x expects one.
 */
public final class LocalPort extends NioServerSocketChannel {
    /** The system property that is {@code true} if the HTTP server uses this port. */
    public static final String PROPERTY = "http-port.local";

    static final AttributeKey<Origin> ORIGIN = AttributeKey.valueOf(LocalPort.class, "origin");

    private static final String NAME = "paxoskv-http";

    /**
     * The client for which a connection is made.
     *
     * @param session of the client's own connection; null for plain text
     * @param accepted prepares the channel of the server
     */
    public record Origin(
            @Nullable SocketAddress address, @Nullable SSLSession session, Consumer<Channel> accepted) {}

    /**
     * The event that follows each batch of bytes from the server. Netty's local channels have no flow control, so the server
     * holds back the next batch, as it would for a full socket, until the receiver runs {@code resume}.
     */
    public record Paused(Runnable resume) {}

    private final Acceptor acceptor = new Acceptor();
    private volatile @Nullable SocketAddress address;

    LocalPort() {}

    public static boolean isUsed() {
        return Boolean.getBoolean(PROPERTY);
    }

    /** Connects to the HTTP server. Fails while that is not running. Call it on the event loop. */
    public static ChannelFuture connect(EventLoop loop, Origin origin, ChannelHandler... handlers) {
        LocalChannel connection = new LocalChannel();
        connection.attr(ORIGIN).set(origin);
        connection.pipeline().addLast(handlers);
        var _ = loop.register(connection);
        return connection.connect(new LocalAddress(NAME));
    }

    @Override
    protected void doBind(SocketAddress named) {
        address = named;
        acceptor.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object connection) {
                LocalPort.this.pipeline().fireChannelRead(connection);
            }
        });
        // both complete at once, because this is their event loop
        var _ = eventLoop().register(acceptor).syncUninterruptibly();
        var _ = acceptor.bind(new LocalAddress(NAME)).syncUninterruptibly();
    }

    @Override
    protected @Nullable SocketAddress localAddress0() {
        return address;
    }

    @Override
    protected void doClose() throws Exception {
        if (acceptor.isRegistered()) {
            var _ = acceptor.close();
        }
        super.doClose();
    }

    private static final class Acceptor extends LocalServerChannel {
        @Override
        protected LocalChannel newLocalChannel(LocalChannel client) {
            LocalChannel accepted = super.newLocalChannel(client);
            client.attr(ORIGIN).get().accepted().accept(accepted);
            HttpChannels.setOrigin(accepted, client.attr(ORIGIN).get());
            accepted.pipeline().addFirst(new Pacer(client));
            return accepted;
        }
    }

    private static final class Pacer extends ChannelOutboundHandlerAdapter {
        private final Channel client;
        private boolean paused;
        private boolean hasMore;

        Pacer(Channel client) {
            this.client = client;
        }

        @Override
        public void flush(ChannelHandlerContext context) {
            hasMore = paused;
            if (!paused) {
                paused = true;
                context.flush();
                client.pipeline()
                        .fireUserEventTriggered(
                                new Paused(() -> context.executor().execute(() -> resume(context))));
            }
        }

        private void resume(ChannelHandlerContext context) {
            paused = false;
            if (hasMore) {
                flush(context);
            }
        }
    }
}
