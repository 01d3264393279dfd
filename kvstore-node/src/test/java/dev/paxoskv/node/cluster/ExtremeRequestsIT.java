package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Futures;
import com.google.protobuf.ByteString;
import com.google.protobuf.util.JsonFormat;
import dev.paxoskv.etcd.AuthGrpc;
import dev.paxoskv.etcd.AuthRoleAddRequest;
import dev.paxoskv.etcd.AuthRoleGrantPermissionRequest;
import dev.paxoskv.etcd.AuthUserAddRequest;
import dev.paxoskv.etcd.AuthUserGrantRoleRequest;
import dev.paxoskv.etcd.CampaignRequest;
import dev.paxoskv.etcd.ClusterGrpc;
import dev.paxoskv.etcd.Compare;
import dev.paxoskv.etcd.ElectionGrpc;
import dev.paxoskv.etcd.FollowGrpc;
import dev.paxoskv.etcd.HealthGrpc;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.LeaseGrantRequest;
import dev.paxoskv.etcd.LeaseGrpc;
import dev.paxoskv.etcd.LockGrpc;
import dev.paxoskv.etcd.MaintenanceGrpc;
import dev.paxoskv.etcd.Permission;
import dev.paxoskv.etcd.PutRequest;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.etcd.RequestOp;
import dev.paxoskv.etcd.SessionsGrpc;
import dev.paxoskv.etcd.TxnRequest;
import dev.paxoskv.etcd.UserAddOptions;
import dev.paxoskv.etcd.WatchCreateRequest;
import dev.paxoskv.etcd.WatchGrpc;
import dev.paxoskv.etcd.WatchRequest;
import dev.paxoskv.node.cluster.ExtremeRequests.Shape;
import dev.paxoskv.node.platform.network.RawHttp2;
import dev.paxoskv.node.simulation.Tier;
import dev.paxoskv.node.statemachine.command.RequestSize;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends requests at and beyond the limits to a node with the smallest supported heap. Each is served or rejected, and the node keeps
 * serving. The first test fills the memory for users and roles, so the others run beside them.
 */
@Tag("full")
@Timeout(900)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ExtremeRequestsIT {
    private static final int CLIENTS = 16;
    private static final int ROUNDS = Tier.size(1, 3);

    /** Nearly the most that this heap allows, whichever part of it the collector reserves. */
    private static final int OPERATIONS = 3500;

    private static final RequestSize LARGEST = new RequestSize(RequestSize.DEFAULT.bytes(), OPERATIONS);

    /** Observe has the request of Leader, and no answer until there is a leader. */
    private static final List<MethodDescriptor<?, ?>> METHODS = Stream.of(
                    KVGrpc.getServiceDescriptor(),
                    WatchGrpc.getServiceDescriptor(),
                    LeaseGrpc.getServiceDescriptor(),
                    LockGrpc.getServiceDescriptor(),
                    ElectionGrpc.getServiceDescriptor(),
                    ClusterGrpc.getServiceDescriptor(),
                    MaintenanceGrpc.getServiceDescriptor(),
                    AuthGrpc.getServiceDescriptor(),
                    FollowGrpc.getServiceDescriptor(),
                    SessionsGrpc.getServiceDescriptor(),
                    HealthGrpc.getServiceDescriptor())
            .flatMap(service -> service.getMethods().stream())
            .filter(method -> !"Observe".equals(method.getBareMethodName()))
            .toList();

    /** These get a burst of each shape, because their requests have lists. */
    private static final List<MethodDescriptor<?, ?>> WITH_LISTS = List.of(
            KVGrpc.getTxnMethod(),
            WatchGrpc.getWatchMethod(),
            ClusterGrpc.getMemberUpdateMethod(),
            FollowGrpc.getApplyMethod(),
            FollowGrpc.getReplaceUsersMethod());

    private record Route(String method, String path, String opening, String element) {}

    private static final List<Route> ROUTES = List.of(
            new Route("POST", "/v3/kv/txn", "{\"compare\":", "{}"),
            new Route("POST", "/v3/kv/range", "{\"key\":", "0"),
            new Route("POST", "/v3/watch", "{\"create_request\":{\"filters\":", "0"),
            new Route("POST", "/v3/cluster/member/update", "{\"peerURLs\":", "\"%\""),
            new Route("POST", "/v3/auth/user/delete", "{\"name\":", "0"),
            new Route("POST", "/api/v1/txn", "{\"success\":", "{}"),
            new Route("POST", "/api/v1/decode", "{\"items\":", "{}"),
            new Route("PUT", "/api/v1/admin/classes/extreme", "{\"users\":", "\"%\""),
            new Route("POST", "/api/v1/auth/login", "{\"name\":", "0"));

    private static final MethodDescriptor.Marshaller<byte[]> RAW = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(byte[] request) {
            return new ByteArrayInputStream(request);
        }

        @Override
        public byte[] parse(InputStream ignored) {
            return new byte[0];
        }
    };

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static TestCluster cluster;
    private static Member node;
    private static ManagedChannel httpPort;

    private final ExtremeRequests requests = new ExtremeRequests(1);

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster = TestCluster.in(directory)
                .with("PAXOSKV_JAVA_OPTS", "-Xmx128m -XX:TieredStopAtLevel=1")
                .with("PAXOSKV_MAX_TXN_OPS", Integer.toString(OPERATIONS))
                .with("PAXOSKV_REQUEST_TIMEOUT", "60s")
                .clientTimeout(TestCluster.PATIENCE)
                .build(1);
        node = cluster.start().member(0);
        httpPort = NettyChannelBuilder.forAddress(
                        node.ports().host(), node.ports().http())
                .usePlaintext()
                .build();
    }

    @AfterAll
    static void stop() {
        httpPort.shutdownNow();
        cluster.close();
    }

    @AfterEach
    void theNodeKeepsServing() {
        assertThat(node.process().output()).doesNotContain("OutOfMemoryError", "StackOverflowError", "nternal error");
        node.process().await("the node serves", () -> node.http().isReady());
        PutRequest put = PutRequest.newBuilder().setKey(text("after")).build();
        assertThat(node.grpc().stub().put(put).getHeader().getRevision()).isPositive();
    }

    @Test
    @Order(1)
    void usersAndRolesAtTheirLimitsFitAndTheirProductsAreRejected() throws Exception {
        AuthGrpc.AuthFutureStub auth = AuthGrpc.newFutureStub(node.grpc().channel());
        int many = Tier.size(1500, 10_000);
        inBatches(
                many,
                i -> auth.roleAdd(
                        AuthRoleAddRequest.newBuilder().setName("r" + i).build()));
        inBatches(1000, i -> auth.roleGrantPermission(grant("r0", "app/" + i)));
        inBatches(
                many,
                i -> auth.userAdd(AuthUserAddRequest.newBuilder()
                        .setName("u" + i)
                        .setOptions(UserAddOptions.newBuilder().setNoPassword(true))
                        .build()));
        inBatches(
                many,
                i -> auth.userGrantRole(AuthUserGrantRoleRequest.newBuilder()
                        .setUser("u" + i)
                        .setRole("r0")
                        .build()));

        String longKey = "k".repeat(4000);
        String permission = "/api/v1/auth/roles/r1/permissions?access=read&key=" + longKey;
        int granted = 0;
        while (rest("PUT", permission + granted).statusCode() == 200) {
            granted++;
        }
        assertThat(granted).isBetween(100, 999);
        for (String target : List.of(permission + granted, "/api/v1/admin/quotas?max_keys=1&prefix=more" + longKey)) {
            HttpResponse<String> answer = rest("PUT", target);
            assertThat(answer.statusCode()).isEqualTo(409);
            assertThat(answer.body()).contains("metadata_too_large");
        }
        inBatches(1, _ -> auth.roleGrantPermission(grant("r0", "app/1")));
        assertThat(rest("DELETE", permission.replace("access=read&", "") + 99).statusCode())
                .isEqualTo(200);
        assertThat(rest("PUT", permission + 99).statusCode()).isEqualTo(200);

        node.process().terminate();
        node.process().awaitEnd(TestCluster.PATIENCE);
        node.process().start();
        node.awaitReady();
        Await.until(
                "the client has reconnected",
                TestCluster.PATIENCE,
                () -> call(node.grpc().channel(), AuthGrpc.getUserListMethod(), new byte[0], false) == Status.Code.OK);
    }

    private static AuthRoleGrantPermissionRequest grant(String role, String key) {
        return AuthRoleGrantPermissionRequest.newBuilder()
                .setName(role)
                .setPerm(Permission.newBuilder()
                        .setPermType(Permission.Type.READWRITE)
                        .setKey(text(key)))
                .build();
    }

    private static HttpResponse<String> rest(String method, String target) {
        return node.http().send(node.http().request(target).method(method, BodyPublishers.noBody()));
    }

    private static void inBatches(int count, IntFunction<Future<?>> call) {
        for (int first = 0; first < count; first += 100) {
            IntStream.range(first, Math.min(count, first + 100))
                    .mapToObj(call)
                    .toList()
                    .forEach(Futures::getUnchecked);
        }
    }

    @Test
    void generatedGrpcRequests() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            for (MethodDescriptor<?, ?> method : METHODS) {
                send(method, requests.oneOf(List.of(Shape.values())), 1);
            }
            for (MethodDescriptor<?, ?> method : WITH_LISTS) {
                for (Shape shape : Shape.values()) {
                    send(method, shape, CLIENTS);
                }
            }
        }
    }

    private void send(MethodDescriptor<?, ?> method, Shape shape, int clients) throws Exception {
        var schema = (ProtoMethodDescriptorSupplier) Objects.requireNonNull(method.getSchemaDescriptor());
        int bytes = requests.oneOf(List.of(16_000, 120_000, LARGEST.messageBytes()));
        byte[] request = requests.protobuf(schema.getMethodDescriptor().getInputType(), shape, bytes);
        int way = requests.oneOf(List.of(0, 1, 2));
        Channel port = way == 0 ? httpPort : node.grpc().channel();

        assertThat(together(clients, () -> call(port, method, request, way == 2)))
                .as("%s, %s, %d bytes, way %d", method.getFullMethodName(), shape, bytes, way)
                .doesNotContain(Status.Code.DEADLINE_EXCEEDED);
        assertThat(node.process().isAlive())
                .as("alive after %s, %s, %d bytes, way %d", method.getFullMethodName(), shape, bytes, way)
                .isTrue();
    }

    /** Returns the status of a call; OK at its first message. */
    private static Status.Code call(Channel port, MethodDescriptor<?, ?> method, byte[] request, boolean compresses) {
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(TestCluster.PATIENCE);
        ClientCall<byte[], byte[]> call = port.newCall(
                method.toBuilder(RAW, RAW).build(), compresses ? options.withCompression("gzip") : options);
        CompletableFuture<Status.Code> outcome = new CompletableFuture<>();
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(byte[] answer) {
                        outcome.complete(Status.Code.OK);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        outcome.complete(status.getCode());
                    }
                },
                new Metadata());
        call.request(1);
        call.sendMessage(request);
        call.halfClose();
        Status.Code code = outcome.join();
        call.cancel("the test has its answer", null);
        return code;
    }

    @Test
    void generatedJsonRequests() throws Exception {
        for (int round = 0; round < ROUNDS; round++) {
            for (Route route : ROUTES) {
                for (Shape shape : Shape.values()) {
                    int bytes = requests.oneOf(List.of(16_000, 60_000, 400_000, LARGEST.jsonBytes()));
                    String body = requests.json(route.opening(), route.element(), shape, bytes);
                    assertThat(together(CLIENTS, () -> post(route.method(), route.path(), body)))
                            .as("%s, %s, %d bytes", route.path(), shape, bytes)
                            .isSubsetOf(200, 400, 404, 409, 413, 429);
                }
            }
        }
    }

    private static int post(String method, String path, String body) throws IOException, InterruptedException {
        String base = path.startsWith("/v3/") ? node.grpc().url() : node.http().url();
        HttpRequest request = HttpRequest.newBuilder(URI.create(base + path))
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body))
                .build();
        HttpResponse<InputStream> answer = HTTP.send(request, BodyHandlers.ofInputStream());
        answer.body().close(); // a watch has no end
        return answer.statusCode();
    }

    @Test
    void generatedMessagesOverWebSocket() throws Exception {
        URI target = URI.create("ws://" + node.ports().grpcAddress() + "/v3/kv/txn");
        for (Shape shape : Shape.values()) {
            String message = requests.json("{\"compare\":", "{}", shape, 128 << 10);
            assertThat(together(CLIENTS, () -> firstAnswer(target, message)))
                    .as("%s", shape)
                    .allMatch(answer -> answer.startsWith("{"));
        }
    }

    private static String firstAnswer(URI target, String message) {
        CompletableFuture<String> answer = new CompletableFuture<>();
        WebSocket.Listener listener = new WebSocket.Listener() {
            @Override
            public CompletionStage<?> onText(WebSocket socket, CharSequence text, boolean last) {
                answer.complete(text.toString());
                return answer;
            }

            @Override
            public void onError(WebSocket socket, Throwable failure) {
                answer.completeExceptionally(failure);
            }
        };
        WebSocket socket =
                HTTP.newWebSocketBuilder().buildAsync(target, listener).join();
        socket.sendText(message, true).join();
        String text = answer.join();
        socket.abort();
        return text;
    }

    /** Each request arrives as few bytes, and stays in memory because its stream does not end. */
    @Test
    void smallRequestsThatBecomeLarge() throws IOException {
        byte[] conditions = TxnRequest.newBuilder()
                .addAllCompare(Collections.nCopies(3 * OPERATIONS, Compare.getDefaultInstance()))
                .build()
                .toByteArray();
        byte[] longKey = RangeRequest.newBuilder()
                .setKey(ByteString.copyFrom(new byte[2 << 20]))
                .build()
                .toByteArray();
        try (RawHttp2 first = new RawHttp2(node.ports().grpc(), 65_535)) {
            for (int i = 0; i < 500; i++) {
                first.beginWithMessage("etcdserverpb.KV/Txn", conditions, true);
            }
            assertThat(first.awaitsMessage(first.get("/version"))).isTrue();
        }
        try (RawHttp2 second = new RawHttp2(node.ports().grpc(), 65_535)) {
            for (int i = 0; i < 25; i++) {
                second.beginWithMessage("etcdserverpb.KV/Range", longKey, true);
            }
            assertThat(second.awaitsMessage(second.get("/version"))).isTrue();
        }
    }

    @Test
    void transactionsWithTheMostOperationsAndBytes() throws Exception {
        String value = "v".repeat(LARGEST.bytes() / OPERATIONS / 2 - 8);
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = 0; i < OPERATIONS; i++) {
            PutRequest.Builder put =
                    PutRequest.newBuilder().setKey(text("t" + i)).setValue(text(value));
            txn.addCompare(Compare.newBuilder().setKey(put.getKey()))
                    .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                    .addFailure(RequestOp.newBuilder().setRequestPut(put));
        }
        byte[] protobuf = txn.build().toByteArray();
        String gateway = JsonFormat.printer().omittingInsignificantWhitespace().print(txn);
        String puts = list(i -> "{\"put\":{\"key\":\"t" + i + "\",\"value\":\"" + value + "\"}}");
        String rest = "{\"compare\":" + list(i -> "{\"key\":\"t" + i + "\",\"version\":0}") + ",\"success\":" + puts
                + ",\"failure\":" + puts + "}";

        assertThat(together(CLIENTS, () -> call(node.grpc().channel(), KVGrpc.getTxnMethod(), protobuf, false)))
                .contains(Status.Code.OK)
                .isSubsetOf(Status.Code.OK, Status.Code.RESOURCE_EXHAUSTED);
        assertThat(together(CLIENTS, () -> post("POST", "/v3/kv/txn", gateway)))
                .contains(200)
                .isSubsetOf(200, 429);
        assertThat(together(CLIENTS, () -> post("POST", "/api/v1/txn", rest)))
                .contains(200)
                .isSubsetOf(200, 429);
    }

    private static String list(IntFunction<String> element) {
        return IntStream.range(0, OPERATIONS).mapToObj(element).collect(Collectors.joining(",", "[", "]"));
    }

    /** If each waiting contender kept its request and a copy of the leader's value, they would be larger than the heap. */
    @Test
    void contendersWithLargeValuesWait() throws Exception {
        List<Future<?>> waiting = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            String name = "large" + i;
            campaign(name).get();
            Future<?> second = campaign(name);
            RangeRequest queue = RangeRequest.newBuilder()
                    .setKey(text(name + "/"))
                    .setRangeEnd(text(name + "0"))
                    .setCountOnly(true)
                    .build();
            node.process()
                    .await(
                            "the contender has joined",
                            () -> second.isDone()
                                    || node.grpc().stub().range(queue).getCount() == 2);
            waiting.add(second);
        }
        assertThat(waiting).noneMatch(Future::isDone);
        waiting.forEach(campaign -> campaign.cancel(false));
    }

    private static Future<?> campaign(String name) {
        Channel channel = node.grpc().channel();
        long lease = LeaseGrpc.newBlockingStub(channel)
                .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(3600).build())
                .getID();
        return ElectionGrpc.newFutureStub(channel)
                .campaign(CampaignRequest.newBuilder()
                        .setName(text(name))
                        .setLease(lease)
                        .setValue(ByteString.copyFrom(new byte[1 << 20]))
                        .build());
    }

    /** The store shares the prefix of these keys, so they need little memory until a request lists them. */
    @Test
    void leasesWithMoreBytesOfKeysThanTheHeapAreListed() throws Exception {
        long first = leaseWithLocks("l0" + "x".repeat(60_000), 500);
        for (int i = 1; i < 4; i++) {
            leaseWithLocks("l" + i + "x".repeat(60_000), 500);
        }
        long escaped = leaseWithLocks("\1".repeat(60_000), 100);

        for (String list :
                List.of("/api/v1/locks?limit=1000", "/api/v1/usage/leases", "/api/v1/kv?prefix=l&keys_only=true")) {
            assertThat(together(4, () -> rest("GET", list).statusCode()))
                    .as(list)
                    .containsOnly(200);
        }
        String withKeys = "{\"keys\":true,\"ID\":" + first + "}";
        assertThat(together(4, () -> post("POST", "/v3/lease/timetolive", withKeys)))
                .containsOnly(200);
        assertThat(rest("GET", "/api/v1/leases/%016x".formatted(first)).statusCode())
                .isEqualTo(200);
        assertThat(rest("GET", "/api/v1/leases/%016x".formatted(escaped)).body())
                .contains("reply_too_large");
    }

    private static long leaseWithLocks(String prefix, int count) {
        long lease = LeaseGrpc.newBlockingStub(node.grpc().channel())
                .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(3600).build())
                .getID();
        for (int i = 0; i < count; i++) {
            PutRequest.Builder contender = PutRequest.newBuilder()
                    .setKey(text(prefix + i + "/" + Long.toHexString(lease)))
                    .setLease(lease);
            var _ = node.grpc().stub().put(contender.build());
        }
        return lease;
    }

    /** Runs last, because its keys stay in the index. */
    @Test
    @Order(Integer.MAX_VALUE)
    void growingDataEndsTheLargestWatchStream() throws Exception {
        var watches = WatchGrpc.newBlockingV2Stub(node.grpc().channel()).withDeadlineAfter(Duration.ofMinutes(5));
        var small = watches.watch();
        small.write(watchOf("small"));
        assertThat(small.read().getCreated()).isTrue();
        var large = watches.watch();
        do {
            large.write(watchOf("w".repeat(30_000)));
        } while (!large.read().getCanceled());

        Random random = new Random(1);
        byte[] key = new byte[60_000];
        while (metric("paxoskv_memory_index_bytes") + metric("paxoskv_memory_leases_bytes") < 24 << 20) {
            for (int i = 0; i < 10; i++) {
                random.nextBytes(key);
                put(ByteString.copyFrom(key));
            }
        }
        put(text("small"));

        assertThatThrownBy(() -> {
                    while (large.read() != null) {
                        // responses for the last watchers
                    }
                })
                .hasMessageContaining("UNAVAILABLE");
        assertThat(small.read().getEventsCount()).isOne();
        small.cancel("the test has its event", null);
    }

    private static WatchRequest watchOf(String key) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(text(key)))
                .build();
    }

    private static void put(ByteString key) {
        var _ = node.grpc().stub().put(PutRequest.newBuilder().setKey(key).build());
    }

    /** The node derives this limit from the heap that its runtime reports, on a JVM and as a native executable. */
    @Test
    void theNodeHasTheSmallestHeap() {
        assertThat(metric("paxoskv_memory_limit_bytes")).isEqualTo(35 << 20);
    }

    private static double metric(String name) {
        return rest("GET", "/q/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith(name))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .findFirst()
                .orElseThrow();
    }

    private static <T> List<T> together(int clients, Callable<T> request) throws Exception {
        try (ExecutorService threads = Executors.newFixedThreadPool(clients)) {
            List<T> outcomes = new ArrayList<>();
            for (Future<T> outcome : threads.invokeAll(Collections.nCopies(clients, request))) {
                outcomes.add(outcome.get());
            }
            return outcomes;
        }
    }

    private static ByteString text(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
