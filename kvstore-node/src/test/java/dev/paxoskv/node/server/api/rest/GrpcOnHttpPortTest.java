package dev.paxoskv.node.server.api.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.AuthEnableRequest;
import dev.paxoskv.etcd.AuthGrpc;
import dev.paxoskv.etcd.AuthUserAddRequest;
import dev.paxoskv.etcd.AuthUserGrantRoleRequest;
import dev.paxoskv.etcd.AuthenticateRequest;
import dev.paxoskv.etcd.HealthCheckRequest;
import dev.paxoskv.etcd.HealthCheckResponse;
import dev.paxoskv.etcd.HealthCheckResponse.ServingStatus;
import dev.paxoskv.etcd.HealthGrpc;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.PutRequest;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.etcd.WatchCreateRequest;
import dev.paxoskv.etcd.WatchGrpc;
import dev.paxoskv.etcd.WatchRequest;
import dev.paxoskv.etcd.WatchResponse;
import dev.paxoskv.node.server.port.grpc.ClientLimits;
import io.grpc.CallOptions;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.netty.handler.ssl.util.BouncyCastleUtil;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests etcd's services on the HTTP port. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
@Timeout(60)
class GrpcOnHttpPortTest extends HttpTestBase {
    private static final ByteString KEY = ByteString.copyFromUtf8("a");
    private static final RangeRequest GET =
            RangeRequest.newBuilder().setKey(KEY).build();

    /** A put of the key "a", with the prefix of a gRPC message. */
    private static final byte[] FRAMED_PUT = {0, 0, 0, 0, 3, 10, 1, 'a'};

    @Inject
    LocalStoreProfile.AuditLines audit;

    private ManagedChannel channel;

    @BeforeEach
    void connect() {
        channel = NettyChannelBuilder.forAddress(
                        "127.0.0.1", URI.create(serverUrl()).getPort())
                .usePlaintext()
                .build();
    }

    @AfterEach
    void disconnect() {
        channel.shutdownNow();
    }

    @Test
    void grpcAndRestShareTheStore() {
        kv().put(put(3));
        assertThat(request().get("/api/v1/kv/a").asString()).isEqualTo("xxx");
        put("a", "other");
        assertThat(kv().range(GET).getKvs(0).getValue().toStringUtf8()).isEqualTo("other");
        assertThat(HealthGrpc.newBlockingStub(channel)
                        .check(HealthCheckRequest.getDefaultInstance())
                        .getStatus())
                .isEqualTo(ServingStatus.SERVING);
    }

    @Test
    void errorsHaveTheTextsOfEtcd() {
        assertThatThrownBy(() -> kv().range(RangeRequest.getDefaultInstance()))
                .hasMessage("INVALID_ARGUMENT: etcdserver: key is not provided");
        MethodDescriptor<RangeRequest, ?> unknown = KVGrpc.getRangeMethod().toBuilder()
                .setFullMethodName("etcdserverpb.KV/Unknown")
                .build();
        assertThatThrownBy(() -> ClientCalls.blockingUnaryCall(channel, unknown, CallOptions.DEFAULT, GET))
                .hasMessageStartingWith("UNIMPLEMENTED");
    }

    @Test
    void rejectsLargeAndCompressedMessages() {
        kv().put(put(1 << 20));
        assertThatThrownBy(() -> kv().put(put(1_700_000)))
                .hasMessage("INVALID_ARGUMENT: etcdserver: request is too large");
        assertThatThrownBy(() -> kv().put(put(3 << 20))).hasMessageStartingWith("RESOURCE_EXHAUSTED");
        assertThatThrownBy(() -> kv().withCompression("gzip").put(put(1))).hasMessageStartingWith("UNIMPLEMENTED");
        assertThat(kv().range(GET).getKvs(0).getValue().size()).isEqualTo(1 << 20);
    }

    /** Another thread sends the parts, and has to wait for the client. */
    @Test
    void streamsALargeRangeInOrder() {
        for (int i = 10; i < 70; i++) {
            put("k" + i, "x".repeat(100_000));
        }
        var parts = kv().rangeStream(RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k"))
                .setRangeEnd(ByteString.copyFromUtf8("l"))
                .build());
        int next = 10;
        while (parts.hasNext()) {
            for (var entry : parts.next().getRangeResponse().getKvsList()) {
                assertThat(entry.getKey().toStringUtf8()).isEqualTo("k" + next++);
            }
        }
        assertThat(next).isEqualTo(70);
    }

    @Test
    void aWatchGetsEventsAndEndsWithItsConnection() throws Exception {
        BlockingQueue<WatchResponse> watch = new LinkedBlockingQueue<>();
        var create = WatchCreateRequest.newBuilder().setKey(KEY);
        WatchGrpc.newStub(channel)
                .watch(into(watch))
                .onNext(WatchRequest.newBuilder().setCreateRequest(create).build());
        assertThat(watch.take().getCreated()).isTrue();
        put("a", "1");
        assertThat(watch.take().getEvents(0).getKv().getValue().toStringUtf8()).isEqualTo("1");
        assertThat(store.watches().watchers()).isPositive();
        channel.shutdownNow();
        while (store.watches().watchers() > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(1_000_000);
        }
        assertThat(store.watches().watchers()).isZero();
    }

    @Test
    void streamsDoNotUseUpTheConcurrentCallsOfAConnection() throws Exception {
        BlockingQueue<HealthCheckResponse> answers = new LinkedBlockingQueue<>();
        HealthCheckRequest node = HealthCheckRequest.getDefaultInstance();
        for (int i = 0; i < ClientLimits.ofNode().callsOfConnection() + 1; i++) {
            HealthGrpc.newStub(channel).watch(node, into(answers));
            answers.take();
        }

        assertThat(kv().range(GET).getCount()).isZero();
    }

    /** gRPC loads a class of this name if there is one, and would then ask Vert.x for the context of each call. */
    @Test
    void quarkusDoesNotReplaceTheContextsOfGrpc() {
        assertThat(Context.class.getResource("/io/grpc/override/ContextStorageOverride.class"))
                .isNull();
    }

    @Test
    void nettyFindsNoProviderOfBouncyCastle() {
        assertThat(BouncyCastleUtil.isBcProvAvailable()).isFalse();
    }

    @Test
    void clientsLogInAndAreAuditedAsOnTheClientPort() throws Exception {
        var auth = AuthGrpc.newBlockingStub(channel);
        auth.userAdd(AuthUserAddRequest.newBuilder()
                .setName("root")
                .setPassword("secret")
                .build());
        auth.userGrantRole(AuthUserGrantRoleRequest.newBuilder()
                .setUser("root")
                .setRole("root")
                .build());
        auth.authEnable(AuthEnableRequest.getDefaultInstance());
        audit.lines().clear();
        assertThatThrownBy(() -> kv().put(put(1))).hasMessage("INVALID_ARGUMENT: etcdserver: user name is empty");
        String entry;
        do {
            entry = Objects.requireNonNull(audit.lines().poll(120, TimeUnit.SECONDS), "no entry");
        } while (!entry.contains("etcdserverpb.KV/Put"));
        assertThat(entry).contains("\"etcd\"", "127.0.0.1");

        store.missChangesOfUsers(); // so the first call waits for the key of its token
        String token = auth.authenticate(AuthenticateRequest.newBuilder()
                        .setName("root")
                        .setPassword("secret")
                        .build())
                .getToken();
        withToken(token).put(put(1));
        assertThat(withToken(token).range(GET).getCount()).isEqualTo(1);
        assertThatThrownBy(() -> withToken("wrong").range(GET)).hasMessageStartingWith("UNAUTHENTICATED");
        assertThatThrownBy(() -> kv().range(GET)).hasMessageContaining("user name is empty");
        assertThat(post("/api/v1/txn", "application/grpc", "X-Other", "1").statusCode())
                .isEqualTo(401);
        assertThat(post("/kvstore_keys.KV/Range", "application/grpc", "X-Other", "1")
                        .statusCode())
                .isEqualTo(401);
    }

    @ParameterizedTest
    @CsvSource({
        "application/grpc, X-Other, 1, 200",
        "application/grpc, Origin, http://evil.example, 403",
        "application/grpc-web+proto, Origin, http://evil.example, 403",
        "application/grpc, Sec-Fetch-Site, cross-site, 403",
        "application/grpc, Sec-Fetch-Site, same-origin, 415",
        "application/grpc-web+proto, X-Other, 1, 415"
    })
    void webPagesCannotCall(String type, String header, String value, int status) throws Exception {
        assertThat(post("/etcdserverpb.KV/Put", type, header, value).statusCode())
                .isEqualTo(status);
        assertThat(kv().range(GET).getCount()).isEqualTo(status == 200 ? 1 : 0);
    }

    /** Without TLS, the first request switches the connection to HTTP/2. */
    private static HttpResponse<Void> post(String path, String type, String header, String value) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            client.send(
                    HttpRequest.newBuilder(URI.create(serverUrl() + "/version")).build(), BodyHandlers.discarding());
            return client.send(
                    HttpRequest.newBuilder(URI.create(serverUrl() + path))
                            .headers("Content-Type", type, header, value)
                            .POST(BodyPublishers.ofByteArray(FRAMED_PUT))
                            .build(),
                    BodyHandlers.discarding());
        }
    }

    private static <T> StreamObserver<T> into(BlockingQueue<T> answers) {
        return new StreamObserver<>() {
            @Override
            public void onNext(T answer) {
                answers.add(answer);
            }

            @Override
            public void onError(Throwable failure) {}

            @Override
            public void onCompleted() {}
        };
    }

    private KVGrpc.KVBlockingStub kv() {
        return KVGrpc.newBlockingStub(channel).withDeadlineAfter(120, TimeUnit.SECONDS);
    }

    private KVGrpc.KVBlockingStub withToken(String token) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
        return kv().withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static PutRequest put(int bytes) {
        return PutRequest.newBuilder()
                .setKey(KEY)
                .setValue(ByteString.copyFromUtf8("x".repeat(bytes)))
                .build();
    }
}
