package dev.paxoskv.node.platform.network;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.DatagramChannel;
import io.netty.channel.socket.InternetProtocolFamily;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ArcContainer;
import io.quarkus.runtime.StartupEvent;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.impl.VertxInternal;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.core.spi.transport.Transport;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import java.net.InetSocketAddress;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Netty's channels below the HTTP server, which the API of Vert.x hides.
 *
 * <p>Vert.x gets its sockets from a transport, and loads this one as a service if it is told to prefer native transports. The
 * sockets are Java's, as by default, but the port announces its channels as CDI events, on the thread that accepts connections:
 *
 * <ul>
 *   <li>itself as a {@link ServerChannel}, before it accepts a connection;
 *   <li>each connection as a {@link SocketChannel}, before Vert.x sees it and before its first byte is read. An observer may close it.
 * </ul>
 */
public final class HttpChannels implements Transport {
    private final Consumer<Channel> observer;

    /** The transport that Vert.x loads. */
    public HttpChannels() {
        this(new Events());
    }

    /** A transport that announces the channels to this observer instead of the beans. */
    public HttpChannels(Consumer<Channel> observer) {
        this.observer = observer;
    }

    /** The channel of a connection. */
    public static Channel of(HttpConnection connection) {
        return ((ConnectionBase) connection).channel();
    }

    /** The TLS session of the client, also if its request came through a {@link LocalPort}; null for plain text. */
    public static @Nullable SSLSession sessionOf(HttpServerRequest request) {
        Channel channel = of(request.connection());
        return channel.hasAttr(LocalPort.ORIGIN)
                ? channel.attr(LocalPort.ORIGIN).get().session()
                : request.sslSession();
    }

    /** Lets the requests of a local connection have the address and the session of their client. */
    static void setOrigin(Channel accepted, LocalPort.Origin origin) {
        accepted.attr(LocalPort.ORIGIN).set(origin);
        accepted.attr(ConnectionBase.REMOTE_ADDRESS_OVERRIDE)
                .set(
                        origin.address() instanceof InetSocketAddress client
                                ? SocketAddress.inetSocketAddress(client)
                                : SocketAddress.inetSocketAddress(0, "localhost"));
    }

    /** Otherwise the port would silently lack its limits. Compares names, because dev mode loads this class again. */
    static void requireUse(@Observes StartupEvent start, Vertx vertx) {
        if (!((VertxInternal) vertx).transport().getClass().getName().equals(HttpChannels.class.getName())) {
            throw new IllegalStateException("the HTTP port needs quarkus.vertx.prefer-native-transport=true");
        }
    }

    /** In dev mode, the port outlives the beans, and there are none during a reload. */
    private static final class Events implements Consumer<Channel> {
        private @Nullable ArcContainer known;

        /** A new one would search for the observers again. */
        private @Nullable Event<Object> event;

        @Override
        public synchronized void accept(Channel channel) {
            ArcContainer beans = Arc.container();
            if (beans == null) {
                return;
            }
            if (event == null || !beans.equals(known)) {
                known = beans;
                event = beans.beanManager().getEvent();
            }
            event.fire(channel);
        }
    }

    @Override
    public ChannelFactory<ServerChannel> serverChannelFactory(boolean domainSocket) {
        if (LocalPort.isUsed()) {
            return LocalPort::new;
        }
        return () -> {
            ServerChannel port = new NioServerSocketChannel();
            port.pipeline().addFirst(new Announcer());
            return port;
        };
    }

    @Override
    public void configure(NetServerOptions options, boolean domainSocket, ServerBootstrap server) {
        if (!LocalPort.isUsed()) { // Netty would warn of the options of TCP for each local connection
            Transport.super.configure(options, domainSocket, server);
            server.childOption(ChannelOption.SO_KEEPALIVE, null); // or Vert.x would switch TcpKeepalive off again
        }
    }

    @Override
    public EventLoopGroup eventLoopGroup(int type, int threads, ThreadFactory factory, int ioRatio) {
        NioEventLoopGroup loops = new NioEventLoopGroup(threads, factory);
        loops.setIoRatio(ioRatio);
        return loops;
    }

    @Override
    public ChannelFactory<Channel> channelFactory(boolean domainSocket) {
        return NioSocketChannel::new;
    }

    @Override
    public DatagramChannel datagramChannel() {
        return new NioDatagramChannel();
    }

    @Override
    public DatagramChannel datagramChannel(InternetProtocolFamily family) {
        return new NioDatagramChannel(family);
    }

    private final class Announcer extends ChannelInboundHandlerAdapter {
        @Override
        public void channelActive(ChannelHandlerContext port) {
            observer.accept(port.channel());
            port.fireChannelActive();
        }

        @Override
        public void channelRead(ChannelHandlerContext port, Object connection) {
            observer.accept((Channel) connection);
            if (((Channel) connection).isOpen()) {
                TcpKeepalive.enable((Channel) connection);
                port.fireChannelRead(connection);
            }
        }
    }
}
