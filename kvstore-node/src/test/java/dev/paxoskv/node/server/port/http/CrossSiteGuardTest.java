package dev.paxoskv.node.server.port.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.platform.tls.TestCertificates;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.api.rest.LocalServices;
import dev.paxoskv.node.server.port.sites.KnownHosts;
import dev.paxoskv.node.server.service.Services;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.Socket;
import java.util.Set;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks the host names of REST with and without TLS. The servers ask for no client certificate, and need no login. */
@Timeout(300)
class CrossSiteGuardTest {
    private static final String ONLY_FOR_ETCD = "etcd.example.org";
    private static final String FOR_REST = "rest.example.org";

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void stop() {
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }

    @Test
    void aClientOverTlsNeedsNoNameOfRestButAKnownOne() throws IOException {
        var keys = TestCertificates.NODE.node().https().orElseThrow().keyManager();
        int port = listen(new HttpServerOptions().setSsl(true).setKeyCertOptions(KeyCertOptions.wrap(keys)));
        SocketFactory tls = TestCertificates.ROOT.client().context().getSocketFactory();

        assertThat(get(tls, port, ONLY_FOR_ETCD)).endsWith("served");
        assertThat(get(tls, port, "other.example.org"))
                .startsWith("HTTP/1.1 421 ")
                .contains("paxoskv.allowed-hosts");
    }

    @Test
    void aPlainClientNeedsANameOfRest() throws IOException {
        int port = listen(new HttpServerOptions());

        assertThat(get(SocketFactory.getDefault(), port, FOR_REST)).endsWith("served");
        assertThat(get(SocketFactory.getDefault(), port, ONLY_FOR_ETCD))
                .startsWith("HTTP/1.1 421 ")
                .contains("paxoskv.rest-allowed-hosts");
    }

    private int listen(HttpServerOptions options) {
        Services services = LocalServices.of(new LocalKeyValueService());
        KnownHosts hosts = new KnownHosts(Set.of(ONLY_FOR_ETCD, FOR_REST), Set.of(FOR_REST), _ -> false);
        Router router = Router.router(vertx);
        router.route()
                .handler(new CrossSiteGuard(hosts, services, LocalServices.exchanges(services))::check)
                .handler(routing -> routing.response().end("served"));
        return vertx.createHttpServer(options)
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .actualPort();
    }

    /** The header of a proxy must not make a plain client count as one over TLS. */
    private static String get(SocketFactory sockets, int port, String host) throws IOException {
        try (Socket socket = sockets.createSocket("127.0.0.1", port)) {
            String head = "GET /api/v1/kv/a HTTP/1.1\r\nHost: " + host
                    + "\r\nX-Forwarded-Proto: https\r\nConnection: close\r\n\r\n";
            socket.getOutputStream().write(head.getBytes(US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), US_ASCII);
        }
    }
}
