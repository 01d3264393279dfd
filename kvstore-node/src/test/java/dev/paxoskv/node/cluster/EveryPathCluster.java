package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.platform.tls.ClientTls;
import dev.paxoskv.node.platform.tls.TestAuthority;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Two members that together serve each {@link RequestPath}, with TLS and without. The voter runs as {@code paxoskv etcd}, because
 * only a node without an HTTP port has REST on its client port. A learner serves the other paths.
 */
final class EveryPathCluster implements AutoCloseable {
    final TestAuthority authority;
    final TestAuthority.Issued root;
    final TestAuthority.Issued revoked;
    final NodeProcess voter;
    final NodeProcess learner;
    final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));

    private final NodePorts voterPorts = NodePorts.free(1).getFirst();
    private final NodePorts learnerPorts = NodePorts.free(1).getFirst();

    EveryPathCluster(Path directory, int heapMebibytes) throws IOException {
        authority = new TestAuthority(directory, "cluster");
        root = authority.user("root");
        revoked = authority.user("root");
        TestAuthority.Issued own = authority.node();
        Path list = Files.writeString(directory.resolve("crl.pem"), authority.revoking(revoked.serial()));
        String clients = "://127.0.0.1:" + voterPorts.grpc();
        String peers = "https://127.0.0.1:" + voterPorts.peer();
        voter = new NodeProcess(
                List.of(
                        "etcd",
                        "--name=voter",
                        "--data-dir=" + directory.resolve("voter"),
                        "--listen-client-urls=http" + clients + ",https" + clients,
                        "--advertise-client-urls=https" + clients,
                        "--listen-peer-urls=" + peers,
                        "--initial-advertise-peer-urls=" + peers,
                        "--initial-cluster=voter=" + peers,
                        "--cert-file=" + own.certificate(),
                        "--key-file=" + own.key(),
                        "--trusted-ca-file=" + authority.certificate(),
                        "--peer-cert-file=" + own.certificate(),
                        "--peer-key-file=" + own.key(),
                        "--peer-trusted-ca-file=" + authority.certificate(),
                        "--client-cert-auth",
                        "--client-crl-file=" + list,
                        "--host-whitelist=localhost"),
                directory.resolve("voter.log"));
        learner = new NodeProcess(
                        List.of(
                                "node",
                                "--join",
                                "--seeds=127.0.0.1:" + voterPorts.peer(),
                                "--name=learner",
                                "--data=" + directory.resolve("learner"),
                                "--peer-addr=127.0.0.1:" + learnerPorts.peer(),
                                "--http-addr=127.0.0.1:" + learnerPorts.http(),
                                "--grpc-addr=127.0.0.1:" + learnerPorts.grpc(),
                                "--tls-cert=" + own.certificate(),
                                "--tls-key=" + own.key(),
                                "--tls-ca=" + authority.certificate(),
                                "--tls-crl=" + list),
                        directory.resolve("learner.log"))
                .with("PAXOSKV_TLS_MODE", "optional");
        // with the second compiler, because only that uses the processor's instructions for TLS
        nodes().forEach(node -> node.with("PAXOSKV_JAVA_OPTS", "-ea:dev.paxoskv... -Xmx" + heapMebibytes + "m"));
    }

    List<NodeProcess> nodes() {
        return List.of(voter, learner);
    }

    void start() throws Exception {
        nodes().forEach(NodeProcess::start);
        await(RequestPath.REST_ON_CLIENT_PORT, "/api/v1/kv");
        await(RequestPath.RESOURCES, "/q/health/started");
        administer("member", "add", "https://127.0.0.1:" + learnerPorts.http());
        await(RequestPath.RESOURCES, "/q/health/ready");
    }

    /** Restarts the learner, which then accepts no plain text either. */
    void requireCertificates() throws Exception {
        learner.kill();
        learner.with("PAXOSKV_TLS_MODE", "required")
                .with("PAXOSKV_TLS_CLIENT_CERT_AUTH", "true")
                .start();
        await(RequestPath.RESOURCES, "/q/health/ready");
    }

    private void await(RequestPath path, String target) throws Exception {
        try (PathClient client = client(path, HttpVersion.HTTP_1_1, root.client(authority))) {
            Await.until(this::output, TestCluster.PATIENCE, () -> {
                assertThat(nodes()).as(this::output).allMatch(NodeProcess::isAlive);
                return client.ask(target).join().isOk();
            });
        }
    }

    /** Runs a command as root at the voter. Returns its output. */
    String administer(String... command) {
        Stream<String> options = Stream.of(
                "--timeout=120",
                "--endpoints=https://127.0.0.1:" + voterPorts.grpc(),
                "--cacert=" + authority.certificate(),
                "--cert=" + root.certificate(),
                "--key=" + root.key());
        CommandLineRun run =
                CommandLineRun.of(Stream.concat(Stream.of(command), options).toArray(String[]::new));
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run.text();
    }

    /** Sends JSON as root to the voter, and waits until the learner has the change too. */
    void change(String method, String route, String json) throws Exception {
        try (PathClient client =
                client(RequestPath.REST_ON_CLIENT_PORT, HttpVersion.HTTP_1_1, root.client(authority))) {
            assertThat(client.send(method, "/api/v1/" + route, json).join()).matches(PathClient.Reply::isOk);
        }
        await(RequestPath.RESOURCES, "/api/v1/kv?prefix=none");
    }

    /** The password of root is "secret". */
    void requireLogins() throws Exception {
        change("POST", "auth/users", "{\"name\":\"root\",\"password\":\"secret\"}");
        change("PUT", "auth/users/root/roles/root", "");
        change("POST", "auth/enable", "");
    }

    int port(RequestPath path) {
        return switch (path) {
            case REST_ON_CLIENT_PORT -> voterPorts.grpc();
            case GRPC, GATEWAY -> learnerPorts.grpc();
            case GRPC_ON_HTTP_PORT, RAW_ROUTES, TOKEN_ROUTES, RESOURCES -> learnerPorts.http();
        };
    }

    PathClient client(RequestPath path, HttpVersion version, @Nullable ClientTls tls) {
        return new PathClient(vertx, path, port(path), version, tls);
    }

    /** The sum of the series of both members that begin with this text, of which there must be one. */
    double metric(String series) {
        return Stream.of(RequestPath.GATEWAY, RequestPath.REST_ON_CLIENT_PORT)
                .flatMap(path -> {
                    try (PathClient client = client(path, HttpVersion.HTTP_1_1, null)) {
                        return client.ask("/metrics").join().text().lines();
                    }
                })
                .filter(line -> line.startsWith(series))
                .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' '))))
                .reduce(Double::sum)
                .orElseThrow(() -> new AssertionError("no member has " + series));
    }

    /** Waits until no request or answer holds memory. */
    void awaitFreeBudgets() {
        for (String budget : List.of("request_bytes", "unread_bytes")) {
            Await.until(
                    budget + " are free",
                    TestCluster.PATIENCE,
                    () -> metric("paxoskv_budget_used{budget=\"" + budget) == 0);
        }
    }

    String output() {
        return voter.output() + learner.output();
    }

    @Override
    public void close() {
        nodes().forEach(NodeProcess::close);
        vertx.close().toCompletionStage().toCompletableFuture().join();
    }
}
