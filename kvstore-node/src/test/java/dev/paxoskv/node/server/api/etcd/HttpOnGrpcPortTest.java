package dev.paxoskv.node.server.api.etcd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.paxoskv.node.cluster.KeptConnection;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.api.probes.EtcdProbe;
import dev.paxoskv.node.server.port.EtcdServer;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.server.replica.request.RequestException.Kind;
import dev.paxoskv.node.server.replica.space.SpaceStatus;
import io.etcd.jetcd.api.RangeRequest;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.micrometer.prometheus.PrometheusConfig;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** HTTP/1.1 on the port of the gRPC API. The expected answers are those of an etcd 3.7. */
class HttpOnGrpcPortTest {
    private static final String HEADER =
            "\"cluster_id\":\"" + Long.toUnsignedString(LocalKeyValueService.CLUSTER.value()) + "\",\"member_id\":\""
                    + Long.toUnsignedString(LocalKeyValueService.MEMBER.value()) + "\"";

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private LocalEtcd etcd;

    @BeforeEach
    void start() throws IOException {
        etcd = new LocalEtcd(0);
    }

    @AfterEach
    void stop() {
        client.shutdownNow(); // close() would wait without a limit for the end of canceled streams
        etcd.close();
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + etcd.port + path))
                .timeout(Duration.ofMinutes(2));
    }

    private HttpResponse<String> get(String path) {
        return send(request(path));
    }

    private HttpResponse<String> post(String path, String json) {
        return send(request(path).POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return client.send(request.build(), BodyHandlers.ofString());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }

    @Test
    void keysAreWrittenAndReadAsJson() {
        String key = base64("foo");
        String first = "{\"header\":{" + HEADER + ",\"revision\":\"2\",\"raft_term\":\"3\"}";
        assertThat(post("/v3/kv/put", "{\"key\":\"" + key + "\",\"value\":\"YmFy\",\"unknown\":1}")
                        .body())
                .isEqualTo(first + "}");
        HttpResponse<String> range = post("/v3/kv/range", "{\"key\":\"" + key + "\"}");
        assertThat(range.body())
                .isEqualTo(first + ",\"kvs\":[{\"key\":\"Zm9v\",\"create_revision\":\"2\",\"mod_revision\":\"2\","
                        + "\"version\":\"1\",\"value\":\"YmFy\"}],\"count\":\"1\"}");
        assertThat(range.headers().firstValue("Content-Type")).hasValue("application/json");
        assertThat(post(
                                "/v3/kv/range",
                                "{\"key\":\"AA==\",\"rangeEnd\":\"AA==\",\"limit\":1,\"sort_order\":\"DESCEND\"}")
                        .body())
                .isEqualTo(range.body());
        assertThat(post("/v3/kv/deleterange", "{\"key\":\"" + key + "\"}").body())
                .endsWith(",\"deleted\":\"1\"}");
    }

    @Test
    void fieldsThatOldClientsDoNotKnowAreRead() {
        String put = "\"success\":[{\"request_put\":{\"key\":\"YQ==\",\"value\":\"MQ==\"}}]}";
        assertThat(post("/v3/kv/txn", "{\"compare\":[{\"key\":\"YQ==\",\"target\":\"LEASE\",\"lease\":\"7\"}]," + put)
                        .body())
                .doesNotContain("succeeded");
        assertThat(post("/v3/kv/txn", "{\"compare\":[{\"key\":\"YQ==\",\"target\":\"LEASE\",\"lease\":\"0\"}]," + put)
                        .body())
                .contains("\"succeeded\":true", "{\"response_put\":{\"header\":{\"revision\":\"2\"}}}");
        assertThat(post("/v3/maintenance/status", "{}").body())
                .contains("\"version\":\"3.7.", "\"storageVersion\":\"3.7.", "\"downgradeInfo\":{}");
        assertThat(post("/v3/maintenance/hashkv", "{}").body()).contains("\"hash_revision\":\"2\"");
        assertThat(post("/v3/auth/status", "").body()).contains("\"authRevision\":\"1\"");
        assertThat(post("/v3/cluster/member/list", "{\"linearizable\":true}").body())
                .contains("\"peerURLs\":[\"http://127.0.0.1:3000\"]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '^',
            value = {
                "kv/put | {} | 400 | {\"code\":3,\"message\":\"etcdserver: key is not provided\"}",
                "kv/range | {\"key\":\"YQ==\",\"revision\":\"9\"} | 400 |"
                        + " {\"code\":11,\"message\":\"etcdserver: mvcc: required revision is a future revision\"}",
                "cluster/member/promote | {\"ID\":\"7\"} | 404 | {\"code\":5,\"message\":\"etcdserver: member not"
                        + " found\"}",
                "auth/enable | {} | 400 | {\"code\":9,\"message\":\"etcdserver: root user does not exist\"}",
                "nothing | {} | 404 | {\"code\":5,\"message\":\"Not Found\"}",
            })
    void errorsHaveTheCodeAndTheTextOfGrpc(String path, String json, int status, String error) {
        HttpResponse<String> answer = post("/v3/" + path, json);
        assertThat(answer.body()).isEqualTo(error);
        assertThat(answer.statusCode()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '^',
            value = {
                "{\"key\":",
                "[]",
                "{\"key\":\"!!\"}",
                "{\"limit\":\"x\"}",
                "x",
                "{\"key\":{}}",
                "{\"key\":[1,2]}",
                "{\"limit\":{}}",
                "{\"keys_only\":[]}",
                "{\"key\" 1}",
                "{\"key\":\"\\ud83d\"}"
            })
    void rejectsInvalidMessages(String json) {
        HttpResponse<String> answer = post("/v3/kv/range", json);
        assertThat(answer.body())
                .startsWith("{\"code\":3,\"message\":")
                .doesNotContain("Exception", "java", "gson", "Json");
        assertThat(answer.statusCode()).isEqualTo(400);
    }

    @Test
    void servesThePathOfOlderClients() {
        assertThat(post("/v3beta/kv/put", "\uFEFF{\"key\":\"YQ==\",\"value\":\"MQ==\"}")
                        .statusCode())
                .isEqualTo(200);
        assertThat(post("/v3beta/kv/range", "{\"key\":\"YQ==\"}").body()).contains("\"value\":\"MQ==\"");
    }

    @Test
    void rejectsANameThatIsNotUtf8() {
        byte[] latin = "{\"name\":\"caf\u00e9\"}".getBytes(ISO_8859_1);
        assertThat(send(request("/v3/auth/role/add").POST(HttpRequest.BodyPublishers.ofByteArray(latin)))
                        .body())
                .contains("not valid UTF-8");
        assertThat(post("/v3/auth/role/add", "{\"name\":\"\\ud83d\"}").body()).contains("only half of a character");
        assertThat(etcd.store.auth().roles()).isEmpty();
    }

    @Test
    void aStreamingCallHandlesEachMessageOfTheBody() {
        post("/v3/lease/grant", "{\"ID\":11,\"TTL\":600}");
        post("/v3/lease/grant", "{\"ID\":12,\"TTL\":700}");
        assertThat(post("/v3/lease/keepalive", "{\"ID\":\"11\"}\n{\"ID\":12}\n").body())
                .hasLineCount(2)
                .contains("\"ID\":\"11\",\"TTL\":\"600\"", "\"ID\":\"12\",\"TTL\":\"700\"");
        assertThat(post("/v3/lease/keepalive", "{\"ID\":\"11\"}".repeat(1100)).body())
                .hasLineCount(1100);
        assertThat(post("/v3/lease/keepalive", "{\"ID\":\"11\"}\n{\"ID\":").body())
                .contains("not valid JSON at line 2");
        assertThat(post("/v3/lease/keepalive", "{}".repeat(10_001)).body()).contains("more than 10000 messages");
    }

    @Test
    void anErrorInAStreamHasAnHttpCode() throws Exception {
        HttpRequest.Builder watch = request("/v3/watch")
                .POST(HttpRequest.BodyPublishers.ofString("{\"create_request\":{\"key\":\"YQ==\"}}".repeat(2)));
        try (Stream<String> answers =
                client.send(watch.build(), BodyHandlers.ofLines()).body()) {
            Iterator<String> lines = answers.iterator();
            assertThat(lines.next()).contains("\"created\":true");
            assertThat(lines.next()).contains("\"created\":true");
            etcd.store.watches().close();
            assertThat(lines.next())
                    .startsWith("{\"error\":{\"code\":14,")
                    .contains("\"grpc_code\":14", "\"http_code\":503");
        }
    }

    @Test
    void aChangeOfThePasswordNeverMakesTheEmptyOneValid() {
        String hash = base64("$2b$05$1fir.VaVXSqGTdF9TR2BzuQ83bHRTK/5EzNfOjXe6iFIZwrnC8sSG"); // of "secret"
        for (String user : List.of("root", "empty", "hashed", "again")) {
            post("/v3/auth/user/add", "{\"name\":\"" + user + "\",\"password\":\"old\"}");
        }
        post("/v3/auth/user/add", "{\"name\":\"added\",\"hashedPassword\":\"" + hash + "\"}");
        post("/v3/auth/user/changepw", "{\"name\":\"empty\",\"password\":\"\"}");
        post("/v3/auth/user/changepw", "{\"name\":\"hashed\",\"hashedPassword\":\"" + hash + "\"}");
        post("/v3/auth/user/changepw", "{\"name\":\"again\"}");
        post("/v3/auth/user/changepw", "{\"name\":\"again\",\"password\":\"secret\"}");
        assertThat(post("/v3/auth/user/changepw", "{\"name\":\"root\",\"hashedPassword\":\"YQ==\"}")
                        .body())
                .contains("invalid hashedPassword");
        post("/v3/auth/user/grant", "{\"user\":\"root\",\"role\":\"root\"}");
        post("/v3/auth/enable", "{}");

        List<String> users = List.of("root", "empty", "hashed", "again", "added");
        assertThat(users).filteredOn(user -> logsIn(user, "")).isEmpty();
        assertThat(users).filteredOn(user -> logsIn(user, "old")).containsExactly("root");
        assertThat(users).filteredOn(user -> logsIn(user, "secret")).containsExactly("hashed", "again", "added");
    }

    private boolean logsIn(String user, String password) {
        return post("/v3/auth/authenticate", "{\"name\":\"" + user + "\",\"password\":\"" + password + "\"}")
                        .statusCode()
                == 200;
    }

    @Test
    void aTransactionWithOnlyComparisonsNeedsAQuorum() {
        etcd.store.failWith(Kind.NO_LEADER);
        assertThat(post("/v3/kv/txn", "{\"compare\":[{\"key\":\"YQ==\",\"version\":\"0\"}]}")
                        .body())
                .contains("etcdserver: no leader");
    }

    @Test
    void reportsUnavailableCluster() {
        etcd.store.failWith(Kind.NO_LEADER);
        HttpResponse<String> answer = post("/v3/kv/put", "{\"key\":\"YQ==\"}");
        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(answer.body()).isEqualTo("{\"code\":14,\"message\":\"etcdserver: no leader\"}");
    }

    @Test
    void aStreamHasALineForEachMessage() {
        post("/v3/kv/put", "{\"key\":\"YQ==\"}");
        List<String> lines =
                post("/v3/maintenance/snapshot", "{}").body().lines().toList();
        assertThat(lines).hasSizeGreaterThan(1).allMatch(line -> line.startsWith("{\"result\":{\"header\":"));
    }

    @Test
    void aWatchLastsUntilTheClientCloses() throws Exception {
        post("/v3/kv/put", "{\"key\":\"YQ==\",\"value\":\"MQ==\"}");
        HttpRequest.Builder watch = request("/v3/watch")
                .POST(HttpRequest.BodyPublishers.ofString(
                        "{\"create_request\":{\"key\":\"YQ==\",\"start_revision\":\"2\",\"watch_id\":\"5\"}}"));
        try (Stream<String> answers =
                client.send(watch.build(), BodyHandlers.ofLines()).body()) {
            Iterator<String> lines = answers.iterator();
            assertThat(lines.next()).startsWith("{\"result\":{").endsWith("\"watch_id\":\"5\",\"created\":true}}");
            assertThat(lines.next()).contains("\"events\":[{\"kv\":{\"key\":\"YQ==\"", "\"value\":\"MQ==\"");
            post("/v3/kv/deleterange", "{\"key\":\"YQ==\"}");
            assertThat(lines.next()).contains("\"type\":\"DELETE\"", "\"mod_revision\":\"3\"");
        }
    }

    @Test
    void probesAndMetricsAreServed() {
        assertThat(get("/version").body()).contains("\"etcdserver\":\"3.7.", "\"etcdcluster\":\"3.7.", "\"storage\"");
        assertThat(get("/health").body()).isEqualTo("{\"health\":\"true\",\"reason\":\"\"}");
        assertThat(get("/livez").body()).isEqualTo("ok\n");
        assertThat(get("/readyz").body()).isEqualTo("ok\n");
        assertThat(get("/nothing").statusCode()).isEqualTo(404);
        assertThat(get("/metrics").statusCode()).as("no registry collects yet").isEqualTo(503);
        assertThat(post("/health", "").statusCode()).isEqualTo(405);
        assertThat(get("/v3/kv/put").statusCode()).isEqualTo(501);
        etcd.store.lead(false);
        assertThat(get("/health").statusCode()).isEqualTo(503);
        assertThat(get("/health?serializable=true").statusCode()).isEqualTo(200);
        assertThat(get("/readyz").statusCode()).isEqualTo(503);
        assertThat(get("/livez").statusCode()).isEqualTo(200);
    }

    @Test
    void bothProtocolsHaveRoomForALongToken() {
        String token = "a".repeat(16 << 10);
        assertThat(send(request("/version").header("Authorization", token)).statusCode())
                .isEqualTo(200);
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
        try (EtcdConnection grpc = new EtcdConnection(etcd.port)) {
            RangeRequest range = RangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("a"))
                    .build();
            assertThat(grpc.kv()
                            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                            .range(range)
                            .getCount())
                    .isZero();
        }
    }

    @Test
    void aCheckMakesItsReadAlthoughTheNodeBelievesInItsLeader() {
        etcd.store.failWith(RequestException.Kind.NO_LEADER);
        assertThat(List.of("/readyz", "/readyz/linearizable_read"))
                .map(path -> get(path).statusCode())
                .containsOnly(503);
        assertThat(List.of("/readyz?exclude=linearizable_read", "/readyz/serializable_read", "/livez", "/health"))
                .map(path -> get(path).statusCode())
                .containsOnly(200);
        etcd.store.failWith(null);
        assertThat(get("/readyz").statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"/livez/serializable_read", "/readyz/serializable_read"})
    void aLocalCheckDependsOnAStaleRead(String path) {
        NodeStatus status = etcd.store.status();
        EtcdProbe probe = EtcdProbe.of(path, false, List.of(), status).orElseThrow();
        assertThat(List.of(Consistency.STALE, Consistency.LINEARIZABLE))
                .map(working -> probe.confirmed(
                                path,
                                List.of(),
                                status,
                                read -> CompletableFuture.completedFuture(read.equals(working)))
                        .join()
                        .good())
                .containsExactly(true, false);
    }

    @Test
    void readinessHasSingleChecks() {
        List<String> checks = List.of("linearizable_read", "serializable_read", "data_corruption", "non_learner");
        assertThat(checks).map(check -> get("/readyz/" + check).body()).containsOnly("ok\n");
        assertThat(get("/readyz/nothing").statusCode()).isEqualTo(404);
        etcd.store.lead(false);
        assertThat(checks).map(check -> get("/readyz/" + check).statusCode()).containsExactly(503, 200, 200, 200);
        assertThat(get("/readyz?exclude=linearizable_read").statusCode()).isEqualTo(200);
        etcd.store.state(NodeStatus.State.REPAIRING);
        assertThat(checks).map(check -> get("/readyz/" + check).statusCode()).containsExactly(503, 503, 503, 200);
        assertThat(get("/livez/serializable_read").statusCode()).isEqualTo(200);
    }

    @Test
    void healthReportsANodeWithoutSpace() {
        etcd.store.space(new SpaceStatus(SpaceStatus.State.NO_SPACE, 0, 9, 8, 1, List.of(LocalKeyValueService.MEMBER)));
        HttpResponse<String> health = get("/health");
        assertThat(health.statusCode()).isEqualTo(503);
        assertThat(health.body()).isEqualTo("{\"health\":\"false\",\"reason\":\"ALARM NOSPACE\"}");
        assertThat(get("/health?exclude=NOSPACE").statusCode()).isEqualTo(200);
        assertThat(get("/health?serializable=true").statusCode()).isEqualTo(200);
        assertThat(get("/readyz").statusCode()).isEqualTo(200);
    }

    @Test
    @SuppressWarnings("deprecation") // the registry of Quarkus
    void metricsAreThoseOfTheRegistry() {
        etcd.meters.add(new PrometheusMeterRegistry(PrometheusConfig.DEFAULT));
        post("/v3/kv/put", "{\"key\":\"YQ==\"}");
        HttpResponse<String> metrics = get("/metrics");
        assertThat(metrics.statusCode()).isEqualTo(200);
        assertThat(metrics.headers().firstValue("Content-Type")).hasValue("text/plain; version=0.0.4; charset=utf-8");
        assertThat(metrics.body()).contains("paxoskv_requests_total{api=\"etcd\",operation=\"put\",outcome=\"ok\"");
    }

    @Test
    void webPagesAreRejected() {
        String put = "{\"key\":\"YQ==\"}";
        for (String header : List.of("Origin", "Sec-Fetch-Site")) {
            assertThat(send(request("/v3/kv/put")
                                    .header(header, "same-origin")
                                    .POST(HttpRequest.BodyPublishers.ofString(put)))
                            .statusCode())
                    .isEqualTo(403);
        }
        assertThat(post("/v3/kv/range", put).body()).doesNotContain("kvs");
        assertThat(etcd.audited.remove())
                .contains("\"event\":\"rejected\"", "\"api\":\"etcd\"", "\"client\":\"127.0.0.1:")
                .contains("\"request\":\"POST /v3/kv/put\"", "\"status\":\"403\"");
    }

    /** A web page whose domain points to the node sends no other header that names the page. */
    @Test
    void unknownHostNamesAreRejected() throws IOException {
        assertThat(exchange("GET /metrics HTTP/1.1\r\nHost: evil.example:5000\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 421 ")
                .contains("evil.example", "paxoskv.allowed-hosts");
        assertThat(etcd.audited.remove()).contains("GET /metrics", "\"status\":\"421\"");
        for (String known : List.of("Host: kv.example.org:5000", "Host: [::1]:5000", "Host: n1", "X: no host")) {
            assertThat(exchange("GET /version HTTP/1.1\r\n" + known + "\r\nConnection: close\r\n\r\n"))
                    .as(known)
                    .startsWith("HTTP/1.1 200 ");
        }
    }

    /** A proxy could take the length from the other header, and so see other requests than the node. */
    @Test
    void aRequestWithTwoLengthsIsRejected() throws IOException {
        String head = "POST /v3/kv/put HTTP/1.1\r\nHost: x\r\nContent-Length: 4\r\nTransfer-Encoding: chunked\r\n\r\n";
        assertThat(exchange(head + "0\r\n\r\nGET /version HTTP/1.1\r\n\r\n"))
                .startsWith("HTTP/1.1 400 ")
                .doesNotContain("etcdserver");
    }

    private String exchange(String request) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), etcd.port)) {
            socket.setSoTimeout(120_000);
            socket.getOutputStream().write(request.getBytes(ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        }
    }

    @Test
    void rejectsTooLargeBodyAndKeepsTheConnection() {
        assertThat(post("/v3/kv/put", "x".repeat((4 << 20) + 1)).statusCode()).isEqualTo(413);
        String value = Base64.getEncoder().encodeToString(new byte[1 << 20]);
        assertThat(post("/v3/kv/put", "{\"key\":\"YQ==\",\"value\":\"" + value + "\"}")
                        .statusCode())
                .isEqualTo(200);
        assertThat(post("/v3/kv/range", "{\"key\":\"YQ==\"}").body()).contains(value);
    }

    @Test
    void servesGrpcOnTheSamePort() {
        post("/v3/kv/put", "{\"key\":\"YQ==\",\"value\":\"MQ==\"}");
        try (EtcdConnection grpc = new EtcdConnection(etcd.port)) {
            assertThat(grpc.kv()
                            .range(RangeRequest.newBuilder()
                                    .setKey(com.google.protobuf.ByteString.copyFromUtf8("a"))
                                    .build())
                            .getCount())
                    .isEqualTo(1);
        }
    }

    @Test
    void theFirstBytesMayArriveOneByOne() throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), etcd.port)) {
            socket.setSoTimeout(120_000);
            socket.setTcpNoDelay(true);
            for (byte b : "POST /v3/kv/put HTTP/1.1\r\nContent-Length: 0\r\n\r\n".getBytes(ISO_8859_1)) {
                socket.getOutputStream().write(b);
            }
            assertThat(untilBlankLine(socket.getInputStream())).startsWith("HTTP/1.1 400 ");
        }
    }

    @Test
    void rejectsUnknownProtocolAndClosesTheConnection() throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), etcd.port)) {
            socket.setSoTimeout(120_000);
            socket.getOutputStream().write("PRinted matter\r\n\r\n".getBytes(ISO_8859_1));
            assertThat(new String(socket.getInputStream().readAllBytes(), ISO_8859_1))
                    .startsWith("HTTP/1.1 400 ");
        }
    }

    @Test
    void aStoppedServerLeavesNoConnection() throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), etcd.port)) {
            socket.setSoTimeout(120_000);
            socket.getOutputStream().write("GET /version HTTP/1.1\r\n\r\n".getBytes(ISO_8859_1));
            assertThat(untilBlankLine(socket.getInputStream())).startsWith("HTTP/1.1 200 ");
            long begun = System.nanoTime();
            etcd.close();
            assertThat(Duration.ofNanos(System.nanoTime() - begun))
                    .isLessThan(Duration.ofSeconds(TimeUnit.MINUTES.toSeconds(1)));
            while (socket.getInputStream().read() >= 0) {
                // the rest of the answer
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anIdleConnectionHasTimeForALastRequest(boolean asks) throws Exception {
        EtcdServer server = etcd.server();
        try (KeptConnection kept = new KeptConnection(server.start("127.0.0.1", 0))) {
            int usual = kept.put("k", "v");
            assertThat(kept.hasEnded()).isFalse();
            server.drain(asks ? Duration.ofHours(1) : Duration.ofMillis(1));
            if (asks) {
                // the first one can overtake the event of the drain
                while (!kept.hasEnded()) {
                    assertThat(kept.put("k", "v")).isEqualTo(usual);
                }
            }
            assertThat(kept.endsQuietly()).isTrue();
        } finally {
            server.stop(Duration.ZERO);
        }
    }

    private static String untilBlankLine(InputStream in) throws IOException {
        ByteArrayOutputStream head = new ByteArrayOutputStream();
        while (!head.toString(ISO_8859_1).endsWith("\r\n\r\n")) {
            head.write(in.read());
        }
        return head.toString(ISO_8859_1);
    }
}
