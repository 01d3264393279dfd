package dev.paxoskv.node.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.platform.tls.ClientTls;
import dev.paxoskv.node.platform.tls.RenewableKeys;
import dev.paxoskv.node.platform.tls.TestAuthority;
import dev.paxoskv.node.server.service.auth.TestIssuer;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.options.WatchOption;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.stub.MetadataUtils;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Streams and waiting calls of each protocol end with their credentials, and clients with new ones miss no change. */
@Tag("full")
@Timeout(300)
class CredentialLapseIT {
    /** The time in which all clients must connect. */
    private static final int LIFE_SECONDS = 15;

    private static final int LEEWAY_SECONDS = 30;
    private static final String WATCH = "{\"create_request\":{\"key\":\"YQ==\"}}";

    private final NodePorts ports = NodePorts.free(1).getFirst();
    private final TestIssuer issuer = new TestIssuer();
    private final List<AutoCloseable> opened = new ArrayList<>(List.of(issuer));
    private final List<List<String>> resumed = new ArrayList<>();
    private final Map<String, CompletableFuture<String>> ending = new LinkedHashMap<>();
    private TestAuthority authority;
    private HttpClient root;

    @TempDir
    Path directory;

    @BeforeEach
    void start() throws Exception {
        authority = new TestAuthority(directory, "cluster");
        TestAuthority.Issued own = authority.node();
        Path keys =
                Files.writeString(directory.resolve("keys.json"), issuer.keys().encode());
        NodeProcess node = new NodeProcess(
                        List.of("node", "--data", directory.resolve("data").toString()), directory.resolve("log"))
                .with(ports.variables())
                .with("PAXOSKV_TLS_CERT_FILE", own.certificate().toString())
                .with("PAXOSKV_TLS_KEY_FILE", own.key().toString())
                .with("PAXOSKV_TLS_CA_FILE", authority.certificate().toString())
                .with("PAXOSKV_OIDC_ISSUER_URL", "https://issuer.invalid")
                .with("PAXOSKV_OIDC_CLIENT_ID", TestIssuer.AUDIENCE)
                .with("PAXOSKV_OIDC_KEYS", keys.toString());
        opened.add(node.start());
        root = http(authority.user("root").client(authority), Version.HTTP_1_1);
        Await.until(
                node::output,
                TestCluster.PATIENCE,
                () -> send(root, null, "GET", url(ports.http()) + "/q/health/ready", "")
                        .join()
                        .startsWith("200"));
        for (String user : List.of("root", "oidc:alice")) {
            asRoot("POST", "auth/users", "{\"name\":\"" + user + "\",\"password\":\"secret\"}");
            asRoot("PUT", "auth/users/" + user + "/roles/root", "");
        }
        asRoot("POST", "auth/enable", "");
        asRoot("POST", "locks/lock", contender());
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : opened.reversed()) {
            each.close();
        }
    }

    @Test
    void accessEndsWithACertificateOrAToken() throws Exception {
        TestAuthority.Issued first =
                authority.issue("root", Instant.now().plusSeconds(LIFE_SECONDS), TestAuthority.Extension.ONLY_CLIENT);
        RenewableKeys keys = new RenewableKeys(first);
        AtomicReference<String> token = new AtomicReference<>(token(LIFE_SECONDS));
        connect("certificate", keys.client(authority), new AtomicReference<>());
        connect("token", ClientTls.read(authority.certificate(), null, null), token);
        List<String> written = new ArrayList<>();
        write(written);
        Await.until(
                resumed::toString, TestCluster.PATIENCE, () -> resumed.stream().allMatch(written::equals));
        keys.renew(authority.user("root"));
        token.set(token(3600));
        assertThat(ending)
                .allSatisfy((name, answer) -> assertThat(answer).as(name).isNotDone());

        Await.until(ending::toString, TestCluster.PATIENCE, () -> {
            write(written);
            return ending.values().stream().allMatch(CompletableFuture::isDone);
        });
        write(written);

        assertThat(ending)
                .allSatisfy((name, answer) -> assertThat(answer.join()).as(name).contains("has expired"));
        Await.until(
                resumed::toString, TestCluster.PATIENCE, () -> resumed.stream().allMatch(written::equals));
        assertThat(Files.readString(directory.resolve("log"))).doesNotContain("\tat ");
    }

    @Test
    void anUnknownUserLearnsWhatHasNamedIt() throws Exception {
        asRoot("DELETE", "auth/users/oidc:alice", "");
        HttpClient bob = http(authority.user("bob").client(authority), Version.HTTP_1_1);
        String me = url(ports.http()) + "/api/v1/auth/me";
        assertThat(send(bob, null, "GET", me, "").join()).startsWith("403").contains("bob", "client certificate");
        assertThat(send(bob, token(3600), "GET", me, "").join())
                .startsWith("403")
                .contains("oidc:alice", "the token is valid")
                .doesNotContain("certificate");
    }

    @Test
    void aCommandWaitsForALockBeyondItsFirstCredentials() throws Exception {
        TestAuthority.Issued first =
                authority.issue("root", Instant.now().plusSeconds(LIFE_SECONDS), TestAuthority.Extension.ONLY_CLIENT);
        Path certificate = Files.copy(first.certificate(), directory.resolve("command.pem"));
        Path key = Files.copy(first.key(), directory.resolve("command-key.pem"));
        Path token = Files.writeString(directory.resolve("token"), token(LIFE_SECONDS));
        CompletableFuture<String> lapsed =
                send(root, token(LIFE_SECONDS + 2), "GET", url(ports.http()) + "/api/v1/watch?key=a", "");
        var commands = List.of(lock("--cert=" + certificate, "--key=" + key), lock("--token-file=" + token));
        Await.until(
                "both commands wait",
                TestCluster.PATIENCE,
                () -> new JsonObject(asRoot("GET", "kv?prefix=lock/", ""))
                                .getJsonArray("items")
                                .size()
                        == 3);
        TestAuthority.Issued renewed = authority.user("root");
        Files.write(certificate, Files.readAllBytes(renewed.certificate()));
        Files.write(key, Files.readAllBytes(renewed.key()));
        Files.writeString(token, token(3600));

        assertThat(lapsed.join()).contains("has expired");
        asRoot("DELETE", "leases/" + new JsonObject(asRoot("GET", "locks/lock", "")).getString("lease"), "");
        assertThat(commands)
                .map(CompletableFuture::join)
                .allSatisfy(run -> assertThat(run.exitCode()).as(run.errors()).isZero());
        assertThat(asRoot("GET", "kv?prefix=lock/", ""))
                .as("both have released the lock")
                .contains("\"items\":[]");
    }

    private CompletableFuture<CommandLineRun> lock(String... login) {
        List<String> words = new ArrayList<>(List.of(
                "lock",
                "lock",
                "--timeout=2m",
                "--endpoints=" + url(ports.http()),
                "--cacert=" + authority.certificate()));
        words.addAll(List.of(login));
        words.addAll(List.of("--", "true"));
        return CompletableFuture.supplyAsync(
                () -> CommandLineRun.of(words.toArray(String[]::new)), Thread::startVirtualThread);
    }

    private void write(List<String> written) {
        written.add("v" + written.size());
        asRoot("PUT", "kv/a", written.getLast());
    }

    private void connect(String name, ClientTls tls, AtomicReference<String> token) throws IOException {
        for (Version version : Version.values()) {
            HttpClient client = http(tls, version);
            String api = url(ports.http()) + "/api/v1/";
            ending.put(name + " watch " + version, send(client, token.get(), "GET", api + "watch?key=a", ""));
            ending.put(
                    name + " lock " + version,
                    send(client, token.get(), "POST", api + "locks/lock?wait=60", contender()));
        }
        HttpClient client = http(tls, Version.HTTP_1_1);
        ending.put(name + " gateway watch", send(client, token.get(), "POST", url(ports.grpc()) + "/v3/watch", WATCH));
        ending.put(
                name + " gateway lock",
                send(client, token.get(), "POST", url(ports.grpc()) + "/v3/lock/lock", "{\"name\":\"bG9jaw==\"}"));
        for (int port : List.of(ports.grpc(), ports.http())) {
            Client jetcd = jetcd(port, tls, token);
            List<String> values = new CopyOnWriteArrayList<>();
            CompletableFuture<String> error = new CompletableFuture<>();
            jetcd.getWatchClient()
                    .watch(
                            ByteSequence.from("a", UTF_8),
                            WatchOption.builder().withRevision(1).build(),
                            response -> response.getEvents()
                                    .forEach(event -> values.add(
                                            event.getKeyValue().getValue().toString(UTF_8))),
                            (Throwable failure) -> error.complete(failure.toString()));
            resumed.add(values);
            ending.put(name + " jetcd " + port, error);
        }
    }

    private Client jetcd(int port, ClientTls tls, AtomicReference<String> token) throws IOException {
        ClientInterceptor login = new ClientInterceptor() {
            @Override
            public <Q, A> ClientCall<Q, A> interceptCall(
                    MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
                Metadata headers = new Metadata();
                if (token.get() != null) {
                    headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token.get());
                }
                return MetadataUtils.newAttachHeadersInterceptor(headers).interceptCall(method, options, next);
            }
        };
        Client client = Client.builder()
                .endpoints(url(port))
                .authority(ports.host())
                .interceptor(login)
                .sslContext(GrpcSslContexts.forClient()
                        .trustManager(tls.trust())
                        .keyManager(tls.keys())
                        .build())
                .build();
        opened.add(client);
        return client;
    }

    private String token(int seconds) {
        return issuer.sign(new JsonObject()
                .put("iss", "https://issuer.invalid")
                .put("aud", TestIssuer.AUDIENCE)
                .put("sub", "alice")
                .put("exp", Instant.now().getEpochSecond() + seconds - LEEWAY_SECONDS));
    }

    private String contender() {
        return "{\"lease\":\"" + new JsonObject(asRoot("POST", "leases", "{\"ttl\":\"600\"}")).getString("id") + "\"}";
    }

    private String url(int port) {
        return "https://" + ports.host() + ":" + port;
    }

    private HttpClient http(ClientTls tls, Version version) {
        HttpClient client = HttpClient.newBuilder()
                .sslContext(tls.context())
                .version(version)
                .build();
        opened.add(client::shutdownNow);
        return client;
    }

    private String asRoot(String method, String route, String body) {
        String answer = send(root, null, method, url(ports.http()) + "/api/v1/" + route, body)
                .join();
        assertThat(answer).startsWith("20");
        return answer.substring("200 ".length());
    }

    /** Returns the status and the whole body, or the failure. */
    private static CompletableFuture<String> send(
            HttpClient client, @Nullable String token, String method, String url, String body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body));
        if (token != null) {
            request.header("Authorization", "Bearer " + token);
        }
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .thenApply(response -> response.statusCode() + " " + response.body())
                .exceptionally(Throwable::toString);
    }
}
