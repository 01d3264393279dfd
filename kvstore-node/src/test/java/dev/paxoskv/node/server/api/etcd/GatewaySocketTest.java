package dev.paxoskv.node.server.api.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.statemachine.command.Operation;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.AuthenticateRequest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the JSON gateway over WebSocket. */
@Timeout(120)
class GatewaySocketTest {
    private static final String WATCH_A = "{\"create_request\":{\"key\":\"YQ==\"}}";
    private static final String KEY_A = "{\"key\":\"YQ==\"}";

    private final HttpClient http = HttpClient.newHttpClient();
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private LocalEtcd etcd;

    @BeforeEach
    void start() throws IOException {
        etcd = new LocalEtcd(0);
    }

    @AfterEach
    void stop() {
        http.shutdownNow();
        etcd.close();
    }

    private WebSocket open(String path) {
        return open(path, http.newWebSocketBuilder());
    }

    private WebSocket open(String path, WebSocket.Builder builder) {
        return builder.buildAsync(URI.create("ws://127.0.0.1:" + etcd.port + "/v3/" + path), new Recorder())
                .join();
    }

    private static void send(WebSocket socket, String message) {
        socket.sendText(message, true).join();
    }

    private void awaitNoWatcher() {
        Await.until(
                "the watchers end",
                Duration.ofMinutes(1),
                () -> etcd.store.watches().watchers() == 0);
    }

    @Test
    void aWatchTakesRequestsWhileItRuns() throws InterruptedException {
        WebSocket socket = open("watch");
        socket.sendText(WATCH_A.substring(0, 5), false).join();
        send(socket, WATCH_A.substring(5));
        assertThat(received.take()).startsWith("{\"result\":").endsWith("\"created\":true}}");
        send(socket, "{\"create_request\":{\"key\":\"Yg==\"}}");
        assertThat(received.take()).contains("\"watch_id\":\"1\"", "\"created\":true");

        etcd.store.write(Operation.Put.of("b".getBytes(UTF_8), new byte[0])).join();
        assertThat(received.take()).contains("\"watch_id\":\"1\"", "\"key\":\"Yg==\"");
        socket.sendPing(ByteBuffer.allocate(1)).join();
        assertThat(received.take()).isEqualTo("pong");

        socket.sendClose(WebSocket.NORMAL_CLOSURE, "").join();
        assertThat(received.take()).isEqualTo("closed 1000");
        awaitNoWatcher();
    }

    @Test
    void eachOfManyKeepAlivesIsAnswered() throws InterruptedException {
        etcd.store.write(new Operation.GrantLease(7, 3_000)).join();
        WebSocket socket = open("lease/keepalive");
        for (int i = 0; i < 50; i++) {
            send(socket, "{\"ID\":\"7\"}");
        }
        for (int i = 0; i < 50; i++) {
            assertThat(received.take()).contains("\"TTL\":\"3000\"");
        }
    }

    @Test
    void aUnaryCallAnswersAndCloses() throws InterruptedException {
        send(open("kv/put"), KEY_A);
        assertThat(received.take()).contains("\"revision\":\"2\"");
        assertThat(received.take()).isEqualTo("closed 1000");

        send(open("nothing"), KEY_A);
        assertThat(received.take()).contains("Not Found");
    }

    @Test
    void anInvalidMessageEndsTheCallWithItsCause() throws InterruptedException {
        WebSocket socket = open("watch");
        send(socket, WATCH_A);
        assertThat(received.take()).contains("\"created\":true");
        send(socket, "{]");
        assertThat(received.take()).startsWith("{\"error\":{\"code\":3,").contains("not valid JSON");
        assertThat(received.take()).isEqualTo("closed 1000");
        awaitNoWatcher();
    }

    @Test
    void aMessageAboveTheLimitClosesTheConnection() throws InterruptedException {
        WebSocket socket = open("kv/put");
        for (int i = 0; i < 16; i++) {
            socket.sendText(" ".repeat(8 << 10), false).join();
        }
        send(socket, KEY_A);
        assertThat(received.take()).isEqualTo("closed 1009");
        assertThat(etcd.store.lastWrite()).isNull();
    }

    @Test
    void pagesOfOtherOriginsAreRejected() throws InterruptedException {
        for (String origin : new String[] {"https://example.org", "http://127.0.0.1", "null"}) {
            assertThatThrownBy(() -> open("watch", http.newWebSocketBuilder().header("Origin", origin)))
                    .cause()
                    .isInstanceOfSatisfying(
                            WebSocketHandshakeException.class,
                            rejected -> assertThat(rejected.getResponse().statusCode())
                                    .isEqualTo(403));
        }
        send(open("watch", http.newWebSocketBuilder().header("Origin", "http://127.0.0.1:" + etcd.port)), WATCH_A);
        assertThat(received.take()).contains("\"created\":true");
    }

    @Test
    void aTokenCanBeASubprotocol() throws InterruptedException {
        String token;
        try (EtcdConnection grpc = new EtcdConnection(etcd.port)) {
            var auth = AuthGrpc.newBlockingStub(grpc.channel());
            var _ = auth.userAdd(AuthUserAddRequest.newBuilder()
                    .setName("root")
                    .setPassword("secret")
                    .build());
            etcd.store.write(new Operation.GrantRole("root", "root")).join();
            var _ = auth.authEnable(AuthEnableRequest.getDefaultInstance());
            token = auth.authenticate(AuthenticateRequest.newBuilder()
                            .setName("root")
                            .setPassword("secret")
                            .build())
                    .getToken();
        }
        send(open("kv/put"), KEY_A);
        assertThat(received.take()).contains("user name is empty");
        assertThat(received.take()).isEqualTo("closed 1000");

        send(open("kv/put", http.newWebSocketBuilder().subprotocols("Bearer", token)), KEY_A);
        assertThat(received.take()).contains("\"revision\":\"2\"");
    }

    private final class Recorder implements WebSocket.Listener {
        private final StringBuilder message = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
            message.append(part);
            if (last) {
                received.add(message.toString());
                message.setLength(0);
            }
            return next(socket);
        }

        @Override
        public CompletionStage<?> onPong(WebSocket socket, ByteBuffer content) {
            received.add("pong");
            return next(socket);
        }

        @Override
        public CompletionStage<?> onClose(WebSocket socket, int status, String reason) {
            received.add("closed " + status);
            return CompletableFuture.completedFuture(socket);
        }

        @Override
        public void onError(WebSocket socket, Throwable failure) {
            received.add("failed: " + failure);
        }

        private static CompletionStage<?> next(WebSocket socket) {
            socket.request(1);
            return CompletableFuture.completedFuture(socket);
        }
    }
}
