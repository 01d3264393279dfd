package dev.paxoskv.node.server.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.cluster.Commands;
import dev.paxoskv.node.cluster.Curl;
import dev.paxoskv.node.cluster.NodePorts;
import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.platform.tls.TestCertificates;
import io.etcd.jetcd.api.PutRequest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The installed HAProxy and nginx in front of the client port. */
@Tag("full")
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LoadBalancersTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final NodePorts front = NodePorts.free(1).getFirst();
    private @Nullable Process proxy;

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        if (proxy != null) {
            proxy.destroyForcibly().onExit().join();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tcp  | /health     | ''
            http | GET /health | ssl ca-file CA alpn h2,http/1.1
            http | GET /health | ssl ca-file CA alpn h2 check-alpn h2
            http | ''          | proto h2 check-proto h2
            """)
    void haproxy(String mode, String check, String options) throws Exception {
        try (NodeTls tls = options.contains("ssl") ? TestCertificates.NODE.node() : NodeTls.OFF;
                LocalEtcd etcd = new LocalEtcd(0, tls)) {
            String trusting =
                    options.replace("CA", TestCertificates.NODE.authority().toString());
            start(
                    """
                    global
                      maxconn 100
                    defaults
                      timeout connect 1m
                      timeout client 1h
                      timeout server 1h
                      timeout check 1m
                    listen kv
                      bind 127.0.0.1:%d
                      mode %s
                      option httpchk %s
                      server n1 127.0.0.1:%d check inter 100ms %s
                    frontend state
                      bind 127.0.0.1:%d
                      mode http
                      monitor-uri /
                      monitor fail if { nbsrv(kv) eq 0 }
                    """.formatted(front.grpc(), mode, check, etcd.port, trusting, front.http()),
                    "haproxy",
                    "-db",
                    "-f",
                    "proxy.conf");
            // a server counts as healthy before its first check
            etcd.store.lead(false);
            awaitStatus("/", 503);
            etcd.store.lead(true);
            awaitStatus("/", 200);
            servesAllClients(front.grpc());
        }
    }

    @Test
    void nginx() throws Exception {
        try (LocalEtcd etcd = new LocalEtcd(0)) {
            start(
                    """
                    daemon off; master_process off; pid nginx.pid;
                    events {}
                    http {
                      access_log off;
                      client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
                      upstream kv { server 127.0.0.1:%d; }
                      client_max_body_size 0; client_body_timeout 1h; grpc_read_timeout 1h; proxy_read_timeout 1h;
                      server { listen 127.0.0.1:%d http2; location / { grpc_pass grpc://kv; } }
                      server { listen 127.0.0.1:%d; location / { proxy_pass http://kv; } }
                    }
                    """.formatted(etcd.port, front.grpc(), front.http()),
                    "nginx",
                    "-p",
                    directory.toString(),
                    "-c",
                    "proxy.conf",
                    "-e",
                    "stderr");
            awaitStatus("/health", 200);
            servesAllClients(front.http());
        }
    }

    private void start(String configuration, String... command) throws IOException {
        assumeTrue(
                Commands.succeeds(command[0], "-v") && Commands.succeeds("curl", "-V"),
                "skipped: needs curl and " + command[0]);
        Files.writeString(directory.resolve("proxy.conf"), configuration);
        proxy = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private void awaitStatus(String path, int status) {
        Await.until(
                "the proxy answers " + status,
                PATIENCE,
                () -> Curl.ask(url(front.http(), path)).endsWith(" " + status));
    }

    private static String url(int port, String path) {
        return "http://127.0.0.1:" + port + path;
    }

    /** A write over gRPC reaches a watch and a read of the gateway. */
    private void servesAllClients(int httpPort) throws Exception {
        HttpRequest watch = HttpRequest.newBuilder(URI.create(url(httpPort, "/v3/watch")))
                .POST(HttpRequest.BodyPublishers.ofString("{\"create_request\":{\"key\":\"YQ==\"}}"))
                .build();
        HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        try (EtcdConnection grpc = new EtcdConnection(front.grpc());
                Stream<String> answers =
                        client.send(watch, BodyHandlers.ofLines()).body()) {
            Iterator<String> lines = answers.iterator();
            assertThat(lines.next()).contains("\"created\":true");
            assertThat(grpc.answer(PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("a"))
                            .build()))
                    .contains("revision: 2");
            assertThat(lines.next()).contains("\"mod_revision\":\"2\"");
            assertThat(Curl.ask(url(httpPort, "/health"))).endsWith(" 200");
            assertThat(Curl.ask(
                            "--http2-prior-knowledge", url(front.grpc(), "/v3/kv/range"), "-d", "{\"key\":\"YQ==\"}"))
                    .contains("\"count\":\"1\"");
        } finally {
            client.shutdownNow();
            stop();
        }
    }
}
