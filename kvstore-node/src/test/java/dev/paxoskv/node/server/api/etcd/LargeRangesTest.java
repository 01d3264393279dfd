package dev.paxoskv.node.server.api.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.platform.network.RawHttp2;
import dev.paxoskv.node.platform.tls.TestCertificates;
import dev.paxoskv.node.server.admission.MemoryLimits;
import dev.paxoskv.node.server.admission.UnreadAnswers;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.port.grpc.ClientLimits;
import dev.paxoskv.node.server.replica.ReplicaOptions;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.runtime.FairnessMetrics;
import dev.paxoskv.node.server.service.Turns;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.SetClass;
import dev.paxoskv.node.statemachine.command.RequestClass;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Answers of {@code Range} that are read while they are sent. The store has no cache, so each value costs one read. */
@Timeout(120)
@Tag("ci")
class LargeRangesTest {
    private static final int KEYS = 1000;
    private static final int VALUE_BYTES = 6000;
    private static final RangeRequest ALL = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("k"))
            .setRangeEnd(ByteString.copyFromUtf8("l"))
            .build();

    private final Random random = new Random(1);
    private final AtomicInteger reads = new AtomicInteger();
    private final UnreadAnswers unread = new UnreadAnswers(() -> 12 << 20, () -> 0);
    private LocalEtcd etcd;
    private EtcdConnection client;

    @BeforeEach
    void start() throws IOException {
        etcd = new LocalEtcd(new ClientLimits(
                10,
                100,
                10,
                10,
                10,
                100,
                Duration.ofMinutes(5),
                new MemoryLimits(() -> 4 << 20, MemoryLimits.ARRIVAL, unread)));
        client = new EtcdConnection(etcd.port);
        fill(etcd.store);
        etcd.store.beforeReads(reads::incrementAndGet);
    }

    @AfterEach
    void nothingStaysHeld() {
        Await.until(
                "all is released",
                Duration.ofSeconds(30),
                () -> heldViews() == 0 && unread.ledger().used() == 0);
        client.close();
        etcd.close();
    }

    private long heldViews() {
        return etcd.store.read(Consistency.STALE).join().heldViews();
    }

    private void fill(LocalKeyValueService store) {
        for (int i = 0; i < KEYS; i++) {
            put(store, "k" + i, VALUE_BYTES, 0);
        }
    }

    private long put(LocalKeyValueService store, String key, int bytes, long lease) {
        byte[] value = new byte[bytes];
        random.nextBytes(value);
        return store.write(new Put(key.getBytes(UTF_8), value, lease, false, false, false))
                .join()
                .revision();
    }

    /** A transaction is never sent in pieces. */
    private static RangeResponse whole(KVGrpc.KVBlockingStub kv, RangeRequest range) {
        var txn = kv.txn(TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestRange(range))
                .build());
        return txn.getResponses(0).getResponseRange().toBuilder()
                .setHeader(txn.getHeader())
                .build();
    }

    private static void assertSame(RangeResponse actual, RangeResponse expected) {
        assertThat(actual.toByteString()).isEqualTo(expected.toByteString());
    }

    private void assertLikeWhole(RangeRequest.Builder range) {
        assertSame(client.kv().range(range.build()), whole(client.kv(), range.build()));
    }

    @Test
    void theAnswerIsThatOfATransaction() {
        long old = etcd.store.write(new GrantLease(Long.MAX_VALUE, 1000)).join().revision();
        for (int bytes : new int[] {0, 1, 127, 128, 2047, 2048, 40_000, 700_000}) {
            put(etcd.store, "k" + (500 + random.nextInt(400)), bytes, bytes % 2 == 0 ? Long.MAX_VALUE : 0);
        }
        put(etcd.store, "k7new", 1, 0);
        for (int limit : new int[] {0, 86, 87, 88, 200, 500, KEYS - 1, KEYS, KEYS + 1}) {
            assertLikeWhole(ALL.toBuilder().setLimit(limit));
            assertLikeWhole(ALL.toBuilder().setLimit(limit).setRevision(old));
        }
        assertLikeWhole(ALL.toBuilder().setSortOrder(RangeRequest.SortOrder.DESCEND));
        assertLikeWhole(ALL.toBuilder().setMaxModRevision(old - 100));
        assertSame(EtcdConnection.merged(client.rangeStream(ALL)), whole(client.kv(), ALL));
    }

    @Test
    void manyKeysWithoutValuesReadNoBlock() {
        for (int i = 0; i < 3000; i++) {
            put(etcd.store, "k" + i + "x".repeat(1000), 10, 0);
        }
        reads.set(0);
        assertLikeWhole(ALL.toBuilder().setKeysOnly(true));
        assertThat(reads).hasValue(0);
    }

    @Test
    void tlsGetsTheSameBytesFromReusedArrays() throws IOException {
        try (LocalEtcd secure = new LocalEtcd(0, TestCertificates.NODE.node())) {
            fill(secure.store);
            ManagedChannel channel = TestCertificates.USER
                    .client()
                    .secure(NettyChannelBuilder.forAddress("127.0.0.1", secure.port))
                    .flowControlWindow(70_001)
                    .maxInboundMessageSize(64 << 20)
                    .build();
            var kv = KVGrpc.newBlockingStub(channel);
            assertSame(kv.range(ALL), whole(kv, ALL));
            channel.shutdownNow();
        }
    }

    @Test
    void theGatewayGetsAWholeMessage() throws Exception {
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpRequest list = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + etcd.port + "/v3/kv/range"))
                    .POST(HttpRequest.BodyPublishers.ofString(
                            "{\"key\":\"aw==\",\"range_end\":\"bA==\",\"limit\":400}"))
                    .build();
            assertThat(http.send(list, HttpResponse.BodyHandlers.ofString())
                            .body()
                            .split("\"value\"", -1)
                            .length)
                    .isEqualTo(401);
        }
    }

    @Test
    void neitherAStalledAnswerNorOneWithoutRoomReadsItsValues() throws IOException {
        try (RawHttp2 stalled = new RawHttp2(etcd.port, 0)) {
            int stream = stalled.begin("etcdserverpb.KV/Range");
            stalled.sendRequest(stream, ALL.toByteArray());
            stalled.awaitAnswer();
            assertThat(unread.ledger().used()).isGreaterThan((long) KEYS * VALUE_BYTES);
            var waiting = CompletableFuture.supplyAsync(() -> client.kv().range(ALL));
            Await.until(
                    "an answer waits for room without a view",
                    Duration.ofSeconds(30),
                    () -> unread.ledger().waits().waiting() == 1 && heldViews() == 1);
            assertThat(reads).hasValueLessThan(KEYS / 4);

            stalled.reset(stream);
            assertThat(waiting.join().getKvsCount()).isEqualTo(KEYS);
        }
    }

    @Test
    void aCompactionDoesNotChangeAnAnswerThatHasBegun() {
        RangeResponse expected = whole(client.kv(), ALL);
        inTheMiddle(() -> {
            fill(etcd.store);
            for (int minute = 0; minute < 3; minute++) {
                etcd.store.write(new Compact(put(etcd.store, "other", 1, 0))).join();
                etcd.store.compact();
            }
        });
        assertSame(client.kv().range(ALL), expected);
    }

    @Test
    void damageInTheMiddleSendsTheClientToAnotherMember() {
        inTheMiddle(() -> {
            throw new DamagedStateException("a block is damaged");
        });
        assertThat(client.answer(ALL)).startsWith("UNAVAILABLE");
    }

    @Test
    void anotherFailureInTheMiddleEndsOnlyItsCall() {
        inTheMiddle(() -> {
            throw new IllegalStateException("planted");
        });
        assertThat(client.answer(ALL)).startsWith("INTERNAL");
        assertLikeWhole(ALL.toBuilder());
    }

    /** The clock stands still, so the class never gets more. */
    @Test
    void aClassPaysForAllOfAnAnswerWhosePiecesDoNotWait() throws IOException {
        try (LocalEtcd limited = new LocalEtcd(store -> new Turns(store, ReplicaOptions.defaults(), () -> 0, _ -> {}));
                EtcdConnection member = new EtcdConnection(limited.port)) {
            fill(limited.store);
            limited.store.featureLevel(FeatureLevel.CLASSES.number());
            limited.store
                    .write(new SetClass(new RequestClass(
                            "limited", List.of(), List.of(), List.of(new byte[] {'k'}), 10, 0, 3 << 20)))
                    .join();

            assertThat(member.kv()
                            .withDeadlineAfter(20, TimeUnit.SECONDS)
                            .range(ALL)
                            .getKvsCount())
                    .isEqualTo(KEYS);

            var second = KVGrpc.newFutureStub(member.channel()).range(ALL);
            Await.until("the next list waits", Duration.ofSeconds(20), () -> {
                new FairnessMetrics(limited.meters).follow(limited.turns);
                return limited.meters.find("paxoskv.fairness.waiting").gauges().stream()
                        .anyMatch(gauge -> gauge.value() > 0);
            });
            assertThat(second.isDone()).isFalse();
        }
    }

    private void inTheMiddle(Runnable event) {
        reads.set(0);
        etcd.store.beforeReads(() -> {
            if (reads.incrementAndGet() == KEYS / 2) {
                event.run();
            }
        });
    }
}
