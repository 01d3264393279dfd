package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.platform.network.RawHttp2;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.api.rest.request.BodyBudget;
import dev.paxoskv.node.server.api.rest.request.BodyReader;
import io.restassured.response.Response;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests request bodies that arrive slowly, with a separate server. */
@Tag("ci")
class BodyReaderTest {
    private static final int BUDGET = 1000;
    private static final int SLOW_CLIENTS = 100;

    private final Vertx vertx = Vertx.vertx();
    private final BodyBudget budget = new BodyBudget(BUDGET, Duration.ofSeconds(1));

    @AfterEach
    void stop() throws Exception {
        vertx.close().toCompletionStage().toCompletableFuture().get(1, TimeUnit.MINUTES);
    }

    @Test
    void bodiesThatDoNotArriveInTimeAreRejected() throws Exception {
        int port = listen();
        for (String beginning : List.of("", "only the beginning")) {
            Response answer = RawHttp.parse(new RawHttp(port).exchange(put(900, beginning), false), false);
            assertThat(answer.statusCode()).isEqualTo(408);
            assertThat(answer.asString()).contains("did not arrive within 1 seconds");
        }
        assertThat(budget.memory().requests().used()).isZero();
    }

    @Test
    void slowBodiesDoNotDelayOthers() throws Exception {
        int port = listen();
        List<Socket> slow = new ArrayList<>();
        for (int i = 0; i < SLOW_CLIENTS; i++) {
            slow.add(new Socket(InetAddress.getLoopbackAddress(), port));
            slow.getLast().getOutputStream().write(put(900, "a"));
        }
        assertThat(new String(new RawHttp(port).exchange(put(4, "fast"), false), ISO_8859_1))
                .endsWith("whole");
        for (Socket client : slow) {
            assertThat(new String(client.getInputStream().readAllBytes(), ISO_8859_1))
                    .startsWith("HTTP/1.1 408 ");
            client.close();
        }
        assertThat(budget.memory().requests().used()).isZero();
    }

    @Test
    void aSlowBodyOverHttp2DoesNotEndTheOtherRequestsOfItsConnection() throws Exception {
        try (RawHttp2 client = new RawHttp2(listen(), 65_535)) {
            client.begin("slow");
            client.awaitAnswer();
            client.awaitReset();
            client.sendRequest(client.begin("next"), new byte[1]);
            client.awaitAnswer();
        }
        assertThat(budget.memory().requests().used()).isZero();
    }

    private static byte[] put(int length, String body) {
        return ("PUT / HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Length: " + length + "\r\n\r\n" + body)
                .getBytes(ISO_8859_1);
    }

    private int listen() throws Exception {
        Router router = Router.router(vertx);
        router.route().handler(routing -> {
            routing.request().pause();
            new BodyReader(
                            routing,
                            new Scope(),
                            BUDGET,
                            budget,
                            _ -> routing.response().end("whole"),
                            problem -> routing.response()
                                    .setStatusCode(problem.status())
                                    .end(problem.detail()))
                    .begin();
        });
        HttpServer server = vertx.createHttpServer()
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .get(1, TimeUnit.MINUTES);
        return server.actualPort();
    }
}
