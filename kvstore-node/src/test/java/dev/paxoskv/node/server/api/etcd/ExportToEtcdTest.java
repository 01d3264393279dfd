package dev.paxoskv.node.server.api.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSnapshots;
import dev.paxoskv.node.data.snapshot.etcd.Exports;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.statemachine.command.Operation;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthRoleGetRequest;
import io.etcd.jetcd.api.AuthUserChangePasswordRequest;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.LeaseTimeToLiveResponse;
import io.etcd.jetcd.api.Permission;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.StatusException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Restores exports with the real etcdutl, and compares the real etcd with the store. Skipped if they are not installed. */
@Tag("full")
@Timeout(300)
class ExportToEtcdTest {
    private static final ByteString ALL = ByteString.copyFrom(new byte[] {0});
    private static final long COMPACTED = 500;

    @TempDir
    private Path directory;

    @BeforeEach
    void requireEtcd() {
        assumeTrue(
                EtcdProcess.binary()
                        .filter(etcd -> Files.isExecutable(etcd.resolveSibling("etcdutl")))
                        .isPresent(),
                "skipped: etcd and etcdutl are not installed");
    }

    @Test
    void etcdServesTheSameRevisionsHistoryLeasesAndRoles() throws Exception {
        try (LocalEtcd local = new LocalEtcd(0)) {
            Exports.fill(local.store, 5, 2_000);
            Exports.write(local.store, new Operation.Compact(COMPACTED));
            Exports.write(local.store, Operation.Put.of(Exports.key(0), new byte[1_000_000]));
            long lastChange = local.store.status().revision();
            Exports.write(local.store, new Operation.TokenWrite(Exports.key(-1), new byte[0], lastChange + 1));
            try (EtcdProcess process = restore(Exports.snapshot(local.store), null);
                    EtcdConnection ours = new EtcdConnection(local.port);
                    EtcdConnection etcd = new EtcdConnection(process.port)) {
                assertThat(etcd.status().getHeader().getRevision()).isEqualTo(lastChange + 1);
                assertThat(etcd.answer(all(COMPACTED - 1))).contains("has been compacted");
                for (long revision = COMPACTED; revision <= lastChange; revision += 13) {
                    assertSameKeys(ours, etcd, revision);
                }
                assertThat(events(etcd, lastChange)).isEqualTo(events(ours, lastChange));
                assertThat(leases(etcd)).isEqualTo(leases(ours));
                assertThat(permissions(etcd)).hasSize(2).isEqualTo(permissions(ours));
                assertBothContinueAlike(ours, etcd);
            }
        }
    }

    /** etcd counts the next version of a key from its history, and its compaction rebalances the pages of the export. */
    private static void assertBothContinueAlike(EtcdConnection ours, EtcdConnection etcd) {
        long revision = 0;
        for (int number = 0; number < Exports.KEYS; number++) {
            PutRequest put = PutRequest.newBuilder()
                    .setKey(ByteString.copyFrom(Exports.key(number)))
                    .build();
            revision = ours.kv().put(put).getHeader().getRevision();
            assertThat(etcd.kv().put(put).getHeader().getRevision()).isEqualTo(revision);
        }
        CompactionRequest compaction = CompactionRequest.newBuilder()
                .setRevision(revision)
                .setPhysical(true)
                .build();
        assertThat(etcd.answer(compaction)).isEqualTo(ours.answer(compaction));
        assertSameKeys(ours, etcd, 0);
    }

    private static RangeRequest all(long revision) {
        return RangeRequest.newBuilder()
                .setKey(ALL)
                .setRangeEnd(ALL)
                .setRevision(revision)
                .build();
    }

    private static void assertSameKeys(EtcdConnection ours, EtcdConnection etcd, long revision) {
        assertThat(etcd.kv().range(all(revision)).getKvsList())
                .as("revision %d", revision)
                .isNotEmpty()
                .isEqualTo(ours.kv().range(all(revision)).getKvsList());
    }

    private static List<Event> events(EtcdConnection server, long until) throws StatusException, InterruptedException {
        var watch = ClientCalls.blockingBidiStreamingCall(
                server.channel(),
                WatchGrpc.getWatchMethod(),
                CallOptions.DEFAULT.withDeadlineAfter(2, TimeUnit.MINUTES));
        watch.write(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(ALL)
                        .setRangeEnd(ALL)
                        .setStartRevision(COMPACTED))
                .build());
        List<Event> events = new ArrayList<>();
        while (events.isEmpty() || events.getLast().getKv().getModRevision() < until) {
            events.addAll(Objects.requireNonNull(watch.read()).getEventsList());
        }
        watch.cancel("all events have arrived", null);
        return events;
    }

    private static List<Object> leases(EtcdConnection server) {
        List<Object> leases = new ArrayList<>();
        for (long id : Exports.LEASES) {
            LeaseTimeToLiveResponse lease = LeaseGrpc.newBlockingStub(server.channel())
                    .leaseTimeToLive(LeaseTimeToLiveRequest.newBuilder()
                            .setID(id)
                            .setKeys(true)
                            .build());
            leases.add(List.of(lease.getGrantedTTL(), Set.copyOf(lease.getKeysList())));
        }
        return leases;
    }

    private static List<Permission> permissions(EtcdConnection server) {
        return AuthGrpc.newBlockingStub(server.channel())
                .roleGet(AuthRoleGetRequest.newBuilder().setRole("reader").build())
                .getPermList();
    }

    @Test
    void anEmptyStoreStartsAtTheFirstRevision() throws Exception {
        try (EtcdProcess process = restore(Exports.snapshot(new LocalKeyValueService()), null);
                EtcdConnection etcd = new EtcdConnection(process.port)) {
            assertThat(etcd.status().getHeader().getRevision()).isEqualTo(1);
            assertThat(etcd.kv().range(all(0)).getKvsList()).isEmpty();
        }
    }

    @Test
    void dataOfEtcdReturnsWithItsLoginsAndVersions() throws Exception {
        byte[] snapshot = Exports.snapshot(Exports.imported(EtcdSnapshots.in(directory)));
        try (EtcdProcess process = restore(snapshot, null);
                EtcdConnection etcd = new EtcdConnection(process.port)) {
            ByteString twice = ByteString.copyFromUtf8("twice");
            RangeRequest get = RangeRequest.newBuilder().setKey(twice).build();
            ClientInterceptor guest = login(etcd, "guest", "hello");
            assertThatThrownBy(() -> etcd.kv().withInterceptors(guest).range(get))
                    .hasMessageContaining("permission denied");

            var root = etcd.kv().withInterceptors(login(etcd, "root", "secret"));
            var _ = root.put(PutRequest.newBuilder().setKey(twice).build());
            RangeResponse found = root.range(get);
            assertThat(found.getKvs(0))
                    .extracting(KeyValue::getCreateRevision, KeyValue::getModRevision, KeyValue::getVersion)
                    .containsExactly(13L, 14L, 2L);
        }
    }

    @Test
    void aLostPasswordOpensNoAccountUntilRootSetsANewOne() throws Exception {
        LocalKeyValueService store = new LocalKeyValueService();
        Exports.write(store, new Operation.AddUser("alice", new byte[] {1}));
        Exports.write(store, new Operation.AddUser("root", new byte[] {1}));
        Exports.write(store, new Operation.GrantRole("root", "root"));
        Exports.write(store, new Operation.SwitchAuth(true));
        try (EtcdProcess process = restore(Exports.snapshot(store), "new");
                EtcdConnection etcd = new EtcdConnection(process.port)) {
            ClientInterceptor root = login(etcd, "root", "new");
            assertThatThrownBy(() -> login(etcd, "alice", "")).hasMessageContaining("authentication failed");

            var _ = AuthGrpc.newBlockingStub(etcd.channel())
                    .withInterceptors(root)
                    .userChangePassword(AuthUserChangePasswordRequest.newBuilder()
                            .setName("alice")
                            .setPassword("other")
                            .build());
            ClientInterceptor alice = login(etcd, "alice", "other");
            assertThatThrownBy(() -> etcd.kv().withInterceptors(alice).range(all(0)))
                    .hasMessageContaining("permission denied");
        }
    }

    /** Waits until the server is reachable, and returns what adds the token to calls. */
    private static ClientInterceptor login(EtcdConnection server, String user, String password) {
        String token = AuthGrpc.newBlockingStub(server.channel())
                .withWaitForReady()
                .withDeadlineAfter(1, TimeUnit.MINUTES)
                .authenticate(AuthenticateRequest.newBuilder()
                        .setName(user)
                        .setPassword(password)
                        .build())
                .getToken();
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    /** {@code etcdutl snapshot status} checks the structure of all pages. */
    private EtcdProcess restore(byte[] snapshot, @Nullable String rootPassword)
            throws IOException, InterruptedException {
        Path file = directory.resolve("export.db");
        Exports.export(snapshot, file, rootPassword);
        etcdutl("status", file.toString());
        etcdutl(
                "restore",
                file.toString(),
                "--data-dir",
                directory.resolve("etcd").toString());
        return new EtcdProcess(EtcdProcess.binary().orElseThrow(), directory);
    }

    private void etcdutl(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                EtcdProcess.binary().orElseThrow().resolveSibling("etcdutl").toString(), "snapshot"));
        command.addAll(List.of(arguments));
        Path log = directory.resolve("etcdutl.log");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            int exitCode = process.waitFor();
            assertThat(exitCode).as("%s", Files.readString(log)).isZero();
        } finally {
            process.destroyForcibly();
        }
    }
}
