package dev.paxoskv.node.platform.network;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MaxMessagesRecvByteBufAllocator;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;

/**
 * Netty's sockets and their threads. On Linux, they use epoll through a native library, which needs less CPU for each request
 * than Java's selector. Other systems use the selector, and so does Linux if the library cannot be loaded.
 */
public final class Sockets {
    private static final boolean EPOLL = EpollLibrary.isUsable();
    private static final int READS_IN_TURN = 1;

    private Sockets() {}

    /**
     * Creates threads for sockets.
     *
     * @param threads the number of threads
     * @param name the beginning of their names
     */
    public static EventLoopGroup eventLoops(int threads, String name) {
        DefaultThreadFactory factory = new DefaultThreadFactory(name, true);
        return EPOLL ? new EpollEventLoopGroup(threads, factory) : new NioEventLoopGroup(threads, factory);
    }

    /**
     * Lets an accepted connection read only a little before the other connections of its thread. By default it reads a MiB, which
     * can be hundreds of requests.
     */
    public static void readInTurns(Channel connection) {
        connection
                .config()
                .<MaxMessagesRecvByteBufAllocator>getRecvByteBufAllocator()
                .maxMessagesPerRead(READS_IN_TURN);
    }

    /**
     * Lets the kernel queue only this much beyond what is in flight, if it has the option. By default, a small message can wait behind
     * megabytes of a large one.
     */
    public static void limitUnsent(Channel connection, long bytes) {
        try {
            if (connection instanceof EpollSocketChannel socket) {
                socket.config().setTcpNotSentLowAt(bytes);
            }
        } catch (ChannelException unsupportedOrClosed) {
            // the connection works without it
        }
    }

    /** The type of an outgoing connection. */
    public static Class<? extends Channel> connection() {
        return EPOLL ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    /** Creates a port, which is not open yet. */
    public static ServerChannel newPort() {
        return EPOLL ? new EpollServerSocketChannel() : new NioServerSocketChannel();
    }

    /** Creates the port or the Unix socket of a listener, which is not open yet. */
    public static ServerChannel newPort(Listener listener) {
        if (!listener.isUnix()) {
            return newPort();
        }
        return EPOLL ? new EpollServerDomainSocketChannel() : new NioServerDomainSocketChannel();
    }

    static SocketAddress unixAddress(String path) {
        return EPOLL ? new DomainSocketAddress(path) : UnixDomainSocketAddress.of(path);
    }
}
