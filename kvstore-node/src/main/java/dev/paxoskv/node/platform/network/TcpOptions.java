package dev.paxoskv.node.platform.network;

import dev.paxoskv.node.platform.host.HostFeature;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelException;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import java.io.Closeable;
import java.io.IOException;
import java.util.function.Predicate;

/** Finds out which of the optional socket options the kernel accepts. */
public final class TcpOptions {
    private TcpOptions() {}

    /** Tries the options of client connections, so that a missing one is known before the first client connects. */
    public static void tryForClients() {
        TcpKeepalive.tryTimes();
        var _ = work(
                HostFeature.TCP_UNSENT_LIMIT, socket -> socket.setOption(EpollChannelOption.TCP_NOTSENT_LOWAT, 1L));
    }

    /** Runs a trial on a new socket, and records a refusal. Without epoll, there is no such socket, and nothing works. */
    static boolean work(HostFeature feature, Predicate<ChannelConfig> trial) {
        if (!EpollLibrary.isUsable()) {
            return false;
        }
        EpollSocketChannel socket = new EpollSocketChannel();
        try (Closeable _ = socket.fd()::close) {
            return trial.test(socket.config());
        } catch (ChannelException | IOException refused) {
            feature.reportMissing(refused);
            return false;
        }
    }
}
