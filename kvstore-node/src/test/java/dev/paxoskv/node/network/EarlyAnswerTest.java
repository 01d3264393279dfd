package dev.paxoskv.node.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class EarlyAnswerTest {
    @ParameterizedTest
    @CsvSource({"1, true, 9", "2, false, 2"})
    void answersOrLeavesAllBytesToTheHandlers(int sent, boolean closes, byte received) throws Exception {
        InetAddress host = InetAddress.getLoopbackAddress();
        NioEventLoopGroup loop = new NioEventLoopGroup(1);
        try (var port = ServerSocketChannel.open().bind(new InetSocketAddress(host, 0));
                Socket client = new Socket(host, port.socket().getLocalPort())) {
            NioSocketChannel accepted = new NioSocketChannel(port.accept());
            EarlyAnswer.Rule rule = (bytes, _, _) -> bytes[0] == 2 ? null : new byte[] {9};
            assertThat(new EarlyAnswer().closes(accepted, rule))
                    .as("before the first byte")
                    .isFalse();
            client.setSoTimeout(60_000);
            client.getOutputStream().write(sent);
            client.shutdownOutput();
            try (Selector arrival = Selector.open()) {
                accepted.unsafe().ch().register(arrival, SelectionKey.OP_READ);
                arrival.select();
            }

            assertThat(new EarlyAnswer().closes(accepted, rule)).isEqualTo(closes);

            if (!closes) {
                var _ = loop.register(accepted.pipeline().addLast(new Echo()).channel());
            }
            assertThat(client.getInputStream().readAllBytes()).containsExactly(received);
        } finally {
            var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }

    private static final class Echo extends SimpleChannelInboundHandler<ByteBuf> {
        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
            var _ = context.writeAndFlush(bytes.retain());
        }
    }
}
