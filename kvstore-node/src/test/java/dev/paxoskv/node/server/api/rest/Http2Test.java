package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.platform.network.RawHttp2;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests resources and pages over HTTP/2, which most clients use with HTTPS. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
@Timeout(300)
@Tag("ci")
class Http2Test extends HttpTestBase {
    private static final String AUTH = "/api/v1/auth";
    private static final String WATCH = "/api/v1/watch?key=a";

    private final HttpClient client = HttpClient.newHttpClient();

    /** Without TLS, the first request switches the connection to HTTP/2. */
    @BeforeEach
    void connect() throws Exception {
        send("GET", "/version", "");
    }

    @AfterEach
    void disconnect() {
        client.shutdownNow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/v1/cluster", "/api/v1/kv", "/q/openapi", "/q/swagger-ui/"})
    void resourcesAndPagesAreServed(String target) throws Exception {
        assertThat(send("GET", target, "").statusCode()).isEqualTo(200);
    }

    @Test
    void pagesAreServedToUsersWithAPassword() throws Exception {
        jsonRequest().body("{\"name\":\"root\",\"password\":\"secret\"}").post(AUTH + "/users");
        jsonRequest().put(AUTH + "/users/root/roles/root");
        jsonRequest().post(AUTH + "/enable").then().statusCode(200);
        assertThat(send("GET", "/api/v1/cluster", "").statusCode()).isEqualTo(401);
        String root = "Basic " + Base64.getEncoder().encodeToString("root:secret".getBytes(UTF_8));
        for (String target : List.of("/api/v1/cluster", "/q/swagger-ui/")) {
            assertThat(send("GET", target, root).statusCode()).as(target).isEqualTo(200);
        }
    }

    @Test
    void resourcesGetBodiesOfKnownAndUnknownLength() throws Exception {
        String lease = "{\"ttl\":\"60\"}";
        BodyPublisher unknown = BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(lease.getBytes(UTF_8)));
        for (BodyPublisher body : List.of(BodyPublishers.ofString(lease), unknown)) {
            HttpResponse<String> answer = send("POST", "/api/v1/leases", "", body);
            assertThat(new JsonObject(answer.body()).getString("ttl")).isEqualTo("60");
        }
    }

    @Test
    void bodiesOverTheLimitAreRejected() throws Exception {
        HttpResponse<String> answer = send("POST", AUTH + "/login", "", BodyPublishers.ofByteArray(new byte[1 << 20]));
        assertThat(answer.statusCode()).isEqualTo(413);
        assertThat(answer.body()).contains("too_large");
    }

    /** A watch is still open when its reset arrives. The server ignores the reset of a request that has ended. */
    @Test
    void aFloodOfResetsEndsTheConnection() throws Exception {
        try (RawHttp2 attacker = new RawHttp2(port(), 65_535)) {
            int watch = attacker.get(WATCH);
            attacker.awaitAnswer();
            attacker.reset(watch);
            attacker.get("/version");
            attacker.awaitAnswer();
            try {
                for (int i = 0; i < 1000; i++) {
                    attacker.reset(attacker.get(WATCH));
                }
            } catch (IOException closed) {
                // the server closed the connection before the last reset
            }
            attacker.awaitEnd();
        }
        assertThat(send("GET", "/api/v1/kv", "").statusCode()).isEqualTo(200);
        Await.until(
                "the watchers of the connection are gone",
                Duration.ofSeconds(60),
                () -> store.watches().watchers() == 0);
    }

    @Test
    void cancelingAnUnreadAnswerKeepsTheConnection() throws Exception {
        put("a", "x".repeat(100_000));
        try (RawHttp2 reader = new RawHttp2(port(), 1000)) {
            for (int i = 0; i < 10; i++) {
                int stream = i % 2 == 0 ? reader.get("/api/v1/kv/a") : reader.begin("etcdserverpb.KV/Range");
                if (i % 2 != 0) {
                    reader.sendRequest(stream, new byte[] {10, 1, 'a'});
                }
                assertThatCode(reader::awaitAnswer).as("answer %d", i).doesNotThrowAnyException();
                reader.reset(stream);
            }
        }
    }

    @Test
    void cancelingAnAnswerThatIsBeingWrittenKeepsTheConnection() throws Exception {
        put("a", "x".repeat(1_000_000));
        try (RawHttp2 reader = new RawHttp2(port(), 1000)) {
            int stream = reader.begin("etcdserverpb.KV/Range");
            reader.sendRequest(stream, new byte[] {10, 1, 'a'});
            reader.awaitAnswer();
            reader.widenAndReset(stream);
            for (int i = 0; i < 3; i++) {
                reader.get("/api/v1/kv/missing");
                assertThatCode(reader::awaitAnswer).doesNotThrowAnyException();
            }
            assertThat(reader.resets()).as("resets of a stream that is closed").isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api/v1/kv/a",
                "/api/v1/kv/missing",
                "/api/v1/kv",
                "/api/v1/search?q=x",
                "/api/v1/cluster/status",
                "/q/health",
                "/q/metrics",
                "/ui/",
                WATCH
            })
    void cancelingARequestBeforeItsAnswerKeepsTheConnection(String target) throws Exception {
        put("a", "x");
        try (RawHttp2 reader = new RawHttp2(port(), 65_535)) {
            for (int i = 0; i < 10; i++) {
                reader.getAndReset(target);
                reader.get(target);
                assertThatCode(reader::awaitAnswer).as("answer %d", i).doesNotThrowAnyException();
            }
        }
    }

    /** Empty frames never reach the limit on the size of headers. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 16_000})
    void endlessHeadersEndTheConnection(int bytesOfFrame) throws Exception {
        try (RawHttp2 attacker = new RawHttp2(port(), 65_535)) {
            // After the first request, HeadLimit has no deadline that could close the connection.
            attacker.get("/version");
            attacker.awaitAnswer();
            attacker.sendEndlessHeaders("version", 100_000, bytesOfFrame);
            attacker.awaitEnd();
        }
        assertThat(send("GET", "/api/v1/kv", "").statusCode()).isEqualTo(200);
    }

    private HttpResponse<String> send(String method, String target, String login)
            throws IOException, InterruptedException {
        return send(method, target, login, BodyPublishers.noBody());
    }

    private HttpResponse<String> send(String method, String target, String login, BodyPublisher body)
            throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + target))
                .method(method, body)
                .header("Content-Type", "application/json");
        if (!login.isEmpty()) {
            request.header("Authorization", login);
        }
        HttpResponse<String> answer = client.send(request.build(), BodyHandlers.ofString());
        assertThat(answer.version()).isEqualTo(HttpClient.Version.HTTP_2);
        return answer;
    }
}
