package dev.paxoskv.node.platform.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.security.NoSuchAlgorithmException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.Test;

class EmptyFlushesTest {
    private int flushes;

    @Test
    void eachWriteIsFlushedOnce() throws NoSuchAlgorithmException {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(false);
        EmbeddedChannel channel = new EmbeddedChannel(new SslHandler(engine) {
            @Override
            public void flush(ChannelHandlerContext context) {
                flushes++;
            }
        });

        for (int writes = 1; writes <= 3; writes++) {
            var _ = channel.write(Unpooled.wrappedBuffer(new byte[1]));
            EmptyFlushes.skip(channel);
            channel.flush().flush();
            assertThat(flushes).isEqualTo(writes);
        }
    }
}
