package dev.paxoskv.node.server.port.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.platform.network.HttpChannels;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.admission.Gate;
import dev.paxoskv.node.server.admission.PortBudgets;
import dev.paxoskv.node.server.admission.Rejections;
import dev.paxoskv.node.server.api.rest.LocalServices;
import dev.paxoskv.node.server.api.rest.RawHttp;
import dev.paxoskv.node.server.api.rest.request.BodyBudget;
import io.netty.channel.socket.SocketChannel;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.impl.VertxBuilder;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the limits for HTTP requests, on a separate server with small limits. */
@Timeout(300)
class RequestLimitsTest {
    private static final int REQUESTS = 4;
    private static final int MEMORY = 50_000;

    private final AtomicReference<RequestLimits> limits = new AtomicReference<>();
    private final Vertx vertx = new VertxBuilder()
            .findTransport(new HttpChannels(channel -> {
                if (channel instanceof SocketChannel connection) {
                    Objects.requireNonNull(limits.get()).accept(connection);
                }
            }))
            .init()
            .vertx();
    private final BlockingQueue<RoutingContext> waiting = new LinkedBlockingQueue<>();
    private final List<Socket> clients = new ArrayList<>();
    private int port;

    private BodyBudget start(Duration arrival) throws Exception {

        BodyBudget arriving = new BodyBudget(MEMORY, arrival);
        Router router = Router.router(vertx);
        RequestLimits tested = new RequestLimits(
                LocalServices.exchanges(),
                new Gate(new PortBudgets(1000, REQUESTS, REQUESTS, arriving.memory()), new Rejections()));
        limits.set(tested);
        router.route().handler(tested::track).handler(tested::check);
        router.route("/wait").handler(waiting::add);
        router.route("/api/v1/watch").handler(waiting::add);

        router.route("/cut").handler(routing -> routing.response().reset());
        router.route().handler(routing -> routing.response().end("served"));
        port = vertx.createHttpServer(new HttpServerOptions().setMaxInitialLineLength(MEMORY))
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .get(1, TimeUnit.MINUTES)
                .actualPort();
        return arriving;
    }

    @AfterEach
    void stop() throws Exception {
        for (Socket client : clients) {
            client.close();
        }
        vertx.close().toCompletionStage().toCompletableFuture().get(1, TimeUnit.MINUTES);
    }

    private int get() {
        return new RawHttp(port).get("/").statusCode();
    }

    /** Returns a connection with a served request. Repeats the request if a slow machine misses the time for its arrival. */
    private Socket served() {
        while (true) {
            try {
                Socket client = send("GET / HTTP/1.1\r\nHost: x\r\n\r\n");
                if (new String(client.getInputStream().readNBytes(12), ISO_8859_1).equals("HTTP/1.1 200")) {
                    return client;
                }
            } catch (IOException closed) {
                // The next connection has a new deadline.
            }
            Await.nextCheck();
        }
    }

    private Socket send(String text) throws IOException {
        Socket client = new Socket(InetAddress.getLoopbackAddress(), port);
        clients.add(client);
        client.setSoTimeout(60_000);
        client.getOutputStream().write(text.getBytes(ISO_8859_1));
        return client;
    }

    @Test
    void aHeadThatDoesNotArriveInTimeEndsEvenTheFirstConnection() throws Exception {
        start(Duration.ofSeconds(1));
        assertThat(send("GET / HTTP/1.1\r\nHost: unfinished").getInputStream().read())
                .isNegative();
        Socket second = served();
        second.getOutputStream().write("GET /unfinished".getBytes(ISO_8859_1));
        second.getInputStream().readAllBytes();
    }

    @Test
    void limitsTheTotalMemoryOfIncompleteHeads() throws Exception {
        BodyBudget arriving = start(Duration.ofMinutes(1));
        String beginning = "GET /" + "x".repeat(MEMORY * 2 / 3);
        for (int half = 0; half < 2; half++) { // reservations leave only the spare pool
            arriving.memory().requests().claim(half, new Scope()).occupy(MEMORY / 2);
        }
        send(beginning);
        while (arriving.memory().requests().used() <= MEMORY) {
            Await.nextCheck();
        }
        assertThat(send(beginning).getInputStream().read()).isNegative();
        assertThat(get()).isEqualTo(200);
    }

    @Test
    void requestsAboveTheLimitAreRejected() throws Exception {
        start(Duration.ofMinutes(1));
        List<RoutingContext> served = new ArrayList<>();
        for (int i = 1; i < REQUESTS; i++) {
            send("GET /wait HTTP/1.1\r\nHost: x\r\n\r\n");
            served.add(waiting.take());
        }
        assertThat(get()).isEqualTo(429);
        served.forEach(routing -> vertx.runOnContext(_ -> routing.response().end()));
        while (get() == 429) {
            Await.nextCheck(); // until the server has ended the other requests
        }
        assertThat(get()).isEqualTo(200);
    }

    /** A list or a snapshot for a client that does not read, or a body that is rejected before its end. */
    @Test
    void responsesThatEndTheConnectionAreNotCountedForever() throws Exception {
        start(Duration.ofMinutes(1));
        for (int i = 0; i < 2 * REQUESTS; i++) {
            assertThat(send("GET /cut HTTP/1.1\r\nHost: x\r\n\r\n")
                            .getInputStream()
                            .read())
                    .isNegative();
        }
        assertThat(get()).isEqualTo(200);
    }

    @Test
    void watchesDoNotCrowdOutOtherRequests() throws Exception {
        start(Duration.ofMinutes(1));
        for (int i = 1; i < REQUESTS; i++) {
            send("GET /api/v1/watch HTTP/1.1\r\nHost: x\r\n\r\n");
            waiting.take();
        }
        assertThat(new RawHttp(port).get("/api/v1/watch").statusCode()).isEqualTo(429);
        assertThat(get()).isEqualTo(200);
    }
}
