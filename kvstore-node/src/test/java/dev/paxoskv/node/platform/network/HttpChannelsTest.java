package dev.paxoskv.node.platform.network;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.server.admission.HeadLimit;
import dev.paxoskv.node.server.api.rest.LocalStoreProfile;
import io.netty.channel.Channel;
import io.netty.channel.ServerChannel;
import io.netty.channel.socket.SocketChannel;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What {@link HttpChannels} assumes about Vert.x and Quarkus, on a new port of Quarkus' own Vert.x. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
@Timeout(120)
class HttpChannelsTest {
    @Inject
    Vertx vertx;

    @Inject
    Announced announced;

    private final BlockingQueue<Channel> served = new LinkedBlockingQueue<>();
    private HttpServer server;

    /** Collects the events during a test. */
    @Singleton
    static class Announced {
        final BlockingQueue<ServerChannel> ports = new LinkedBlockingQueue<>();
        final List<SocketChannel> connections = new CopyOnWriteArrayList<>();
        volatile boolean collects;

        void port(@Observes ServerChannel port) {
            if (collects) {
                ports.add(port);
            }
        }

        void connection(@Observes SocketChannel connection) {
            if (collects) {
                connections.add(connection);
            }
        }
    }

    @BeforeEach
    void listen() throws Exception {
        announced.ports.clear();
        announced.connections.clear();
        announced.collects = true;
        server = await(vertx.createHttpServer()
                .requestHandler(request -> {
                    served.add(HttpChannels.of(request.connection()));
                    var _ = request.response().end();
                })
                .listen(0, "127.0.0.1"));
    }

    @AfterEach
    void close() throws Exception {
        announced.collects = false;
        await(server.close());
    }

    @Test
    void theFirstConnectionHasItsLimitBeforeItSendsAnything() throws Exception {
        try (Socket _ = connect()) {
            while (announced.connections.stream().noneMatch(connection -> HeadLimit.of(connection) != null)) {
                Await.nextCheck();
            }
            assertThat(announced.connections.getFirst().parent()).isSameAs(announced.ports.take());
        }
    }

    @Test
    void aRequestKnowsTheAnnouncedChannel() throws Exception {
        try (Socket client = connect()) {
            assertThat(request(client)).isEqualTo("HTTP/1.1 200");
            assertThat(served.take()).isIn(announced.connections);
        }
    }

    @Test
    void connectionsOutliveTheirClosedPort() throws Exception {
        try (Socket client = connect()) {
            while (announced.connections.isEmpty()) {
                Await.nextCheck();
            }
            ServerChannel port = announced.ports.take();
            port.close().sync();
            assertThat(request(client)).isEqualTo("HTTP/1.1 200");
            assertThat(port.isOpen()).isFalse();
        }
    }

    @Test
    void anotherTransportPreventsTheStart() throws Exception {
        Vertx other = Vertx.vertx();
        try {
            assertThatThrownBy(() -> HttpChannels.requireUse(new StartupEvent(), other))
                    .hasMessageContaining("quarkus.vertx.prefer-native-transport=true");
        } finally {
            await(other.close());
        }
    }

    private Socket connect() throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), server.actualPort());
    }

    private static String request(Socket client) throws IOException {
        client.getOutputStream().write("GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(ISO_8859_1));
        return new String(client.getInputStream().readNBytes(12), ISO_8859_1);
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(1, TimeUnit.MINUTES);
    }
}
