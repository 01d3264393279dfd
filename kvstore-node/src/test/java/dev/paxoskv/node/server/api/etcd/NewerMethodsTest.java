package dev.paxoskv.node.server.api.etcd;

import static dev.paxoskv.node.server.api.etcd.EtcdConnection.merged;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.paxoskv.etcd.AuthStatusRequest;
import dev.paxoskv.etcd.AuthStatusResponse;
import dev.paxoskv.etcd.DowngradeRequest;
import dev.paxoskv.etcd.DowngradeRequest.DowngradeAction;
import dev.paxoskv.etcd.DowngradeResponse;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthRoleGetRequest;
import io.etcd.jetcd.api.AuthUserGetRequest;
import io.etcd.jetcd.api.AuthUserListRequest;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeRequest.SortOrder;
import io.etcd.jetcd.api.RangeRequest.SortTarget;
import io.etcd.jetcd.api.RangeResponse;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the methods and fields of etcd 3.7 that older clients do not know. */
class NewerMethodsTest {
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
    void aStreamedRangeIsTheRangeInParts() {
        fill(40, 100_000);
        RangeRequest all = range("k", "l").build();
        List<RangeResponse> parts = stream(all);
        assertThat(parts).hasSizeGreaterThan(2);
        assertThat(merged(parts)).isEqualTo(connection.kv().range(all));
        for (RangeResponse part : parts.subList(0, parts.size() - 1)) {
            assertThat(part.hasHeader() || part.getMore() || part.getCount() != 0)
                    .isFalse();
            assertThat(part.getSerializedSize()).isLessThan(4 << 20);
        }
    }

    @Test
    void streamedRangeSupportsTheOptionsOfARange() {
        fill(50, 10);
        List<RangeRequest> requests = List.of(
                range("k", "l").setLimit(20).build(),
                range("k", "l").setLimit(50).build(),
                range("k", "l").setKeysOnly(true).build(),
                range("k", "l").setCountOnly(true).build(),
                range("k", "l").setRevision(20).setLimit(7).build(),
                range("k", "l").setSerializable(true).build(),
                range("k", "l")
                        .setSortOrder(SortOrder.ASCEND)
                        .setSortTarget(SortTarget.KEY)
                        .build(),
                range("k07", "").build(),
                range("none", "").build(),
                range("z", "a").build());
        for (RangeRequest request : requests) {
            assertThat(merged(stream(request)))
                    .as(request.toString())
                    .isEqualTo(connection.kv().range(request));
        }
    }

    @Test
    void streamedRangeFollowsASortTargetIfItHasOnePart() {
        fill(5, 10);
        fill(1, 10); // the first key is now the newest one
        RangeRequest byKey = range("k", "l").build();
        RangeRequest byAge = range("k", "l").setSortTarget(SortTarget.MOD).build();
        assertThat(merged(stream(byAge))).isEqualTo(connection.kv().range(byAge));
        assertThat(merged(stream(byAge))).isNotEqualTo(connection.kv().range(byKey));

        fill(35, 100_000);
        fill(1, 10);
        assertThat(merged(stream(byAge))).isEqualTo(connection.kv().range(byKey));
    }

    @Test
    void streamedRangeRejectsInvalidRangesAndSorting() {
        fill(3, 10);
        etcd.store.write(new Compact(4)).join();
        assertThat(failure(() -> stream(range("", "").build())))
                .isEqualTo("INVALID_ARGUMENT: etcdserver: key is not provided");
        assertThat(failure(() -> stream(range("k", "l").setRevision(3).build())))
                .isEqualTo("OUT_OF_RANGE: etcdserver: mvcc: required revision has been compacted");
        assertThat(failure(() ->
                        stream(range("k", "l").setSortOrder(SortOrder.DESCEND).build())))
                .isEqualTo("UNIMPLEMENTED: RangeStream does not support custom sort orders");
        assertThat(failure(() -> stream(range("k", "l").setMinModRevision(3).build())))
                .isEqualTo("UNIMPLEMENTED: RangeStream does not support revision filters");
    }

    @Test
    void theStatusHasTheFieldsOfTheNewestVersion() throws Exception {
        var status = connection.status();
        dev.paxoskv.etcd.StatusResponse newer = dev.paxoskv.etcd.StatusResponse.parseFrom(status.toByteString());
        assertThat(status.getVersion()).startsWith("3.7.");
        assertThat(newer.getStorageVersion()).startsWith("3.7.");
        assertThat(newer.hasDowngradeInfo()).isTrue();
        assertThat(newer.getDowngradeInfo().getEnabled()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "VALIDATE, 3.6.0, INVALID_ARGUMENT: etcdserver: invalid downgrade target version",
        "ENABLE, 3.6, INVALID_ARGUMENT: etcdserver: invalid downgrade target version",
        "ENABLE, x, INVALID_ARGUMENT: etcdserver: wrong downgrade target version format"
    })
    void rejectsDowngrades(DowngradeAction action, String version, String rejection) {
        assertThat(failure(() -> downgrade(action, version))).isEqualTo(rejection);
        assertThat(downgrade(DowngradeAction.CANCEL, "").getVersion()).isEqualTo("3.7");
    }

    @Test
    void authenticationIsDisabled() {
        AuthStatusResponse status = call(
                "Auth/AuthStatus", AuthStatusRequest.getDefaultInstance(), AuthStatusResponse.getDefaultInstance());
        assertThat(status.getEnabled()).isFalse();
        assertThat(status.getAuthRevision()).isEqualTo(1);
        AuthGrpc.AuthBlockingStub auth =
                AuthGrpc.newBlockingStub(connection.channel()).withDeadlineAfter(120, TimeUnit.SECONDS);
        assertThat(auth.userList(AuthUserListRequest.getDefaultInstance()).getUsersList())
                .isEmpty();
        assertThat(failure(() -> auth.authEnable(AuthEnableRequest.getDefaultInstance())))
                .isEqualTo("FAILED_PRECONDITION: etcdserver: root user does not exist");
        assertThat(failure(() -> auth.authenticate(AuthenticateRequest.getDefaultInstance())))
                .isEqualTo("FAILED_PRECONDITION: etcdserver: authentication is not enabled");
        assertThat(failure(() -> auth.userGet(AuthUserGetRequest.getDefaultInstance())))
                .isEqualTo("FAILED_PRECONDITION: etcdserver: user name not found");
        assertThat(failure(() -> auth.roleGet(AuthRoleGetRequest.getDefaultInstance())))
                .isEqualTo("FAILED_PRECONDITION: etcdserver: role name not found");
    }

    private void fill(int keys, int valueBytes) {
        for (int i = 0; i < keys; i++) {
            etcd.store
                    .write(Put.of("k%02d".formatted(i).getBytes(UTF_8), new byte[valueBytes]))
                    .join();
        }
    }

    private static RangeRequest.Builder range(String key, String end) {
        return RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).setRangeEnd(ByteString.copyFromUtf8(end));
    }

    private List<RangeResponse> stream(RangeRequest request) {
        return connection.rangeStream(request);
    }

    private DowngradeResponse downgrade(DowngradeAction action, String version) {
        return call(
                "Maintenance/Downgrade",
                DowngradeRequest.newBuilder()
                        .setAction(action)
                        .setVersion(version)
                        .build(),
                DowngradeResponse.getDefaultInstance());
    }

    private <Q extends Message, A extends Message> A call(String name, Q request, A answer) {
        return ClientCalls.blockingUnaryCall(connection.channel(), method(name, request, answer), options(), request);
    }

    private static <Q extends Message, A extends Message> MethodDescriptor<Q, A> method(
            String name, Q request, A answer) {
        return MethodDescriptor.<Q, A>newBuilder()
                .setType(MethodType.UNARY)
                .setFullMethodName("etcdserverpb." + name)
                .setRequestMarshaller(ProtoUtils.marshaller(request))
                .setResponseMarshaller(ProtoUtils.marshaller(answer))
                .build();
    }

    private static CallOptions options() {
        return CallOptions.DEFAULT.withDeadlineAfter(120, TimeUnit.SECONDS);
    }

    private static String failure(ThrowingCallable call) {
        String[] text = new String[1];
        assertThatThrownBy(call).satisfies(thrown -> text[0] = String.valueOf(thrown.getMessage()));
        return text[0];
    }
}
