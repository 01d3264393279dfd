package dev.paxoskv.node.platform.network;

import dev.paxoskv.node.platform.host.HostFeature;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelException;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import java.io.IOException;
import java.net.Socket;
import jdk.net.ExtendedSocketOptions;

/**
 * Lets the kernel probe the silent connections of clients, at the same times as etcd. Firewalls, NAT gateways and load balancers
 * forget a connection that is silent for some minutes, and most clients would then wait forever for the events of a watch. By
 * default, Linux sends the first probe after two hours.
 */
public final class TcpKeepalive {
    private static final int IDLE_SECONDS = 30;

    /** The pause after a probe that gets no answer. By default, Linux closes the connection after 9 such probes. */
    private static final int RETRY_SECONDS = 15;

    private TcpKeepalive() {}

    /** Records whether the system refuses the times. */
    static void tryTimes() {
        try (Socket trial = new Socket()) {
            trial.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, IDLE_SECONDS);
            trial.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, RETRY_SECONDS);
        } catch (IOException | UnsupportedOperationException refused) {
            HostFeature.TCP_KEEPALIVE.reportMissing(refused);
        }
    }

    /** Enables the probes on an accepted connection. A Unix socket needs none. */
    public static void enable(Channel connection) {
        try {
            if (connection instanceof EpollSocketChannel) {
                set(connection.config(), EpollChannelOption.TCP_KEEPIDLE, EpollChannelOption.TCP_KEEPINTVL);
            } else if (connection instanceof SocketChannel) {
                set(
                        connection.config(),
                        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE),
                        NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL));
            }
        } catch (ChannelException unsupportedOrClosed) {
            // the connection works without it
        }
    }

    private static void set(ChannelConfig socket, ChannelOption<Integer> idle, ChannelOption<Integer> retry) {
        socket.setOption(ChannelOption.SO_KEEPALIVE, true);
        socket.setOption(idle, IDLE_SECONDS);
        socket.setOption(retry, RETRY_SECONDS);
    }
}
