package dev.paxoskv.node.server.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.platform.network.OneConnection;
import dev.paxoskv.node.platform.network.RawHttp2;
import dev.paxoskv.node.server.admission.Ledger;
import dev.paxoskv.node.server.admission.MemoryLimits;
import dev.paxoskv.node.server.admission.UnreadAnswers;
import dev.paxoskv.node.server.port.grpc.ClientLimits;
import dev.paxoskv.node.server.replica.space.SpaceStatus;
import io.vertx.core.http.HttpVersion;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A request to the client port means the same with each version of HTTP, and has the same limits. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RoutingTest {
    private static final String KEY = "{\"key\":\"YQ==\"}";
    private static final String WATCH = "{\"create_request\":" + KEY + "}";
    private static final String RANGE = "/etcdserverpb.KV/Range";
    private static final String RANGE_OF_A = "\0\0\0\0\3\n\1a";
    private static final String GRPC = "content-type: application/grpc";
    private static final String NEEDS_LEADER = "Grpc-Metadata-hasleader: true";
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Ledger arriving = new Ledger(() -> 24 << 20, () -> 24 << 20, () -> 0);
    private final UnreadAnswers unread = new UnreadAnswers(() -> 8 << 20, () -> 0);
    private final List<OneConnection> clients = new ArrayList<>();
    private LocalEtcd etcd;

    @BeforeEach
    void start() throws IOException {
        start(PATIENCE);
    }

    private void start(Duration arrival) throws IOException {
        etcd = new LocalEtcd(
                new ClientLimits(100, 20, 100, 10, 100, 1000, PATIENCE, new MemoryLimits(arriving, arrival, unread)));
    }

    @AfterEach
    void stop() {
        clients.forEach(OneConnection::close);
        Await.until(
                "all memory is released",
                PATIENCE,
                () -> arriving.used() + unread.ledger().used() == 0);
        etcd.close();
    }

    private OneConnection connect(HttpVersion version) {
        clients.add(new OneConnection(etcd.port, version));
        return clients.getLast();
    }

    private static String put(String value) {
        return "{\"key\":\"YQ==\",\"value\":\"" + value + "\"}";
    }

    @Test
    void grpcAndOtherRequestsShareAConnection() {
        OneConnection client = connect(HttpVersion.HTTP_2);
        Supplier<String> watch = client.begin("POST", "/v3/watch", WATCH);
        assertThat(client.ask("POST", "/v3/kv/put", put("aGVsbG8="))).startsWith("200 ");
        assertThat(client.ask("POST", RANGE, RANGE_OF_A, GRPC, "te: trailers")).contains("hello");
        assertThatThrownBy(() -> client.ask("GET", "/v3/watch", "", "upgrade: websocket"))
                .hasMessageContaining("Stream reset");
        assertThat(client.ask("GET", "/livez", "")).isEqualTo("200 ok\n");
        etcd.store.watches().close();
        assertThat(watch.get()).contains("\"created\":true", "\"code\":14");
        assertThat(connect(HttpVersion.HTTP_1_1).ask("POST", RANGE, RANGE_OF_A, GRPC))
                .startsWith("505 gRPC needs HTTP/2");
    }

    @ParameterizedTest
    @EnumSource
    void checksOfLoadBalancersFollowTheHealth(HttpVersion version) {
        OneConnection client = connect(version);
        assertThat(client.ask("HEAD", "/health", "")).isEqualTo("200 ");
        etcd.store.space(new SpaceStatus(SpaceStatus.State.NO_SPACE, 0, 9, 8, 1, List.of()));
        List<String> paths = List.of("/", "/health", "/readyz", "/v3/kv/put");
        assertThat(paths).allMatch(path -> client.ask("OPTIONS", path, "").startsWith("200 "));
        etcd.store.lead(false);
        assertThat(paths).allMatch(path -> client.ask("OPTIONS", path, "").startsWith("503 "));
        assertThat(client.ask("HEAD", "/readyz", "")).isEqualTo("503 ");
        assertThat(client.ask("OPTIONS", "/livez", "")).startsWith("200 ");
    }

    @ParameterizedTest
    @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
    void guardsAndSizesApply(HttpVersion version) {
        OneConnection client = connect(version);
        assertThat(client.ask("POST", "/v3/kv/put", KEY, "origin: https://page.example"))
                .startsWith("403 ");
        assertThat(client.ask("OPTIONS", RANGE, "", "origin: https://page.example"))
                .startsWith("403 ");
        assertThat(client.ask("GET", "/api/v1/kv/a", "")).startsWith("404 ");
        assertThat(client.ask("POST", "/v3/kv/put", "x".repeat((4 << 20) + 1))).startsWith("413 ");
        String large = "AAAA".repeat(400_000);
        assertThat(client.ask("POST", "/v3/kv/put", put(large))).startsWith("200 ");
        assertThat(client.ask("POST", "/v3/kv/range", KEY)).contains(large);
    }

    @Test
    @Tag("full")
    void eachCallCanRequireALeader() {
        OneConnection client = connect(HttpVersion.HTTP_2);
        client.ask("POST", "/v3/lease/grant", "{\"ID\":7,\"TTL\":600}");
        client.ask("POST", "/v3/election/campaign", "{\"name\":\"YQ==\",\"lease\":7}");
        List<Supplier<String>> streams = new ArrayList<>();
        streams.add(client.begin("POST", "/v3/election/observe", "{\"name\":\"YQ==\"}", NEEDS_LEADER));
        for (HttpVersion version : HttpVersion.values()) {
            streams.add(connect(version).begin("POST", "/v3/watch", WATCH, NEEDS_LEADER));
        }
        etcd.store.lead(false);
        streams.forEach(stream -> assertThat(stream.get()).startsWith("200 {").contains("etcdserver: no leader"));
        assertThat(client.ask("POST", "/v3/maintenance/status", "{}")).startsWith("200 ");
        for (String path : List.of("maintenance/status", "kv/range", "lease/keepalive", "lock/lock", "watch")) {
            assertThat(client.ask("POST", "/v3/" + path, "{}", NEEDS_LEADER))
                    .startsWith("503 ")
                    .contains("etcdserver: no leader");
        }
        etcd.store.lead(true);
        assertThat(client.ask("POST", "/v3/kv/range", KEY, NEEDS_LEADER)).startsWith("200 ");
    }

    @ParameterizedTest
    @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
    void headersCarryTheTokenAndTheDeadline(HttpVersion version) {
        OneConnection client = connect(version);
        assertThat(client.ask("POST", "/v3/watch", WATCH, "Grpc-Timeout: 50m")).contains("\"code\":4,");
        String root = "{\"name\":\"root\",\"password\":\"secret\"}";
        client.ask("POST", "/v3/auth/user/add", root);
        client.ask("POST", "/v3/auth/user/grant", "{\"user\":\"root\",\"role\":\"root\"}");
        client.ask("POST", "/v3/auth/enable", "{}");
        String token = client.ask("POST", "/v3/auth/authenticate", root).replaceAll(".*\"token\":\"|\"}", "");
        assertThat(client.ask("POST", "/v3/kv/put", KEY, "Grpc-Metadata-a-bin: AA", "Grpc-Metadata-!: x"))
                .contains("user name is empty");
        assertThat(client.ask("POST", "/v3/kv/put", KEY, "Grpc-Metadata-Token: " + token, "Grpc-Timeout: 1H"))
                .startsWith("200 ");
    }

    @Test
    void base64MayHaveLineEnds() {
        OneConnection client = connect(HttpVersion.HTTP_1_1);
        client.ask("POST", "/v3/kv/txn", "{\"success\":[{\"requestPut\":" + put("aGVs\\r\\nbG8=\\n") + "}]}");
        assertThat(client.ask("POST", "/v3/kv/range", "{\"key\":\"YQ==\\n\"}")).contains("\"aGVsbG8=\"");
        assertThat(client.ask("POST", "/v3/kv/put", put("a b"))).contains("the field value is not valid base64");
        assertThat(client.ask(
                        "POST",
                        "/v3/kv/put",
                        "{\"key\":\"YQ==\\n\",\"x\":" + "[".repeat(50_000) + "]".repeat(50_000) + "}"))
                .startsWith("400 ");
    }

    @Test
    void incompleteRequestsAreLimitedInNumberAndTime() throws IOException {
        try (RawHttp2 client = new RawHttp2(etcd.port, 1 << 16)) {
            for (int i = 0; i < 11; i++) { // one more than the share of a connection
                client.beginPost("/v3/kv/put");
            }
            client.awaitReset();
            assertThat(arriving.used()).isPositive();
            assertThat(connect(HttpVersion.HTTP_2).ask("POST", "/v3/kv/put", KEY))
                    .startsWith("200 ");
        }
        stop();
        clients.clear();
        start(Duration.ofMillis(50));
        try (RawHttp2 client = new RawHttp2(etcd.port, 1 << 16)) {
            client.beginPost("/v3/kv/put");
            client.awaitAnswer();
            assertThat(arriving.used()).isZero();
        }
    }

    @Test
    void unreadAnswersCountUntilTheirStreamIsCanceled() throws IOException {
        connect(HttpVersion.HTTP_2).ask("POST", "/v3/kv/put", put("AAAA".repeat(100_000)));
        try (RawHttp2 client = new RawHttp2(etcd.port, 0)) {
            int stream = client.beginPost("/v3/kv/range");
            client.sendBody(stream, KEY);
            client.awaitAnswer();
            assertThat(unread.ledger().used()).isBetween(300_000L, 400_000L);
            client.widenAndReset(stream);
            Await.until(
                    "the answer is released", PATIENCE, () -> unread.ledger().used() == 0);
            client.getAndReset("/health");
            client.get("/health");
            client.awaitAnswer();
        }
    }
}
