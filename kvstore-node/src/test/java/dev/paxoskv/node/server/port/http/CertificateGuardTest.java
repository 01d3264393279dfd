package dev.paxoskv.node.server.port.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.platform.tls.ClientTls;
import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.platform.tls.TestAuthority;
import dev.paxoskv.node.platform.tls.TlsIdentity;
import dev.paxoskv.node.server.api.rest.LocalServices;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.TrustOptions;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class CertificateGuardTest {

    @Test
    void onlyProbesAndMetricsWorkWithoutARequiredCertificate(@TempDir Path directory) throws IOException {
        TestAuthority cluster = new TestAuthority(directory, "cluster");
        ClientTls anonymous = ClientTls.read(cluster.certificate(), null, null);
        Vertx vertx = Vertx.vertx();
        try {
            int port = listen(vertx, new TlsIdentity(cluster.options(cluster.node(), null, null, true)));
            for (String path : List.of("/q/health/ready", "/q/metrics", "/health?serializable=true")) {
                assertThat(get(port, anonymous, path)).endsWith("served");
            }
            for (String path : List.of("/api/v1/kv/a", "/api/v1/auth/login", "/", "/q/health/../../api/v1/kv/a")) {
                assertThat(get(port, anonymous, path))
                        .startsWith("HTTP/1.1 403 ")
                        .contains("client_certificate_rejected");
            }
            assertThat(get(port, cluster.user("alice").client(cluster), "/api/v1/kv/a"))
                    .endsWith("served");
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    private static int listen(Vertx vertx, TlsIdentity identity) {
        Router router = Router.router(vertx);
        router.route()
                .handler(new CertificateGuard(new NodeTls(identity, false), LocalServices.exchanges())::check)
                .handler(routing -> routing.response().end("served"));

        HttpServerOptions options = new HttpServerOptions()
                .setSsl(true)
                .setKeyCertOptions(KeyCertOptions.wrap(identity.keyManager()))
                .setTrustOptions(TrustOptions.wrap(identity.clientTrustManager()))
                .setClientAuth(ClientAuth.REQUEST);
        return vertx.createHttpServer(options)
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .actualPort();
    }

    private static String get(int port, ClientTls client, String path) throws IOException {
        try (Socket socket = client.context().getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.getOutputStream()
                    .write(("GET " + path + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n").getBytes(US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), US_ASCII);
        }
    }
}
