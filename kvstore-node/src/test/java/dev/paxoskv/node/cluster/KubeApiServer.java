package dev.paxoskv.node.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.node.platform.tls.ClientTls;
import dev.paxoskv.node.platform.tls.LocalAuthority;
import dev.paxoskv.node.platform.tls.LocalAuthority.Subject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A real API server of Kubernetes on a loopback port that keeps its objects in a node. */
public final class KubeApiServer implements AutoCloseable {
    private static final String PROGRAM = Objects.requireNonNullElse(System.getenv("KUBE_APISERVER"), "kube-apiserver");
    private static final String CONTROLLERS = PROGRAM.replaceFirst("[^/]*$", "kube-controller-manager");
    private static final String TOKEN = "test";

    private final int port = NodePorts.free(1).getFirst().http();
    private final Path authority;
    private final HttpClient http;
    private final NodeProcess process;

    /** Whether the program is on the {@code PATH}, or named by {@code KUBE_APISERVER}. */
    public static boolean isInstalled() {
        return Commands.succeeds(PROGRAM, "--version");
    }

    /** Whether the controller manager is installed in the same place. */
    static boolean hasControllers() {
        return isInstalled() && Commands.succeeds(CONTROLLERS, "--version");
    }

    /** Starts the server without waiting for it. */
    public KubeApiServer(NodePorts store, Path directory) throws IOException {
        this(List.of(store), directory);
    }

    /** The same with several endpoints, and more flags. */
    KubeApiServer(List<NodePorts> stores, Path directory, String... flags) throws IOException {
        authority = Files.createDirectories(directory).resolve("ca.pem");
        Path certificate = directory.resolve("server.pem");
        Path key = directory.resolve("server-key.pem");
        try (LocalAuthority issuer = new LocalAuthority("kubernetes")) {
            issuer.writeCertificate(authority);
            issuer.issue(new Subject("kube-apiserver", List.of(NodePorts.HOST), 0, 2), certificate, key);
        }
        Path tokens = Files.writeString(directory.resolve("tokens.csv"), TOKEN + ",admin,1,system:masters\n");
        http = HttpClient.newBuilder()
                .sslContext(ClientTls.read(authority, certificate, key).context())
                .build();
        List<String> arguments = List.of(
                stores.stream()
                        .map(store -> "http://" + store.host() + ":" + store.grpc())
                        .collect(Collectors.joining(",", "--etcd-servers=", "")),
                "--bind-address=" + NodePorts.HOST,
                "--advertise-address=" + NodePorts.HOST,
                "--endpoint-reconciler-type=none",
                "--secure-port=" + port,
                "--tls-cert-file=" + certificate,
                "--tls-private-key-file=" + key,
                "--token-auth-file=" + tokens,
                "--service-cluster-ip-range=10.96.0.0/16",
                "--service-account-issuer=https://kubernetes.default.svc",
                "--service-account-key-file=" + certificate,
                "--service-account-signing-key-file=" + key);
        process = new NodeProcess(
                        Stream.concat(arguments.stream(), Stream.of(flags)).toList(),
                        directory.resolve("kube-apiserver.log"))
                .launchedBy(Path.of(PROGRAM))
                .start();
    }

    public void awaitReady() {
        Await.until(() -> "the API server is ready:\n" + process.output(), TestCluster.PATIENCE, () -> {
            assertThat(process.isAlive()).as(process::output).isTrue();
            try {
                return http.send(request("GET", "/readyz", ""), BodyHandlers.discarding())
                                .statusCode()
                        == 200;
            } catch (IOException _) {
                return false;
            } catch (InterruptedException _) {
                throw new CancellationException("interrupted");
            }
        });
    }

    /** Starts the controller manager without waiting for it. The caller closes it. */
    NodeProcess startControllers() throws IOException {
        Path configuration = Files.writeString(
                authority.resolveSibling("controllers.conf"), """
                apiVersion: v1
                kind: Config
                clusters: [{name: test, cluster: {server: "https://%s:%d", certificate-authority: "%s"}}]
                users: [{name: test, user: {token: %s}}]
                contexts: [{name: test, context: {cluster: test, user: test}}]
                current-context: test
                """.formatted(NodePorts.HOST, port, authority, TOKEN));
        List<String> arguments = List.of(
                "--kubeconfig=" + configuration,
                "--secure-port=0",
                "--leader-elect=false",
                "--service-account-private-key-file=" + authority.resolveSibling("server-key.pem"),
                "--flex-volume-plugin-dir=" + authority.resolveSibling("volume-plugins"));
        return new NodeProcess(arguments, authority.resolveSibling("controllers.log"))
                .launchedBy(Path.of(CONTROLLERS))
                .start();
    }

    /** Sends a request that must succeed. */
    public JsonNode send(String method, String path, String body) throws IOException, InterruptedException {
        HttpResponse<String> response = http.send(request(method, path, body), BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
        return Wire.tree(response.body().getBytes(UTF_8));
    }

    /** Sends a request that may fail. */
    HttpResponse<String> attempt(String method, String path, String body) throws IOException, InterruptedException {
        return http.send(request(method, path, body), BodyHandlers.ofString());
    }

    /** Opens a watch, and returns its events as they arrive. */
    Stream<JsonNode> events(String path) throws IOException, InterruptedException {
        return http.send(request("GET", path + "?watch=true&timeoutSeconds=1800", ""), BodyHandlers.ofLines())
                .body()
                .map(event -> Wire.tree(event.getBytes(UTF_8)));
    }

    /** Returns the types of the first events of a collection after a resource version. */
    List<String> watch(String path, String version, int count) throws IOException, InterruptedException {
        HttpRequest request = request("GET", path + "?watch=true&timeoutSeconds=60&resourceVersion=" + version, "");
        try (Stream<String> events = http.send(request, BodyHandlers.ofLines()).body()) {
            return events.limit(count)
                    .map(event -> Wire.tree(event.getBytes(UTF_8)).path("type").asText())
                    .toList();
        }
    }

    private HttpRequest request(String method, String path, String body) {
        return HttpRequest.newBuilder(URI.create("https://" + NodePorts.HOST + ":" + port + path))
                .header("Authorization", "Bearer " + TOKEN)
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body))
                .timeout(TestCluster.PATIENCE)
                .build();
    }

    @Override
    public void close() {
        process.close();
        http.shutdownNow();
    }
}
