package dev.paxoskv.node.network;

import static dev.paxoskv.node.network.FastRetransmission.LINEAR_TIMEOUTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.IntegerUnixChannelOption;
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
}
