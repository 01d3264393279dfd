package dev.paxoskv.node.server.port.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.server.admission.MemoryLimits;
import dev.paxoskv.node.server.admission.UnreadAnswers;
import io.netty.buffer.ByteBuf;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.local.LocalChannel;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RestRelayTest {
    @Test
    void aWriteBeforeTheStartOfRestIsNotDone() throws Exception {
        DefaultEventLoop loop = new DefaultEventLoop();
        try {
            LocalChannel client = new LocalChannel();
            loop.register(client).sync();
            Body body = new Body(new CompletableFuture<>());
            DefaultHttpRequest put = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.PUT, "/api/v1/kv/k");
            loop.execute(() -> new RestRelay(
                            NodeTls.OFF, new MemoryLimits(() -> 1 << 20, MemoryLimits.ARRIVAL, new UnreadAnswers()))
                    .answer(put, new byte[0], client, new HttpAnswer(client, body)));

            JsonNode problem = new ObjectMapper().readTree(body.text().get(1, TimeUnit.MINUTES));
            assertThat(problem.path("code").asText()).isEqualTo("not_serving");
            assertThat(problem.path("outcome").asText()).isEqualTo("none");
        } finally {
            var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }

    private record Body(CompletableFuture<String> text) implements HttpAnswer.Output {
        @Override
        public void writeHead(HttpResponse head) {}

        @Override
        public void write(ByteBuf part, boolean isLast) {
            text.complete(part.toString(StandardCharsets.UTF_8));
        }

        @Override
        public boolean isWritable() {
            return true;
        }

        @Override
        public void abort() {
            text.cancel(false);
        }
    }
}
