package dev.paxoskv.node.server.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GrpcDoorTest {
    @ParameterizedTest
    @CsvSource({"PRI * HTTP/2.0, false", "PUT / HTTP/1.1, true"})
    void plainText(String line, boolean passes) {
        check(Unpooled.copiedBuffer(line, StandardCharsets.US_ASCII), passes);
    }

    @ParameterizedTest
    @CsvSource({"h2, false", "grpc-exp h2, false", "h2 http/1.1, true", "http/1.1, true"})
    void tls(String offered, boolean passes) throws Exception {
        SSLEngine client = SSLContext.getDefault().createSSLEngine();
        client.setUseClientMode(true);
        SSLParameters parameters = client.getSSLParameters();
        parameters.setApplicationProtocols(offered.split(" ", -1));
        client.setSSLParameters(parameters);
        ByteBuffer hello = ByteBuffer.allocate(1 << 16);
        client.wrap(ByteBuffer.allocate(0), hello);
        check(Unpooled.wrappedBuffer(hello.flip()), passes);
    }

    private static void check(ByteBuf first, boolean passes) {
        assertThat(received(first, false)).isEqualTo(first);
        assertThat(received(first, true)).isEqualTo(passes ? first : Unpooled.EMPTY_BUFFER);
    }

    private static ByteBuf received(ByteBuf sent, boolean isOut) {
        EmbeddedChannel channel = new EmbeddedChannel();
        new GrpcDoor(() -> isOut, _ -> {}).accepted(channel);
        for (int i = 0; i < sent.readableBytes() && channel.isOpen(); i++) {
            channel.writeInbound(sent.copy(i, 1));
        }
        ByteBuf all = Unpooled.buffer();
        channel.inboundMessages().forEach(part -> all.writeBytes((ByteBuf) part));
        assertThat(channel.isOpen()).isEqualTo(all.isReadable());
        channel.finishAndReleaseAll();
        return all;
    }
}
