package dev.paxoskv.node.server.api.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.platform.network.Listener;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.port.EtcdServer;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.RequestException.Kind;
import dev.paxoskv.node.server.replica.space.SpaceStatus;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.api.AlarmMember;
import io.etcd.jetcd.api.AlarmRequest;
import io.etcd.jetcd.api.AlarmType;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.StatusResponse;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.grpc.Status;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EtcdServerTest {
    /** An alarm type of etcd that the message classes in use here do not know. */
    private static final int CORRUPT = 2;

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
    void jetcdsClientPutsGetsDeletesAndRunsTransactions() throws Exception {
        try (Client client =
                Client.builder().endpoints("http://127.0.0.1:" + etcd.port).build()) {
            KV kv = client.getKVClient();
            assertThat(kv.put(text("a"), text("1"))
                            .get(120, TimeUnit.SECONDS)
                            .getHeader()
                            .getRevision())
                    .isEqualTo(2);
            PutOption withPrevious = PutOption.builder().withPrevKV().build();
            assertThat(kv.put(text("a"), text("2"), withPrevious)
                            .get(120, TimeUnit.SECONDS)
                            .getPrevKv()
                            .getValue())
                    .isEqualTo(text("1"));
            assertThat(kv.get(text("a")).get(120, TimeUnit.SECONDS).getKvs())
                    .singleElement()
                    .satisfies(entry -> assertThat(entry.getVersion()).isEqualTo(2));
            var txn = kv.txn()
                    .If(new Cmp(text("a"), Cmp.Op.EQUAL, CmpTarget.value(text("2"))))
                    .Then(Op.put(text("b"), text("3"), PutOption.DEFAULT), Op.get(text("b"), GetOption.DEFAULT))
                    .Else(Op.get(text("a"), GetOption.DEFAULT))
                    .commit()
                    .get(120, TimeUnit.SECONDS);
            assertThat(txn.isSucceeded()).isTrue();
            assertThat(txn.getGetResponses().getFirst().getKvs().getFirst().getValue())
                    .isEqualTo(text("3"));
            assertThat(kv.delete(text("a")).get(120, TimeUnit.SECONDS).getDeleted())
                    .isEqualTo(1);
            assertThat(kv.compact(4).get(120, TimeUnit.SECONDS).getHeader().getRevision())
                    .isEqualTo(5);
        }
    }

    @Test
    void preparedServerServesClients() throws IOException {
        EtcdServer prepared = etcd.server();
        int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        prepared.prepare(new EtcdServer.Ports(
                List.of(new Listener("127.0.0.1", port, Listener.Security.PLAIN)), List.of(), List.of(), false, true));
        prepared.startIfPrepared();
        try (EtcdConnection client = new EtcdConnection(port)) {
            assertThat(client.kv().put(put("a", "1")).getHeader().getRevision()).isEqualTo(2);
        } finally {
            prepared.stop(Duration.ofSeconds(5));
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 200", "false, 404"})
    void theGatewayCanBeTurnedOffWithoutGrpc(boolean hasGateway, int status) throws Exception {
        EtcdServer server = etcd.server();
        int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        server.prepare(new EtcdServer.Ports(
                List.of(new Listener("127.0.0.1", port, Listener.Security.PLAIN)),
                List.of(),
                List.of(),
                false,
                hasGateway));
        server.startIfPrepared();
        HttpRequest range = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v3/kv/range"))
                .version(HttpClient.Version.HTTP_1_1)
                .POST(HttpRequest.BodyPublishers.ofString("{\"key\": \"YQ==\"}"))
                .build();
        try (EtcdConnection client = new EtcdConnection(port);
                HttpClient http = HttpClient.newHttpClient()) {
            assertThat(client.kv().put(put("a", "1")).getHeader().getRevision()).isEqualTo(2);
            assertThat(http.send(range, HttpResponse.BodyHandlers.discarding()).statusCode())
                    .isEqualTo(status);
        } finally {
            server.stop(Duration.ofSeconds(5));
        }
    }

    @Test
    void nodeWithOnlyEtcdsPortsReportsNoRevisionUntilItHasCaughtUp() throws IOException {
        EtcdServer server = etcd.server();
        int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        server.prepare(new EtcdServer.Ports(
                List.of(new Listener("127.0.0.1", port, Listener.Security.PLAIN)), List.of(), List.of(), true, true));
        server.startIfPrepared();
        try (EtcdConnection client = new EtcdConnection(port)) {
            etcd.store.state(NodeStatus.State.STARTING);
            assertThatThrownBy(client::status).hasMessageStartingWith("UNAVAILABLE: the node has not caught up");
            assertThat(connection.status().getHeader().getRevision()).isEqualTo(1);

            etcd.store.state(NodeStatus.State.SERVING);
            etcd.store.lead(false);
            assertThat(client.status().getHeader().getRevision()).isEqualTo(1);
        } finally {
            server.stop(Duration.ofSeconds(5));
        }
    }

    @Test
    void headerHasTheIdsTheRevisionAndTheTerm() {
        ResponseHeader header = connection.kv().put(put("a", "1")).getHeader();
        assertThat(header.getClusterId()).isEqualTo(LocalKeyValueService.CLUSTER.value());
        assertThat(header.getMemberId()).isEqualTo(LocalKeyValueService.MEMBER.value());
        assertThat(header.getRevision()).isEqualTo(2);
        assertThat(header.getRaftTerm()).isEqualTo(3);
    }

    /** Transactions of etcd's Go client read at a revision that they got from another member. */
    @Test
    void aSerializableReadWaitsForARevisionThatTheMemberDoesNotHaveYet() {
        RangeRequest future = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("a"))
                .setSerializable(true)
                .setRevision(99)
                .build();
        assertThatThrownBy(() -> connection.kv().range(future)).hasMessageContaining("future revision");
        assertThat(etcd.store.reads()).containsExactly(Consistency.STALE, Consistency.LINEARIZABLE);
    }

    @Test
    void statusShowsLeaderAndErrors() {
        StatusResponse status = connection.status();
        assertThat(status.getVersion()).startsWith("3.7.");
        assertThat(status.getLeader()).isEqualTo(LocalKeyValueService.MEMBER.value());
        assertThat(status.getDbSize()).isEqualTo(20480);
        assertThat(status.getRaftIndex()).isEqualTo(1);
        assertThat(status.getRaftTerm()).isEqualTo(3);
        assertThat(status.getUnknownFields().hasField(8)).isFalse();
        etcd.store.lead(false);
        StatusResponse alone = connection.status();
        assertThat(alone.getLeader()).isZero();
        assertThat(alone.getUnknownFields().getField(8).getLengthDelimitedList())
                .containsExactly(ByteString.copyFromUtf8("etcdserver: no leader"));
    }

    @Test
    void clientsCannotDisarmTheAlarmOfAFullMember() {
        MaintenanceGrpc.MaintenanceBlockingStub maintenance = MaintenanceGrpc.newBlockingStub(connection.channel());
        AlarmRequest list = AlarmRequest.getDefaultInstance();
        assertThat(maintenance.alarm(list).getAlarmsList()).isEmpty();
        MemberId full = new MemberId(-1);
        etcd.store.space(new SpaceStatus(SpaceStatus.State.OK, 10, 20, 30, 5, List.of(full)));

        AlarmMember alarm = AlarmMember.newBuilder()
                .setMemberID(-1)
                .setAlarm(AlarmType.NOSPACE)
                .build();
        assertThat(maintenance.alarm(list).getAlarmsList()).containsExactly(alarm);
        assertThat(maintenance
                        .alarm(list.toBuilder().setAlarmValue(CORRUPT).build())
                        .getAlarmsList())
                .isEmpty();
        assertThat(maintenance.alarm(list.toBuilder().setMemberID(7).build()).getAlarmsList())
                .isEmpty();
        AlarmRequest disarm = list.toBuilder()
                .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                .setMemberID(-1)
                .setAlarm(AlarmType.NOSPACE)
                .build();
        assertThat(maintenance.alarm(disarm).getAlarmsList()).isEmpty();
        assertThat(maintenance.alarm(list).getAlarmsList()).containsExactly(alarm);

        UnknownFieldSet fields = connection.status().getUnknownFields();
        assertThat(fields.getField(8).getLengthDelimitedList())
                .containsExactly(ByteString.copyFromUtf8("memberID:18446744073709551615 alarm:NOSPACE"));
        assertThat(connection.status().getDbSize()).as("nothing to defragment").isEqualTo(20);
        assertThat(fields.getField(9).getVarintList()).containsExactly(20L);
        assertThat(fields.getField(12).getVarintList()).containsExactly(30L);
    }

    @Test
    void readsAreLinearizableUnlessAllOfThemMayBeStale() {
        RangeRequest linearizable = RangeRequest.newBuilder().setKey(bytes("a")).build();
        RangeRequest stale = linearizable.toBuilder().setSerializable(true).build();
        connection.kv().range(linearizable);
        connection.kv().range(stale);
        connection.kv().txn(reads(stale, stale));
        connection.kv().txn(reads(stale, linearizable));
        assertThat(etcd.store.reads())
                .containsExactly(
                        Consistency.LINEARIZABLE, Consistency.STALE, Consistency.STALE, Consistency.LINEARIZABLE);
    }

    @ParameterizedTest
    @CsvSource({
        "NO_LEADER, UNAVAILABLE, etcdserver: no leader, unavailable",
        "OVERLOADED, RESOURCE_EXHAUSTED, etcdserver: too many requests, unavailable",
        "UNKNOWN, UNAVAILABLE, etcdserver: request timed out, unknown",
        "NOT_SERVING, UNAVAILABLE, etcdserver: server stopped, unavailable"
    })
    void failedRequestsHaveTheErrorsOfEtcd(Kind kind, Status.Code code, String text, String outcome) {
        etcd.store.failWith(kind);
        assertThat(connection.answer(put("a", "1"))).isEqualTo(code + ": " + text);
        assertThat(connection.answer(
                        RangeRequest.newBuilder().setKey(bytes("a")).build()))
                .isEqualTo(code + ": " + text);
        assertThat(etcd.meters
                        .get("paxoskv.requests")
                        .tags("operation", "put", "outcome", outcome)
                        .counter()
                        .count())
                .isEqualTo(1.0);
    }

    @Test
    void rejectsTooLargeMessageAndKeepsTheConnection() {
        PutRequest huge = put("a", "x".repeat(3 << 20));
        assertThat(connection.answer(huge)).startsWith("RESOURCE_EXHAUSTED").contains("2097152");
        assertThat(connection.answer(put("a", "1"))).doesNotContain("RESOURCE_EXHAUSTED");
    }

    @Test
    void unknownComparisonsAreRejected() {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addCompareBuilder().setKey(bytes("a")).setTargetValue(77);
        assertThat(connection.answer(txn.build()))
                .isEqualTo("INVALID_ARGUMENT: etcdserver: a compare has the unknown target 77");
        txn.getCompareBuilder(0).setTarget(Compare.CompareTarget.VERSION).setResultValue(77);
        assertThat(connection.answer(txn.build()))
                .isEqualTo("INVALID_ARGUMENT: etcdserver: a compare has the unknown relation 77");
    }

    @Test
    void unknownOrdersAreRejected() {
        RangeRequest range = RangeRequest.newBuilder()
                .setKey(bytes("a"))
                .setRangeEnd(bytes("b"))
                .build();
        String rejection = "INVALID_ARGUMENT: etcdserver: invalid sort option";
        assertThat(connection.answer(range.toBuilder().setSortOrderValue(9).build()))
                .isEqualTo(rejection);
        assertThat(connection.answer(range.toBuilder().setSortTargetValue(9).build()))
                .isEqualTo(rejection);
    }

    @Test
    void aTransactionNestedTooDeeplyIsRejected() {
        assertThat(connection.answer(nested(16))).contains("succeeded: true");
        for (int depth : List.of(17, 60, 128)) {
            assertThat(connection.answer(nested(depth)))
                    .isEqualTo("INVALID_ARGUMENT: etcdserver: too many operations in txn request");
        }
        assertThat(connection.answer(nested(1000)))
                .startsWith("INVALID_ARGUMENT: cannot parse the request: ")
                .contains("nesting");
        assertThat(connection.answer(put("a", "1"))).contains("revision: 2");
    }

    private static TxnRequest nested(int depth) {
        TxnRequest nested = TxnRequest.getDefaultInstance();
        for (int i = 1; i < depth; i++) {
            nested = TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder().setRequestTxn(nested))
                    .build();
        }
        return nested;
    }

    @Test
    void reportsPortInUse() {
        EtcdServer second = etcd.server();
        assertThatThrownBy(() -> second.start("127.0.0.1", etcd.port))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("127.0.0.1:" + etcd.port)
                .hasMessageContaining("in use")
                .hasMessageContaining("another client gRPC port");
        assertThatThrownBy(() -> second.start("no.such.host.invalid", 0))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no such host");
    }

    @Test
    void stoppedServerFreesItsPortAndCanStartAgain() throws IOException {
        EtcdServer server = etcd.server();
        int port = server.start("127.0.0.1", 0);
        server.stop(Duration.ofSeconds(5));
        server.stop(Duration.ofSeconds(5));
        assertThat(server.start("127.0.0.1", port)).isEqualTo(port);
        server.stop(Duration.ofSeconds(5));
    }

    private static TxnRequest reads(RangeRequest first, RangeRequest second) {
        return TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestRange(first))
                .addFailure(RequestOp.newBuilder().setRequestRange(second))
                .build();
    }

    private static PutRequest put(String key, String value) {
        return PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build();
    }

    private static ByteString bytes(String text) {
        return ByteString.copyFrom(text, UTF_8);
    }

    private static ByteSequence text(String text) {
        return ByteSequence.from(text, UTF_8);
    }
}
