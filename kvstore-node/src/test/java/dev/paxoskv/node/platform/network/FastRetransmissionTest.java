package dev.paxoskv.node.platform.network;

import static dev.paxoskv.node.platform.network.FastRetransmission.LINEAR_TIMEOUTS;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.IntegerUnixChannelOption;
import io.netty.channel.unix.RawUnixChannelOption;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FastRetransmissionTest {

    @Test
    void omitsAnOptionThatTheKernelDoesNotKnow() {
        assumeTrue(Epoll.isAvailable(), "the options need epoll");
        ChannelOption<Integer> unknown = new IntegerUnixChannelOption("TCP_UNKNOWN", 6, 9999);

        assertThat(FastRetransmission.supported(Map.of(unknown, 1, LINEAR_TIMEOUTS, 1)))
                .containsOnlyKeys(LINEAR_TIMEOUTS);
    }

    @Test
    void selectsRenoIfTheDefaultIsBbr() throws IOException {
        assertThat(congestionControlAfter(FastRetransmission.wanted("bbr"))).isEqualTo("reno");
    }

    @Test
    void keepsAnotherDefault() throws IOException {
        assertThat(congestionControlAfter(FastRetransmission.wanted("cubic")))
                .isEqualTo(congestionControlAfter(Map.of()));
    }

    @Test
    void acceptedConnectionsKeepTheDefault() throws IOException {
        assertThat(congestionControlAfter(FastRetransmission.forAccepted()))
                .isEqualTo(congestionControlAfter(Map.of()));
    }

    /** Sets these options on a new socket, and asks the kernel for its congestion control. */
    private static String congestionControlAfter(Map<ChannelOption<Integer>, Integer> options) throws IOException {
        assumeTrue(Epoll.isAvailable(), "the options need epoll");
        EpollSocketChannel socket = new EpollSocketChannel();
        try (Closeable _ = socket.fd()::close) {
            FastRetransmission.supported(options).forEach(socket.config()::setOption);
            ByteBuffer name = socket.config().getOption(new RawUnixChannelOption("TCP_CONGESTION_NAME", 6, 13, 16));
            return US_ASCII.decode(name).toString().trim();
        }
    }
}
