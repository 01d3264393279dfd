package dev.paxoskv.node.server.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.paxoskv.node.cluster.Commands;
import dev.paxoskv.node.server.replica.request.RequestException.Kind;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** etcd's Go client must repeat the writes that a member rejects because it does not serve, and no others. */
class GoClientTest {
    private static final String REPEATABLE = "UNAVAILABLE: there is no connection available";
    private static final ByteString KEY = ByteString.copyFromUtf8("a");
    private static final PutRequest PUT = PutRequest.newBuilder().setKey(KEY).build();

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
    void etcdctlRepeatsRejectedWriteUntilTheMemberServes() {
        etcd.store.failWith(Kind.NOT_SERVING);
        int[] attempts = {0};
        etcd.store.beforeWrites(() -> {
            if (++attempts[0] == 3) {
                etcd.store.failWith(null);
            }
        });

        assertThat(putsWithEtcdctl()).isTrue();
        assertThat(version()).isOne();
    }

    @Test
    void etcdctlDoesNotRepeatWriteWithUnknownOutcome() {
        etcd.store.failWith(Kind.UNKNOWN);

        assertThat(putsWithEtcdctl()).isFalse();
        etcd.store.failWith(null);
        assertThat(version()).isOne();
    }

    @Test
    void onlyTheWritesOfTheGoClientGetTheOtherText() {
        etcd.store.failWith(Kind.NOT_SERVING);
        TxnRequest txn = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestPut(PUT))
                .build();
        DeleteRangeRequest delete = DeleteRangeRequest.newBuilder().setKey(KEY).build();
        CompactionRequest compaction =
                CompactionRequest.newBuilder().setRevision(1).build();

        assertThatThrownBy(() -> asGoClient().put(PUT)).hasMessage(REPEATABLE);
        assertThatThrownBy(() -> asGoClient().txn(txn)).hasMessage(REPEATABLE);
        assertThatThrownBy(() -> asGoClient().deleteRange(delete)).hasMessage(REPEATABLE);
        assertThatThrownBy(() -> asGoClient().compact(compaction)).hasMessage(REPEATABLE);
        assertThatThrownBy(() -> asGoClient().range(get())).hasMessage("UNAVAILABLE: etcdserver: server stopped");
        assertThat(connection.answer(PUT)).isEqualTo("UNAVAILABLE: etcdserver: server stopped");
    }

    @ParameterizedTest
    @CsvSource({"NO_LEADER, no leader", "OVERLOADED, too many requests", "UNKNOWN, request timed out"})
    void otherErrorsKeepTheirText(Kind kind, String text) {
        etcd.store.failWith(kind);

        assertThatThrownBy(() -> asGoClient().put(PUT)).hasMessageEndingWith("etcdserver: " + text);
    }

    private KVGrpc.KVBlockingStub asGoClient() {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("client-api-version", Metadata.ASCII_STRING_MARSHALLER), "3.7");
        return connection.kv().withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private boolean putsWithEtcdctl() {
        Optional<Path> etcdctl = EtcdProcess.binary()
                .map(server -> server.resolveSibling("etcdctl"))
                .filter(Files::isExecutable);
        assumeTrue(etcdctl.isPresent(), "skipped: etcdctl is not installed");
        return Commands.succeeds(
                etcdctl.orElseThrow().toString(),
                "--endpoints=127.0.0.1:" + etcd.port,
                "--dial-timeout=2m",
                "--command-timeout=2m",
                "put",
                "a",
                "1");
    }

    private long version() {
        return connection.kv().range(get()).getKvs(0).getVersion();
    }

    private static RangeRequest get() {
        return RangeRequest.newBuilder().setKey(KEY).build();
    }
}
