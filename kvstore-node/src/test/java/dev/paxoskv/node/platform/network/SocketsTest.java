package dev.paxoskv.node.platform.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.MaxMessagesRecvByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class SocketsTest {
    @Test
    void aConnectionThatReadsInTurnsYieldsAfterOneBuffer() {
        EmbeddedChannel connection = new EmbeddedChannel();
        MaxMessagesRecvByteBufAllocator reads = connection.config().getRecvByteBufAllocator();
        reads.maxMessagesPerRead(16);

        Sockets.readInTurns(connection);

        assertThat(reads.maxMessagesPerRead()).isOne();
    }
}
