package dev.paxoskv.node.cluster;

import static dev.paxoskv.node.cluster.PathClient.OK;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.platform.tls.ClientTls;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.ClientBuilder;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.DeleteOption;
import io.etcd.jetcd.options.LeaseOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.support.Observers;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import io.grpc.netty.GrpcSslContexts;
import io.vertx.core.http.HttpVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Finite bursts of clients that have no deadlines and do not retry get no error, with half of the operator's heap. It has what
 * {@code compare-behavior} lacks: jetcd, REST, HTTP proxies, and writes that a member forwards to the leader.
 */
@Tag("full")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class BurstsIT {
    private static final String TEXT = "v".repeat(1_000_000);
    private static final ByteSequence LARGE = bytes(TEXT);
    private static final ByteSequence MEDIUM = LARGE.substring(0, 100_000);
    private static final ByteSequence SMALL = bytes("small");
    private static final int LEASE_SECONDS = 5;

    private static EveryPathCluster cluster;

    private final List<AutoCloseable> opened = new ArrayList<>();

    @TempDir
    Path directory;

    enum Via {
        PLAIN,
        TLS,
        NGINX,
        HAPROXY
    }

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        cluster = new EveryPathCluster(data, 256);
        cluster.start();
    }

    @AfterEach
    void closeClients() throws Exception {
        for (AutoCloseable each : opened.reversed()) {
            each.close();
        }
        cluster.awaitFreeBudgets();
    }

    @AfterAll
    static void stop() {
        cluster.close();
        assertThat(cluster.output()).doesNotContain("\tat ");
    }

    @ParameterizedTest
    @CsvSource({"GRPC, PLAIN", "GRPC, TLS", "GRPC, NGINX", "GRPC, HAPROXY", "GRPC_ON_HTTP_PORT, PLAIN"})
    void largeCallsOfJetcd(RequestPath path, Via via) throws Exception {
        ClientBuilder builder = jetcd(port(path, via));
        if (via == Via.TLS) {
            builder.endpoints("https://127.0.0.1:" + cluster.port(path))
                    .authority("127.0.0.1")
                    .sslContext(GrpcSslContexts.forClient()
                            .trustManager(cluster.authority.certificate().toFile())
                            .build());
        }
        Client client = open(builder);
        KV kv = client.getKVClient();
        keepingLease(client, () -> {
            allPass(64, _ -> outcome(kv.put(bytes("large"), LARGE)));
            allPass(600, _ -> outcome(kv.put(bytes("medium"), MEDIUM)));
            allPass(
                    128,
                    _ -> outcome(
                            kv.get(bytes("large")),
                            got -> got.getKvs().getFirst().getValue().equals(LARGE)));
        });
    }

    /** {@link GateIT} has these bursts in plain text. */
    @ParameterizedTest
    @CsvSource({
        "RAW_ROUTES, HTTP_1_1, TLS",
        "RAW_ROUTES, HTTP_2, TLS",
        "REST_ON_CLIENT_PORT, HTTP_2, TLS",
        "RAW_ROUTES, HTTP_2, NGINX",
        "RAW_ROUTES, HTTP_1_1, HAPROXY"
    })
    void largeRequestsOfRest(RequestPath path, HttpVersion version, Via via) throws Exception {
        ClientTls tls = via == Via.TLS ? cluster.root.client(cluster.authority) : null;
        try (PathClient client = new PathClient(cluster.vertx, path, port(path, via), version, tls)) {
            allPass(64, _ -> client.put("large", TEXT));
            allPass(128, _ -> client.get("large", TEXT));
        }
    }

    /** Together they start more calls than the 8,192 that the port takes. */
    @Test
    void smallCallsOfManyClients() {
        List<Client> clients = clients(20);
        keepingLease(
                clients.getFirst(),
                () -> allPass(20_000, i -> {
                    KV kv = clients.get(i % clients.size()).getKVClient();
                    return i % 3 == 0 ? outcome(kv.put(SMALL, SMALL)) : outcome(kv.get(SMALL));
                }));
    }

    /** The same with requests and answers that need memory, but fit into the first window of their stream. */
    @Test
    void callsOfManyClientsWithValuesOfSomeKilobytes() {
        List<Client> clients = clients(12);
        IntFunction<KV> kv = i -> clients.get(i % clients.size()).getKVClient();
        ByteSequence value = LARGE.substring(0, 6000);
        allPass(6000, i -> outcome(kv.apply(i).put(SMALL, value)));
        allPass(12_000, i -> outcome(kv.apply(i).get(SMALL)));
    }

    @Test
    void deletesReturnTheirValuesBesideABystander() {
        List<Client> clients = clients(2);
        KV consumer = clients.getFirst().getKVClient();
        KV bystander = clients.getLast().getKVClient();
        DeleteOption previous = DeleteOption.builder().withPrevKV(true).build();
        allPass(300, i -> outcome(consumer.put(bytes("job/" + i), MEDIUM)));
        allPass(
                600,
                i -> i % 2 == 0
                        ? outcome(
                                consumer.delete(bytes("job/" + i / 2), previous),
                                got -> got.getPrevKvs().getFirst().getValue().equals(MEDIUM))
                        : outcome(bystander.put(SMALL, SMALL)));
    }

    @Test
    void anImportSharesItsClientWithAHastyCaller() {
        Client client = open(jetcd(cluster.port(RequestPath.GRPC)).interceptor(new HastyTransactions()));
        KV kv = client.getKVClient();
        keepingLease(
                client,
                () -> allPass(4000, i -> {
                    var _ = hastyWrite(kv);
                    return outcome(kv.put(bytes("import/" + i), i % 20 == 0 ? MEDIUM : SMALL));
                }));
    }

    @Test
    void patientWritesPassAfterAPause() {
        KV kv = open(jetcd(cluster.port(RequestPath.GRPC)).interceptor(new HastyTransactions()))
                .getKVClient();
        allPass(1, _ -> outcome(kv.put(SMALL, SMALL)));
        cluster.nodes().forEach(NodeProcess::pause);
        try {
            for (int batch = 0; batch < 20; batch++) {
                assertThat(PathClient.burst(100, _ -> hastyWrite(kv))).doesNotContainKey(OK);
            }
        } finally {
            cluster.nodes().forEach(NodeProcess::resume);
        }
        for (int batch = 0; batch < 8; batch++) {
            allPass(300, _ -> outcome(kv.put(SMALL, SMALL)));
        }
    }

    private static void allPass(int calls, IntFunction<CompletableFuture<String>> call) {
        assertThat(PathClient.burst(calls, call)).isEqualTo(Map.of(OK, (long) calls));
    }

    private static CompletableFuture<String> outcome(CompletableFuture<?> call) {
        return outcome(call, _ -> true);
    }

    private static <T> CompletableFuture<String> outcome(CompletableFuture<T> call, Predicate<T> isRight) {
        return call.thenApply(answer -> isRight.test(answer) ? OK : "a wrong answer")
                .exceptionally(Throwable::toString);
    }

    /** The keepalives share the connection with the bursts. */
    private static void keepingLease(Client client, Runnable bursts) {
        long lease = client.getLeaseClient().grant(LEASE_SECONDS).join().getID();
        CompletableFuture<Object> renewed = new CompletableFuture<>();
        try (var _ = client.getLeaseClient().keepAlive(lease, Observers.observer(renewed::complete))) {
            renewed.join();
            bursts.run();
            assertThat(client.getLeaseClient()
                            .timeToLive(lease, LeaseOption.DEFAULT)
                            .join()
                            .getTTL())
                    .as("the lease is alive")
                    .isNotNegative();
        }
    }

    private static CompletableFuture<String> hastyWrite(KV kv) {
        return outcome(kv.txn().Then(Op.put(SMALL, SMALL, PutOption.DEFAULT)).commit());
    }

    /** Gives transactions a short deadline. */
    private static final class HastyTransactions implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            return next.newCall(
                    method,
                    "Txn".equals(method.getBareMethodName()) ? options.withDeadlineAfter(100, MILLISECONDS) : options);
        }
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }

    private static ClientBuilder jetcd(int port) {
        return Client.builder().endpoints("http://127.0.0.1:" + port).retryMaxAttempts(0);
    }

    private List<Client> clients(int number) {
        return Stream.generate(() -> open(jetcd(cluster.port(RequestPath.GRPC))))
                .limit(number)
                .toList();
    }

    private Client open(ClientBuilder builder) {
        Client client = builder.build();
        opened.add(client);
        return client;
    }

    /** The port for clients. Starts the proxy, if there is one. */
    private int port(RequestPath path, Via via) throws Exception {
        return switch (via) {
            case PLAIN, TLS -> cluster.port(path);
            case NGINX ->
                proxy(
                        """
                    daemon off; master_process off; pid nginx.pid;
                    events {}
                    http {
                      access_log off; client_max_body_size 0; keepalive_requests 100000;
                      client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
                      server { listen 127.0.0.1:FRONT http2; location / { %s://127.0.0.1:%d; } }
                    }
                    """.formatted(path.isGrpc() ? "grpc_pass grpc" : "proxy_pass http", cluster.port(path)),
                        "nginx",
                        "-p",
                        directory.toString(),
                        "-c",
                        "proxy.conf",
                        "-e",
                        "stderr");
            case HAPROXY -> proxy("""
                    global
                      maxconn 400
                      # as the manual advises, because all streams of its client must fit the budget at once
                      tune.h2.max-concurrent-streams 20
                    listen kv
                      bind 127.0.0.1:FRONT
                      mode http
                      timeout connect 1m
                      timeout client 1h
                      timeout server 1h
                      server n1 127.0.0.1:%d proto h2
                    """.formatted(cluster.port(path)), "haproxy", "-db", "-f", "proxy.conf");
        };
    }

    private int proxy(String configuration, String... command) throws Exception {
        assumeTrue(Commands.succeeds(command[0], "-v"), "skipped: needs " + command[0]);
        int front = NodePorts.free(1).getFirst().grpc();
        Files.writeString(directory.resolve("proxy.conf"), configuration.replace("FRONT", Integer.toString(front)));
        Process proxy = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        opened.add(() -> proxy.destroyForcibly().waitFor());
        try (PathClient probe = new PathClient(cluster.vertx, RequestPath.GATEWAY, front, HttpVersion.HTTP_2, null)) {
            Await.until(
                    "the proxy answers",
                    TestCluster.PATIENCE,
                    () -> !probe.ask("/version").join().outcome().equals("closed"));
        }
        return front;
    }
}
