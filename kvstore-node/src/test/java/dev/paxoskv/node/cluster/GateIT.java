package dev.paxoskv.node.cluster;

import static dev.paxoskv.node.cluster.PathClient.OK;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.platform.tls.ClientTls;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.HostAndPort;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/** Each rule of the gate on each {@link RequestPath}, over HTTP/1.1 and HTTP/2. */
@Tag("full")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class GateIT {
    private static final String LARGE = "v".repeat(1_000_000);

    /** With a heap of 128 MiB, a port has at most 16 MiB for requests and 32 MiB for answers. */
    private static final int WRITES = 48;

    private static final int READS = 96;

    private static EveryPathCluster cluster;

    enum Rule {
        NONE,
        FOREIGN_ORIGIN,
        UNKNOWN_HOST,
        NEVER_FITS,
        CLASS_LIMIT,
        LARGE_WRITES,
        LARGE_READS,
        NO_LOGIN,
        REVOKED,
        NO_CERTIFICATE,
        NODE_IS_OUT
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        cluster = new EveryPathCluster(directory, 128);
        cluster.start();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** A cell has the outcome, or in parentheses why the rule cannot apply. The last rows lock the cluster down, so the order matters. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # rule         | gRPC                | gRPC on HTTP port   | gateway | REST on client port | raw    | token  | resources
            NONE           | OK                  | OK                  | OK      | OK                  | OK     | OK     | OK
            FOREIGN_ORIGIN | (no page sends it)  | (no page sends it)  | 403     | 403                 | 403    | 403    | 403
            UNKNOWN_HOST   | (no page sends it)  | (no page sends it)  | 421     | 421                 | 421    | 421    | 421
            NEVER_FITS     | RESOURCE_EXHAUSTED  | RESOURCE_EXHAUSTED  | 413     | 413                 | 413    | 413    | 413
            CLASS_LIMIT    | RESOURCE_EXHAUSTED  | RESOURCE_EXHAUSTED  | 429     | 429                 | 429    | 503    | 429
            LARGE_WRITES   | OK                  | OK                  | OK      | OK                  | OK     | OK     | OK
            LARGE_READS    | OK                  | OK                  | OK      | OK                  | OK     | OK     | OK
            NO_LOGIN       | INVALID_ARGUMENT    | INVALID_ARGUMENT    | 400     | 401                 | 401    | 401    | 401
            REVOKED        | UNAVAILABLE         | UNAVAILABLE         | closed  | closed              | closed | closed | closed
            NO_CERTIFICATE | UNAUTHENTICATED     | UNAUTHENTICATED     | 401     | 403                 | 403    | 403    | 403
            NODE_IS_OUT    | UNAVAILABLE         | UNAVAILABLE         | 503     | (its process exits) | 503    | 503    | 503
            """)
    void eachRuleHoldsOnEachPath(Rule rule, ArgumentsAccessor row) throws Exception {
        switch (rule) {
            case NONE ->
                expect(
                        row,
                        null,
                        client -> completedFuture(client.put("served", "v").join()));
            case FOREIGN_ORIGIN ->
                expect(
                        row,
                        null,
                        client ->
                                forbidden(client.with(head -> head.putHeader("Origin", "https://other.example.org"))));
            case UNKNOWN_HOST ->
                expect(
                        row,
                        null,
                        client -> forbidden(
                                client.with(head -> head.authority(HostAndPort.create("other.example.org", 80)))));
            case NEVER_FITS ->
                expect(
                        row,
                        null,
                        client -> completedFuture(
                                client.put("rejected/large", LARGE.repeat(5)).join()));
            case CLASS_LIMIT -> limitOfClass(row);
            case LARGE_WRITES -> expect(row, null, GateIT::largeWrites);
            case LARGE_READS -> {
                cluster.change("PUT", "kv/large", LARGE);
                expect(row, null, client -> burst(READS, () -> client.get("large", LARGE)));
                cluster.awaitFreeBudgets();
            }
            case NO_LOGIN -> {
                cluster.requireLogins();
                expect(row, null, GateIT::forbidden);
                cluster.change("POST", "auth/disable", "");
            }
            case REVOKED -> expect(row, cluster.revoked.client(cluster.authority), GateIT::forbidden);
            case NO_CERTIFICATE -> {
                cluster.requireCertificates();
                expect(row, ClientTls.read(cluster.authority.certificate(), null, null), GateIT::forbidden);
            }
            case NODE_IS_OUT -> removedNode(row);
        }
        assertThat(cluster.administer("get", "--prefix", "rejected/"))
                .as("nothing was done")
                .doesNotContain("rejected/");
    }

    private static CompletableFuture<String> forbidden(PathClient client) {
        return client.put("rejected/small", "v");
    }

    /** Writers with the same token conflict, after the node has read their values. */
    private static CompletableFuture<String> largeWrites(PathClient client) {
        return burst(
                WRITES,
                () -> client.put("large", LARGE)
                        .thenApply(outcome ->
                                client.path == RequestPath.TOKEN_ROUTES && outcome.equals("409") ? OK : outcome));
    }

    private static CompletableFuture<String> burst(int calls, Supplier<CompletableFuture<String>> call) {
        Map<String, Long> outcomes = PathClient.burst(calls, _ -> call.get());
        return completedFuture(outcomes.equals(Map.of(OK, (long) calls)) ? OK : outcomes.toString());
    }

    private static void limitOfClass(ArgumentsAccessor row) throws Exception {
        cluster.change(
                "PUT", "admin/classes/slow", "{\"prefixes\":[\"debt\",\"rejected/slow\"],\"max_bytes_per_second\":1}");
        for (RequestPath toEachMember : List.of(RequestPath.REST_ON_CLIENT_PORT, RequestPath.RAW_ROUTES)) {
            try (PathClient client = cluster.client(toEachMember, HttpVersion.HTTP_1_1, null)) {
                assertThat(client.put("debt", LARGE).join()).isEqualTo(OK);
            }
        }
        int rejected = expect(row, null, client -> client.put("rejected/slow", "v"));
        assertThat(cluster.metric("paxoskv_rejections_total{limit=\"class\"")).isEqualTo(rejected);
        cluster.change("DELETE", "admin/classes/slow", "");
    }

    private static void removedNode(ArgumentsAccessor row) throws Exception {
        ClientTls root = cluster.root.client(cluster.authority);
        cluster.administer("member", "remove", "learner");
        try (PathClient client = cluster.client(RequestPath.RESOURCES, HttpVersion.HTTP_1_1, root)) {
            Await.until(
                    "the learner knows of its removal",
                    TestCluster.PATIENCE,
                    () -> client.ask("/api/v1/cluster").join().text().contains("\"state\":\"removed\""));
        }
        expect(row, root, GateIT::forbidden);
    }

    /** Compares the outcome of a new client for each path and version with its cell. Returns the number of clients. */
    private static int expect(
            ArgumentsAccessor row, @Nullable ClientTls tls, Function<PathClient, CompletableFuture<String>> request) {
        record Cell(String expected, CompletableFuture<String> outcome) {}
        Map<PathClient, Cell> cells = new LinkedHashMap<>();
        int column = 1;
        for (RequestPath path : RequestPath.values()) {
            String expected = String.valueOf(row.getString(column++));
            for (HttpVersion version : List.of(HttpVersion.HTTP_1_1, HttpVersion.HTTP_2)) {
                if (!expected.startsWith("(") && (version == HttpVersion.HTTP_2 || !path.isGrpc())) {
                    PathClient client = cluster.client(path, version, tls);
                    cells.put(client, new Cell(expected, request.apply(client)));
                }
            }
        }
        SoftAssertions.assertSoftly(softly -> cells.forEach((client, cell) -> {
            try (client) {
                softly.assertThat(cell.outcome().join()).as(client.toString()).isEqualTo(cell.expected());
            }
        }));
        return cells.size();
    }
}
