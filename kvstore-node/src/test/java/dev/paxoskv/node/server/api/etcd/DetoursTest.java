package dev.paxoskv.node.server.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.paxos.model.Obstacle;
import dev.paxoskv.node.server.replica.request.RequestException.Kind;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the clients of etcd's API get from a member with an obstacle. */
@Timeout(300)
class DetoursTest {
    private static final String SERVED = "served";
    private static final String WRITE_BACK = "UNAVAILABLE: there is no connection available";
    private static final String BACK = "UNAVAILABLE: etcdserver: server stopped";
    private static final String NO_LEADER = "UNAVAILABLE: etcdserver: no leader";
    private static final String GO = "client-api-version";
    private static final String NEEDS_LEADER = "hasleader";
    private static final Obstacle BRIEF = new Obstacle(Obstacle.Cause.CUT_OFF, false);
    private static final Obstacle LASTING = new Obstacle(Obstacle.Cause.HUNG_DISK, true);
    private static final ByteString KEY = ByteString.copyFromUtf8("k");
    private static final PutRequest PUT = PutRequest.newBuilder().setKey(KEY).build();
    private static final RangeRequest GET =
            RangeRequest.newBuilder().setKey(KEY).build();
    private static final WatchRequest WATCH = WatchRequest.newBuilder()
            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
            .build();

    private LocalEtcd etcd;
    private EtcdConnection connection;

    @BeforeEach
    void start() throws IOException {
        etcd = new LocalEtcd(0);
        connection = new EtcdConnection(etcd.port);
    }

    @AfterEach
    void stop() {
        connection.close();
        etcd.close();
    }

    @Test
    void onlyTheGoClientIsSentBackAndOnlyByAnObstacle() {
        assertThat(outcomes(client(GO))).containsOnly(SERVED);

        etcd.store.obstruct(BRIEF);

        assertThat(outcomes(client(GO))).containsExactly(WRITE_BACK, BACK, BACK, BACK);
        assertThat(outcomes(client())).containsOnly(SERVED);
        assertThat(call(
                        client(GO),
                        KVGrpc.getRangeMethod(),
                        GET.toBuilder().setSerializable(true).build()))
                .isEqualTo(SERVED);
        assertThat(connection.kv().range(GET).getKvs(0).getVersion()).isEqualTo(2);
    }

    @Test
    void aCallThatKeepsReturningGetsTheErrorOfAClusterWithoutQuorum() {
        etcd.store.obstruct(BRIEF);
        etcd.store.lead(false);
        etcd.store.failWith(Kind.NO_LEADER);

        assertStaysAfter(2, () -> call(client(GO), KVGrpc.getPutMethod(), PUT), WRITE_BACK, NO_LEADER);
        sendAnotherCallBack();
        assertStaysAtLast(() -> call(client(GO), KVGrpc.getRangeMethod(), GET), BACK, NO_LEADER);
        assertStaysAtLast(() -> next(watch(client(GO, NEEDS_LEADER))), BACK, NO_LEADER);
        assertThat(call(client(GO), KVGrpc.getPutMethod(), PUT))
                .as("the connection has no other member")
                .isEqualTo(NO_LEADER);
        assertThat(next(watch(client(GO)))).isEqualTo(SERVED);
    }

    @Test
    void differentCallsDoNotCountAsReturning() {
        etcd.store.obstruct(BRIEF);

        for (int lease = 0; lease < 30; lease++) {
            assertThat(call(
                            client(GO),
                            KVGrpc.getPutMethod(),
                            PUT.toBuilder().setLease(lease).build()))
                    .isEqualTo(WRITE_BACK);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWriteThatNeedsALeaderIsSentBackIfOthersMayHaveOne(boolean isObstructed) {
        etcd.store.obstruct(isObstructed ? BRIEF : null);
        etcd.store.lead(false);
        while (call(client(NEEDS_LEADER), KVGrpc.getRangeMethod(), GET).equals(SERVED)) {
            Await.nextCheck();
        }

        Supplier<String> put = () -> call(client(GO, NEEDS_LEADER), KVGrpc.getPutMethod(), PUT);
        if (isObstructed) {
            assertStaysAfter(2, put, WRITE_BACK, NO_LEADER);
        } else {
            assertThat(put.get()).isEqualTo(NO_LEADER);
        }
    }

    @Test
    void aStaleMemberEndsTheStreamsThatResumeOrNeedALeader() {
        var resuming = List.of(watch(client(GO)), watch(client(GO, NEEDS_LEADER)), keepAlive(client(GO)));
        var needsLeader = watch(client(NEEDS_LEADER));
        var other = watch(client());
        resuming.forEach(stream -> assertThat(next(stream)).isEqualTo(SERVED));
        assertThat(List.of(next(needsLeader), next(other))).containsOnly(SERVED);

        etcd.store.obstruct(LASTING);

        resuming.forEach(stream -> assertThat(next(stream)).isEqualTo(BACK));
        assertThat(next(needsLeader)).isEqualTo(NO_LEADER);
        assertThat(next(watch(client(NEEDS_LEADER)))).isEqualTo(NO_LEADER);
        assertStaysAtLast(() -> next(watch(client(GO, NEEDS_LEADER))), BACK, NO_LEADER);
        connection.kv().put(PUT);
        assertThat(next(other)).isEqualTo(SERVED);
    }

    /** The pauses of the returning put add up to more than the interval at which streams are checked. */
    @Test
    void openStreamsOutlastABriefObstacle() {
        var watch = watch(client(GO, NEEDS_LEADER));
        assertThat(next(watch)).isEqualTo(SERVED);

        etcd.store.obstruct(BRIEF);
        sendAnotherCallBack();
        assertStaysAtLast(() -> call(client(GO), KVGrpc.getPutMethod(), PUT), WRITE_BACK, SERVED);

        assertThat(next(watch)).isEqualTo(SERVED);
    }

    /** Beside another call, a call can return by chance. */
    private void sendAnotherCallBack() {
        assertThat(call(
                        client(GO),
                        KVGrpc.getPutMethod(),
                        PUT.toBuilder().setLease(1).build()))
                .isEqualTo(WRITE_BACK);
    }

    private static void assertStaysAtLast(Supplier<String> attempt, String sentBack, String last) {
        assertStaysAfter(10, attempt, sentBack, last);
    }

    private static void assertStaysAfter(int detours, Supplier<String> attempt, String sentBack, String last) {
        List<String> expected = new ArrayList<>(Collections.nCopies(detours, sentBack));
        expected.add(last);
        assertThat(expected.stream().map(_ -> attempt.get()).toList()).isEqualTo(expected);
    }

    private Channel client(String... headerNames) {
        Metadata headers = new Metadata();
        for (String name : headerNames) {
            headers.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), "true");
        }
        return ClientInterceptors.intercept(connection.channel(), MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private static List<String> outcomes(Channel client) {
        return List.of(
                call(client, KVGrpc.getPutMethod(), PUT),
                call(client, KVGrpc.getRangeMethod(), GET),
                next(watch(client)),
                next(keepAlive(client)));
    }

    private static <Q, A> String call(Channel client, MethodDescriptor<Q, A> method, Q request) {
        try {
            ClientCalls.blockingUnaryCall(client, method, CallOptions.DEFAULT, request);
            return SERVED;
        } catch (StatusRuntimeException rejected) {
            return String.valueOf(rejected.getMessage());
        }
    }

    private static BlockingClientCall<?, ?> watch(Channel client) {
        return open(client, WatchGrpc.getWatchMethod(), WATCH);
    }

    private static BlockingClientCall<?, ?> keepAlive(Channel client) {
        return open(client, LeaseGrpc.getLeaseKeepAliveMethod(), LeaseKeepAliveRequest.getDefaultInstance());
    }

    private static <Q, A> BlockingClientCall<Q, A> open(Channel client, MethodDescriptor<Q, A> method, Q request) {
        var stream = ClientCalls.blockingBidiStreamingCall(client, method, CallOptions.DEFAULT);
        try {
            stream.write(request);
        } catch (StatusException rejected) {
            return stream; // the next read reports it
        } catch (InterruptedException stopped) {
            throw new AssertionError(stopped);
        }
        return stream;
    }

    private static String next(BlockingClientCall<?, ?> stream) {
        try {
            return stream.read() == null ? "ended" : SERVED;
        } catch (StatusException rejected) {
            return String.valueOf(rejected.getMessage());
        } catch (InterruptedException stopped) {
            throw new AssertionError(stopped);
        }
    }
}
