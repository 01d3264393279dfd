package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.platform.tls.TestCertificates;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with each kind of listener, and without an HTTP port. */
@Tag("full")
class ListenersIT {
    private static final String CERT = TestCertificates.ROOT.certificate().toString();
    private static final String KEY = TestCertificates.ROOT.key().toString();
    private static final String CA = TestCertificates.NODE.authority().toString();
    private static final String RANGE = "{\"key\":\"YQ==\"}";

    private final List<NodePorts> free = NodePorts.free(2);
    private final String secure = "https://127.0.0.1:" + free.getFirst().grpc();
    private final String peers = "127.0.0.1:" + free.getFirst().peer();
    private final String metrics = "http://127.0.0.1:" + free.getFirst().http();
    private final String both = "://127.0.0.1:" + free.getLast().grpc();
    private final String httpOnly = "http://127.0.0.1:" + free.getLast().http();

    @TempDir
    Path directory;

    @Test
    void eachListenerServesWhatItIsFor() throws IOException {
        assumeTrue(Commands.succeeds("curl", "-V") && Commands.succeeds("ss", "-V"), "skipped: needs curl and ss");
        try (NodeProcess node = node().start()) {
            Await.until(
                    node::output,
                    TestCluster.PATIENCE,
                    () -> !node.isAlive() || node.output().contains("ready to serve client"));
            assertThat(openPorts(node)).as(node.output()).hasSize(6);
            assertThat(paxoskv("put", "a", "hello").exitCode()).isZero();
            assertThat(paxoskv("status", "--cluster").exitCode()).isZero();
            assertThat(paxoskv("snapshot", "save", file("snapshot")).exitCode()).isZero();
            for (String version : List.of("--http1.1", "--http2")) {
                requiresCertificates(version, secure);
                requiresCertificates(version, "https" + both);
            }
            for (String plain : List.of("http" + both, httpOnly)) {
                assertThat(Curl.ask(plain + "/v3/kv/range", "-d", RANGE)).contains("aGVsbG8=");
            }
            assertThat(Curl.ask("--unix-socket", file("plain"), "http://localhost/api/v1/kv/a"))
                    .isEqualTo("hello 200");
            assertThat(Curl.ask("--unix-socket", file("tls"), "https://localhost/api/v1/kv/a"))
                    .endsWith(" 403");
            assertThat(grpc("http://localhost", "--unix-socket", file("plain"))).contains("hello");
            assertThat(grpc(httpOnly)).contains("grpc-status: 12");
            servesOnlyMetricsAndProbes();
            assertThat(node.output()).doesNotContain("Exception", "Unknown channel option");
            node.terminate();
            node.awaitEnd(TestCluster.PATIENCE);
            assertThat(Files.readString(directory.resolve("audit"))).contains("\"client\":\"127.0.0.1:", "\"root\"");
        }
    }

    private NodeProcess node() {
        List<String> clients =
                List.of(secure, "http" + both, "https" + both, "unix://" + file("plain"), "unixs://" + file("tls"));
        return new NodeProcess(
                        List.of(
                                "node",
                                "--data",
                                file("data"),
                                "--peer-addr",
                                peers,
                                "--client-cert-auth",
                                "--grpc-addr=" + URI.create(secure).getAuthority(),
                                "--audit-file=" + file("audit"),
                                "--tls-cert=" + TestCertificates.NODE.certificate(),
                                "--tls-key=" + TestCertificates.NODE.key(),
                                "--tls-ca=" + CA),
                        directory.resolve("log"))
                .with("PAXOSKV_LISTEN_CLIENT_URLS", String.join(",", clients))
                .with("PAXOSKV_LISTEN_CLIENT_HTTP_URLS", httpOnly)
                .with("PAXOSKV_LISTEN_PEER_URLS", "https://" + peers + ",https://localhost:0")
                .with("PAXOSKV_LISTEN_METRICS_URLS", metrics);
    }

    private static void requiresCertificates(String version, String url) {
        assertThat(Curl.ask(version, url + "/api/v1/kv/a")).endsWith(" 403");
        assertThat(Curl.ask(version, url + "/v3/kv/range", "-d", RANGE)).endsWith(" 401");
        assertThat(Curl.ask(version, url + "/health", "-H", "Host: other.example.org"))
                .endsWith(" 421");
        assertThat(Curl.ask(version, url + "/api/v1/kv/a", "--cert", CERT, "--key", KEY))
                .isEqualTo("hello 200");
    }

    private void servesOnlyMetricsAndProbes() throws IOException {
        for (String path : List.of("/metrics", "/health?serializable=true", "/livez", "/readyz")) {
            assertThat(Curl.ask(metrics + path)).endsWith(" 200");
        }
        assertThat(Curl.ask(metrics + "/api/v1/kv/a")).endsWith(" 404");
        assertThat(Curl.ask(metrics + "/v3/maintenance/status", "-X", "POST")).endsWith(" 404");
        assertThat(grpc(metrics)).contains("grpc-status: 12");
    }

    private String grpc(String url, String... options) throws IOException {
        Path range = Files.writeString(directory.resolve("range"), "\0\0\0\0\3\n\1a");
        Stream<String> call = Stream.of(
                "-i",
                "--http2-prior-knowledge",
                "-Hcontent-type: application/grpc",
                "--data-binary",
                "@" + range,
                url + "/etcdserverpb.KV/Range");
        return Curl.ask(Stream.concat(call, Stream.of(options)).toArray(String[]::new));
    }

    private static List<String> openPorts(NodeProcess node) throws IOException {
        try (BufferedReader sockets = new ProcessBuilder("ss", "-ltnp").start().inputReader()) {
            return sockets.lines()
                    .filter(line -> line.contains("pid=" + node.pid() + ","))
                    .toList();
        }
    }

    private Program paxoskv(String... command) {
        Stream<String> options = Stream.of("--endpoints", secure, "--cacert", CA, "--cert", CERT, "--key", KEY);
        return Program.run(directory, Stream.concat(Stream.of(command), options).toArray(String[]::new));
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }
}
