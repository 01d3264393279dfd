package dev.paxoskv.node.api.etcd.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.network.HttpChannels;
import dev.paxoskv.node.network.LocalPort;
import dev.paxoskv.node.network.OneConnection;
import dev.paxoskv.node.network.RawHttp2;
import dev.paxoskv.node.scope.Budget;
import dev.paxoskv.node.tls.NodeTls;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.impl.VertxBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The way from a client port to an HTTP server without a socket. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RestRelayTest {
    private static final String PART = "x".repeat(100_000);
    private static final int PARTS = 50;

    private final Vertx vertx =
            new VertxBuilder().findTransport(new HttpChannels(_ -> {})).init().vertx();
    private final Budget memory = new Budget(1 << 20);
    private final AtomicInteger sentParts = new AtomicInteger();
    private final CompletableFuture<Void> canceled = new CompletableFuture<>();
    private Server server;

    @BeforeEach
    void start() throws IOException {
        server = TestPorts.of(List.of(), new RestRelay(NodeTls.OFF, memory))
                .protocols()
                .serve(NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)))
                .build()
                .start();
    }

    /** Names the port of the gRPC server, which a real socket could not bind. */
    private void startHttp() {
        System.setProperty(LocalPort.PROPERTY, "true");
        try {
            vertx.createHttpServer()
                    .requestHandler(this::answer)
                    .listen(server.getPort(), "127.0.0.1")
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        } finally {
            System.clearProperty(LocalPort.PROPERTY);
        }
    }

    private void answer(HttpServerRequest request) {
        switch (request.uri()) {
            case "/api/long" -> sendParts(request.response().setChunked(true).closeHandler(canceled::complete));
            case "/api/broken" ->
                request.response()
                        .setChunked(true)
                        .write("half")
                        .onSuccess(_ -> request.response().reset());
            default ->
                request.body()
                        .onSuccess(body -> request.response()
                                .end(String.join(
                                        " ",
                                        request.remoteAddress().host(),
                                        request.uri(),
                                        request.getHeader("If-Match"),
                                        body.toString())));
        }
    }

    private void sendParts(HttpServerResponse response) {
        if (sentParts.getAndIncrement() == PARTS) {
            response.end();
        } else {
            response.write(PART).onSuccess(_ -> sendParts(response));
        }
    }

    @AfterEach
    void stop() {
        server.shutdownNow();
        vertx.close().toCompletionStage().toCompletableFuture().join();
        assertThat(memory.used()).isZero();
    }

    @ParameterizedTest
    @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
    void passesOnRequestsAndResponses(HttpVersion version) {
        try (OneConnection client = new OneConnection(server.getPort(), version)) {
            assertThat(client.ask("PUT", "/api/a", "body")).startsWith("503 the node is starting");
            startHttp();
            assertThat(client.ask("PUT", "/api/%2F?b=c", "body", "If-Match: 7"))
                    .isEqualTo("200 127.0.0.1 /api/%2F?b=c 7 body");
            assertThat(client.ask("HEAD", "/api/a", "")).isEqualTo("200 ");
            assertThat(client.ask("GET", "/api/long", "").length()).isEqualTo(4 + PARTS * PART.length());
            assertThat(client.ask("GET", "/ui/", "")).startsWith("404 ");
            assertThat(client.ask("GET", "/api/a", "", "Sec-Fetch-Site: same-origin"))
                    .startsWith("403 ");
            assertThatThrownBy(() -> client.ask("GET", "/api/broken", "")).isInstanceOf(CompletionException.class);
        }
    }

    @Test
    void keepsTheBytesOfAKey() {
        startHttp();
        try (OneConnection client = new OneConnection(server.getPort(), HttpVersion.HTTP_1_1)) {
            assertThat(client.ask("GET", "/api/\u00e9", "")).contains(" /api/%c3%a9 ");
        }
    }

    @Test
    void theServerWaitsForAClientThatDoesNotReadAndHearsOfItsEnd() throws IOException {
        startHttp();
        try (RawHttp2 client = new RawHttp2(server.getPort(), 0)) {
            int stream = client.get("/api/long");
            client.awaitAnswer();
            for (int i = 0; i < 5; i++) {
                client.get("/api/other");
                client.awaitAnswer();
            }
            assertThat(sentParts).hasValueLessThanOrEqualTo(2);
            client.reset(stream);
            canceled.join();
        }
    }
}
