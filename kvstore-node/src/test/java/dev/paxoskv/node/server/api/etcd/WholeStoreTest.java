package dev.paxoskv.node.server.api.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.util.concurrent.Uninterruptibles;
import com.google.protobuf.ByteString;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.data.snapshot.SnapshotFile;
import dev.paxoskv.node.data.snapshot.SnapshotSink;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.HashKVResponse;
import io.etcd.jetcd.api.HashRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.SnapshotRequest;
import io.etcd.jetcd.api.SnapshotResponse;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests snapshots and hashes over etcd's API. */
@Tag("ci")
class WholeStoreTest {
    private static final int KEYS = 400;
    private static final int VALUE_BYTES = 100_000;
    private static final int LARGE_KEYS = 10;

    private LocalEtcd etcd;
    private ManagedChannel channel;
    private MaintenanceGrpc.MaintenanceBlockingStub maintenance;

    @BeforeEach
    void start() throws IOException {
        etcd = new LocalEtcd(0);
        channel = NettyChannelBuilder.forAddress("127.0.0.1", etcd.port)
                .usePlaintext()
                .maxInboundMessageSize(16 << 20)
                .build();
        maintenance = MaintenanceGrpc.newBlockingStub(channel).withDeadlineAfter(120, TimeUnit.SECONDS);
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        etcd.close();
    }

    @Test
    void snapshotIsCompleteAndHasTheLengthThatEtcdToolsExpect() throws Exception {
        fill();
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        Iterator<SnapshotResponse> parts = maintenance.snapshot(SnapshotRequest.getDefaultInstance());
        while (parts.hasNext()) {
            SnapshotResponse part = parts.next();
            assertThat(part.getHeader().getRevision()).isEqualTo(KEYS + 1);
            file.writeBytes(part.getBlob().toByteArray());
        }
        assertThat(file.size() % 512).isEqualTo(32);
        SnapshotFile.Verified verified =
                SnapshotFile.read(new ByteArrayInputStream(file.toByteArray()), SnapshotSink.NONE);
        assertThat(verified.header().liveEntries()).isEqualTo(KEYS);
        etcd.store.lastSnapshotClosed().get(60, TimeUnit.SECONDS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void snapshotIsWholeWhenNoBytesRemain(boolean empty) throws IOException {
        if (!empty) {
            fill();
        }
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        Iterator<SnapshotResponse> parts = maintenance.snapshot(SnapshotRequest.getDefaultInstance());
        SnapshotResponse part;
        do {
            part = parts.next();
            file.writeBytes(part.getBlob().toByteArray());
        } while (part.getRemainingBytes() != 0);
        assertThat(parts.hasNext()).isFalse();
        assertThat(keysIn(file)).isEqualTo(empty ? 0 : KEYS);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, LARGE_KEYS})
    void snapshotOfTheGatewayIsWholeWhenNoBytesRemain(int keys) throws IOException, InterruptedException {
        for (int i = 0; i < keys; i++) {
            put("k" + i, "x".repeat(VALUE_BYTES));
        }
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + etcd.port + "/v3/maintenance/snapshot"))
                .POST(HttpRequest.BodyPublishers.ofString("{}"))
                .build();
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            Iterator<String> lines =
                    client.send(request, BodyHandlers.ofString()).body().lines().iterator();
            JsonNode part;
            do {
                part = new ObjectMapper().readTree(lines.next()).path("result");
                file.writeBytes(part.path("blob").binaryValue());
            } while (part.path("remaining_bytes").asLong() != 0);
            assertThat(lines.hasNext()).isFalse();
        }
        assertThat(keysIn(file)).isEqualTo(keys);
    }

    private static long keysIn(ByteArrayOutputStream snapshot) throws IOException {
        return SnapshotFile.read(new ByteArrayInputStream(snapshot.toByteArray()), SnapshotSink.NONE)
                .header()
                .liveEntries();
    }

    @Test
    void closesTheSnapshotWhenTheClientDisconnects() throws Exception {
        fill();
        try (Context.CancellableContext context = Context.current().withCancellation()) {
            context.run(() -> {
                Iterator<SnapshotResponse> parts = maintenance.snapshot(SnapshotRequest.getDefaultInstance());
                assertThat(parts.next().getBlob().size()).isPositive();
                assertThat(etcd.store.lastSnapshotClosed()).isNotDone();
            });
        }
        etcd.store.lastSnapshotClosed().get(60, TimeUnit.SECONDS);
        assertThat(etcd.audited.poll(60, TimeUnit.SECONDS)).contains("read a snapshot", "\"status\":\"CANCELLED\"");
    }

    private void fill() {
        for (int i = 0; i < KEYS; i++) {
            etcd.store
                    .write(Put.of(("k" + i).getBytes(UTF_8), new byte[VALUE_BYTES]))
                    .join();
        }
    }

    @Test
    void failedSnapshotHasTheErrorOfEtcd() {
        etcd.store.failWith(RequestException.Kind.NO_LEADER);
        assertThatThrownBy(() -> maintenance
                        .snapshot(SnapshotRequest.getDefaultInstance())
                        .hasNext())
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining("etcdserver: no leader");
    }

    @Test
    void laterWritesDoNotChangeTheHashOfARevision() {
        put("a", "1");
        put("a", "2");
        HashKVResponse at2 = hashAt(2);
        HashKVResponse at3 = hashAt(0);
        put("a", "3");
        assertThat(hashAt(2).getHash()).isEqualTo(at2.getHash());
        assertThat(hashAt(3).getHash()).isEqualTo(at3.getHash()).isNotEqualTo(at2.getHash());
        assertThat(at3.getHeader().getRevision()).isEqualTo(3);
        assertThat(maintenance.hash(HashRequest.getDefaultInstance()).getHash())
                .isEqualTo(hashAt(4).getHash());
    }

    /** A hash reads the whole store, which can take minutes. */
    @Test
    void hashesDelayNoReadsAndEndWithTheirClients() throws InterruptedException {
        for (int i = 0; i < LARGE_KEYS; i++) {
            put("k" + i, "x".repeat(VALUE_BYTES));
        }
        CountDownLatch started = new CountDownLatch(1);
        CountDownLatch disk = new CountDownLatch(1);
        AtomicInteger reads = new AtomicInteger();
        etcd.store.beforeReads(() -> {
            reads.incrementAndGet();
            started.countDown();
            Uninterruptibles.awaitUninterruptibly(disk);
        });
        var calls = MaintenanceGrpc.newFutureStub(channel);
        var hashes = List.of(
                calls.hashKV(HashKVRequest.getDefaultInstance()), calls.hashKV(HashKVRequest.getDefaultInstance()));
        started.await();
        RangeRequest prefix = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("a"))
                .setRangeEnd(ByteString.copyFromUtf8("b"))
                .build();
        assertThat(KVGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(120, TimeUnit.SECONDS)
                        .range(prefix)
                        .getCount())
                .isZero();
        hashes.forEach(hash -> hash.cancel(true));
        while (canceledHashes() < hashes.size()) {
            Await.nextCheck();
        }
        disk.countDown();
        assertThat(hashAt(0).getHash()).isNotZero();
        assertThat(reads).hasValueLessThanOrEqualTo(1 + LARGE_KEYS);
    }

    private double canceledHashes() {
        return etcd.meters
                .get("paxoskv.requests")
                .tags("operation", "hash", "outcome", "canceled")
                .counter()
                .count();
    }

    @Test
    void aCompactionKeepsTheHash() {
        put("a", "1");
        put("a", "2");
        int before = hashAt(3).getHash();
        assertThat(hashAt(3).getCompactRevision()).isEqualTo(-1);
        etcd.store.write(new Compact(3)).join();
        assertThat(hashAt(3).getHash()).isEqualTo(before).isNotZero();
    }

    @Test
    void rejectsHashOfUnreadableRevisionLikeEtcd() {
        put("a", "1");
        put("a", "2");
        etcd.store.write(new Compact(3)).join();
        assertThatThrownBy(() -> hashAt(2)).hasMessageContaining("required revision has been compacted");
        assertThatThrownBy(() -> hashAt(9)).hasMessageContaining("required revision is a future revision");
        assertThat(hashAt(3).getCompactRevision()).isEqualTo(3);
    }

    private void put(String key, String value) {
        etcd.store.write(Put.of(key.getBytes(UTF_8), value.getBytes(UTF_8))).join();
    }

    private HashKVResponse hashAt(long revision) {
        return maintenance.hashKV(
                HashKVRequest.newBuilder().setRevision(revision).build());
    }
}
