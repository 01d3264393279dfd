package dev.paxoskv.node.server.api.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.LeaseGrantRequest;
import dev.paxoskv.etcd.PutRequest;
import dev.paxoskv.etcd.SessionsGrpc;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.statemachine.command.Operation;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import io.vertx.core.json.JsonObject;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Retries in a client session, over REST and over gRPC on both ports. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
@Timeout(300)
@Tag("ci")
class SessionWritesTest extends HttpTestBase {
    private static final String KEY = "/api/v1/kv/a?once=true";
    private static final String ID = "X-KV-Once";
    private static final String RESULT = "X-KV-Result";

    @Inject
    LocalStoreProfile.ClientPort clientPort;

    private String session = "";

    @BeforeEach
    void openSession() {
        store.featureLevel(FeatureLevel.CLIENT_SESSIONS.number());
        session = new JsonObject(open("{\"ttl\":600}").asString()).getString("id");
    }

    private static Response open(String body) {
        return jsonRequest().body(body).post("/api/v1/sessions");
    }

    private RequestSpecification attempt(int sequence) {
        return request().header(ID, session + "/" + sequence + "/" + sequence);
    }

    /** Another client changes the key between the attempts. */
    private void assertOnce(int status, Supplier<Response> write) {
        Response first = write.get();
        put("a", "newer");
        long revision = store.applied().revision();
        Response second = write.get();

        assertThat(List.of(first, second)).map(Response::statusCode).containsOnly(status);
        assertThat(List.of(first, second)).map(each -> each.header(RESULT)).containsExactly("first", "repeated");
        for (String name : List.of("ETag", "X-KV-Revision", "X-KV-Version", "X-KV-Lease")) {
            assertThat(second.header(name)).isEqualTo(first.header(name));
        }
        if (status < 300) {
            assertThat(second.asString()).isEqualTo(first.asString());
        }
        assertThat(store.applied().revision()).isEqualTo(revision);
    }

    @Test
    void eachKindOfWriteReturnsItsFirstResult() {
        assertOnce(404, () -> attempt(0).delete(KEY));
        assertOnce(
                200,
                () -> attempt(1).header("If-Match", "\"1\", \"2\"").body("x").put(KEY));
        assertOnce(200, () -> attempt(2).body("x").put("/kvstore/a?token=5&once=true"));
        assertOnce(412, () -> attempt(3).header("If-Match", "\"7\"").body("x").put(KEY));
        assertOnce(204, () -> attempt(4).header("If-Match", "\"1\", \"7\"").delete(KEY));
        assertOnce(200, () -> attempt(5).delete("/api/v1/kv?prefix=a&once=true"));
        assertOnce(
                200,
                () -> attempt(6)
                        .body("{\"success\":[{\"get\":{\"key\":\"a\"}}]}")
                        .post("/api/v1/txn?once=true"));
        assertOnce(201, () -> attempt(7).body("x").put("/api/v1/kv?key_base64=Yg&ttl=600&once=true"));
        assertThat(store.applied().leases().size()).isEqualTo(2);
    }

    @Test
    void theErrorOfAnAttemptIsNoResult() {
        for (RequestException.Kind kind : RequestException.Kind.values()) {
            store.failWith(kind);
            assertThat(attempt(1).body("x").put(KEY).header(RESULT)).isNull();
        }
        store.failWith(null);
        attempt(1).body("x").put(KEY).then().statusCode(201).header(RESULT, "repeated");
        assertProblem(attempt(1).body("y").put(KEY), 422, "sequence_reused");
        assertProblem(attempt(1).body("x").put(KEY + "&ttl=9"), 422, "sequence_reused");
        assertProblem(attempt(0).body("x").put(KEY), 410, "result_released");

        request().delete("/api/v1/leases/" + session).then().statusCode(200);
        int reads = store.reads().size();
        assertThat(assertProblem(attempt(1).body("x").put(KEY), 410, "session_ended")
                        .getString("outcome"))
                .isEqualTo("unknown");
        assertThat(store.reads().stream().skip(reads)).contains(Consistency.LINEARIZABLE);
        assertThat(store.applied().revision()).isEqualTo(2);
    }

    @Test
    void anIdIsNeverIgnored() {
        assertProblem(attempt(0).put("/api/v1/kv/a"), 400, "bad_request");
        assertProblem(request().put(KEY), 400, "bad_request");
        assertProblem(attempt(0).header(ID, session + "/1/1").put(KEY), 400, "bad_request");
        for (String id : List.of("0/1/1", session, session + "/1/2", session + "/-1/-1")) {
            assertProblem(request().header(ID, id).put(KEY), 400, "bad_request");
        }
        assertProblem(attempt(0).delete("/api/v1/leases/" + session + "?once=true"), 400, "bad_request");
        assertProblem(open("{\"ttl\":60,\"id\":\"5\"}"), 400, "bad_request");
        attempt(0)
                .port(clientPort.number())
                .body("{\"key\":\"YQ==\"}")
                .post("/v3/kv/put")
                .then()
                .statusCode(400);
        assertThat(store.applied().revision()).isEqualTo(1);
    }

    @Test
    void opensNoSessionBehindAFenceOrBelowItsLevel() {
        store.write(new Operation.SetFence(1, true)).join();
        assertProblem(open("{\"ttl\":60}"), 503, "not_serving");
        store.follow();
        store.featureLevel(FeatureLevel.CLIENT_SESSIONS.number());
        assertProblem(open("{\"ttl\":60}"), 503, "not_serving");
        assertThat(cluster.requests()).isEmpty();

        store.reset(); // its level does not follow that of the cluster
        assertProblem(attempt(0).put(KEY), 410, "session_ended");
        assertProblem(open("{\"ttl\":60}"), 503, "sessions_unavailable");
        assertThat(cluster.view().featureLevel()).isEqualTo(FeatureLevel.CLIENT_SESSIONS.number());
    }

    @Test
    void grpcHasAServiceForSessions() {
        for (int port : List.of(clientPort.number(), port())) {
            ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", port)
                    .usePlaintext()
                    .build();
            try {
                retryOver(channel);
            } finally {
                channel.shutdownNow();
            }
        }
        assertThat(store.applied().revision()).isEqualTo(3);
    }

    private static void retryOver(Channel channel) {
        long id = SessionsGrpc.newBlockingStub(channel)
                .open(LeaseGrantRequest.newBuilder().setTTL(600).build())
                .getID();
        AtomicReference<Metadata> trailers = new AtomicReference<>();
        Function<String, Channel> named = numbers -> {
            Metadata metadata = new Metadata();
            metadata.put(key(ID), Long.toHexString(id) + numbers);
            return ClientInterceptors.intercept(
                    channel,
                    MetadataUtils.newAttachHeadersInterceptor(metadata),
                    MetadataUtils.newCaptureMetadataInterceptor(new AtomicReference<>(), trailers));
        };
        PutRequest put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("a"))
                .setPrevKv(true)
                .build();
        var sessions = SessionsGrpc.newBlockingStub(named.apply("/0/0"));

        var first = sessions.put(put);
        assertThat(sessions.put(put)).isEqualTo(first);
        assertThat(Objects.requireNonNull(trailers.get()).get(key(RESULT))).isEqualTo("repeated");
        assertThatThrownBy(() -> SessionsGrpc.newBlockingStub(named.apply("/1/0"))
                        .put(put.toBuilder().setLease(9).build()))
                .hasMessageContaining("lease not found");
        assertThat(Objects.requireNonNull(trailers.get()).get(key(RESULT))).isEqualTo("first");
        assertThatThrownBy(() -> KVGrpc.newBlockingStub(named.apply("/0/0")).put(put))
                .hasMessageContainingAll("INVALID_ARGUMENT", "paxoskv.Sessions");
    }

    private static Metadata.Key<String> key(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }
}
