package dev.paxoskv.node.server.api.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.etcd.RangeResponse;
import dev.paxoskv.etcd.RangeStreamResponse;
import dev.paxoskv.etcd.RequestOp;
import dev.paxoskv.etcd.TxnRequest;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.server.admission.MemoryLimits;
import dev.paxoskv.node.server.admission.UnreadAnswers;
import dev.paxoskv.node.server.api.rest.LocalServices;
import dev.paxoskv.node.server.port.grpc.ClientLimits;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.service.KeyValues.RangePart;
import dev.paxoskv.node.server.service.Parts;
import dev.paxoskv.node.server.service.RequestContext;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Streams of many parts. The store has no cache, so each value costs one read. */
@Timeout(120)
@Tag("ci")
class RangeStreamTest {
    private static final int KEYS = 100;

    /** With much memory, the first part has 16 values. Later ones have 4. */
    private static final int VALUE_BYTES = 64 << 10;

    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final RangeRequest ALL = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("k"))
            .setRangeEnd(ByteString.copyFromUtf8("l"))
            .build();

    private final Random random = new Random(1);
    private final AtomicInteger reads = new AtomicInteger();
    private final AtomicLong memory = new AtomicLong(64 << 20);
    private final UnreadAnswers unread = new UnreadAnswers(memory::get, () -> 0);
    private LocalEtcd etcd;
    private ManagedChannel channel;
    private KVGrpc.KVBlockingStub kv;

    @BeforeEach
    void start() throws IOException {
        MemoryLimits limits = new MemoryLimits(() -> 4 << 20, MemoryLimits.ARRIVAL, unread);
        etcd = new LocalEtcd(new ClientLimits(10, 100, 10, 10, 10, 100, Duration.ofMinutes(5), limits));
        channel = NettyChannelBuilder.forAddress("127.0.0.1", etcd.port)
                .usePlaintext()
                .flowControlWindow(65_535)
                .maxInboundMessageSize(64 << 20)
                .build();
        kv = KVGrpc.newBlockingStub(channel);
        fill();
        etcd.store.beforeReads(reads::incrementAndGet);
    }

    @AfterEach
    void nothingStaysHeld() {
        channel.shutdownNow();
        Await.until(
                "all is released",
                PATIENCE,
                () -> etcd.store.read(Consistency.STALE).join().heldViews() == 0
                        && unread.ledger().used() == 0);
        etcd.close();
    }

    private void fill() {
        for (int i = 0; i < KEYS; i++) {
            put("k" + (100 + i), VALUE_BYTES, 0);
        }
    }

    private long put(String key, int bytes, long lease) {
        byte[] value = new byte[bytes];
        random.nextBytes(value);
        return etcd.store
                .write(new Put(key.getBytes(UTF_8), value, lease, false, false, false))
                .join()
                .revision();
    }

    private List<RangeResponse> parts(RangeRequest range) {
        List<RangeResponse> parts = new ArrayList<>();
        kv.rangeStream(range).forEachRemaining(part -> parts.add(part.getRangeResponse()));
        return parts;
    }

    private ByteString streamed(RangeRequest range) {
        List<RangeResponse> parts = parts(range);
        assertThat(parts).allMatch(part -> part.getKvsCount() > 0);
        assertThat(parts.subList(0, parts.size() - 1))
                .noneMatch(part -> part.hasHeader() || part.getMore() || part.getCount() != 0);
        RangeResponse.Builder all = RangeResponse.newBuilder();
        parts.forEach(all::mergeFrom);
        return all.build().toByteString();
    }

    /** A transaction is never sent in parts. */
    private ByteString whole(RangeRequest range) {
        var txn = kv.txn(TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder().setRequestRange(range))
                .build());
        return txn.getResponses(0).getResponseRange().toBuilder()
                .setHeader(txn.getHeader())
                .build()
                .toByteString();
    }

    private void assertLikeWhole(RangeRequest.Builder range) {
        assertThat(streamed(range.build())).as(range.toString()).isEqualTo(whole(range.build()));
    }

    @Test
    void theAnswerIsThatOfATransaction() {
        long old = etcd.store.write(new GrantLease(Long.MAX_VALUE, 1000)).join().revision();
        for (int bytes : new int[] {0, 1, 127, 128, 2047, 2048, 40_000, 700_000}) {
            put("k" + (130 + random.nextInt(60)), bytes, bytes % 2 == 0 ? Long.MAX_VALUE : 0);
        }
        put("k170new", 1, 0);
        for (int limit : new int[] {0, 15, 16, 17, 20, 21, KEYS, KEYS + 1}) {
            assertLikeWhole(ALL.toBuilder().setLimit(limit));
            assertLikeWhole(ALL.toBuilder().setLimit(limit).setRevision(old));
        }
    }

    @Test
    void manyKeysWithoutValuesReadNoBlock() {
        for (int i = 0; i < 2000; i++) {
            put("k" + i + "x".repeat(1000), 10, 0);
        }
        reads.set(0);
        assertLikeWhole(ALL.toBuilder().setKeysOnly(true));
        assertThat(reads).hasValue(0);
    }

    @Test
    void eachValueIsReadOnce() {
        assertThat(parts(ALL)).hasSize(22);
        assertThat(reads).hasValue(KEYS);
    }

    @Test
    void aSortTargetOrdersOnlyWhatFitsOneMessage() {
        put("k100", VALUE_BYTES, 0);
        RangeRequest.Builder byAge = ALL.toBuilder().setSortTarget(RangeRequest.SortTarget.MOD);
        memory.set(4 << 20);
        assertLikeWhole(byAge.setRangeEnd(ByteString.copyFromUtf8("k116")));
        byAge.setRangeEnd(ByteString.copyFromUtf8("k117"));
        assertThat(streamed(byAge.build()))
                .isEqualTo(whole(byAge.clearSortTarget().build()));
    }

    /** The client takes two parts, and the third fills its window. */
    @ParameterizedTest
    @CsvSource({"64, 2", "12, 1"})
    void aStalledStreamHasReadAheadOnlyIfMemoryIsPlentiful(int memoryMib, int heldParts) {
        memory.set(memoryMib << 20);
        int first = kv.rangeStream(ALL).next().getRangeResponse().getKvsCount();
        int expected = first + 4 + 4 * heldParts;
        Await.until(
                "the parts have their room",
                PATIENCE,
                () -> reads.get() >= expected && unread.ledger().used() / (4 * VALUE_BYTES) == heldParts);
        assertThat(kv.range(ALL.toBuilder().setCountOnly(true).build()).getCount())
                .isEqualTo(KEYS);
        assertThat(reads).hasValue(expected);
    }

    @Test
    void aCompactionDoesNotChangeAStreamThatHasBegun() {
        ByteString expected = whole(ALL);
        inTheMiddle(() -> {
            fill();
            for (int minute = 0; minute < 3; minute++) {
                etcd.store.write(new Compact(put("other", 1, 0))).join();
                etcd.store.compact();
            }
        });
        assertThat(streamed(ALL)).isEqualTo(expected);
    }

    @Test
    void aFailureFollowsThePartsBeforeIt() {
        inTheMiddle(() -> {
            throw new IllegalStateException("planted");
        });
        List<RangeStreamResponse> parts = new ArrayList<>();
        assertThatThrownBy(() -> kv.rangeStream(ALL).forEachRemaining(parts::add))
                .hasMessageStartingWith("INTERNAL");
        assertThat(parts).hasSize(9);
        assertLikeWhole(ALL.toBuilder());
    }

    /** The bridge of the HTTP port sends a message later. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void partsShareAnArrayOnlyIfTheTransportCopiesThem(boolean copies) {
        RequestContext request = new RequestContext();
        if (copies) {
            request.allowPieces();
        }
        Range all = Range.of(new byte[] {'k'}, new byte[] {'l'});
        try (Parts<RangePart> parts = LocalServices.of(etcd.store).keyValues().stream(
                        request, all, Consistency.STALE, RangeEncoding.ENTRIES)
                .join()) {
            assertThat(parts.next().join()).isPresent();
            RangePart second = parts.next().join().orElseThrow();
            RangePart third = parts.next().join().orElseThrow();
            assertThat(second.encoded().equals(third.encoded())).isEqualTo(copies);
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
