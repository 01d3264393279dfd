package dev.paxoskv.node.server.api.etcd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.LeaseGrpc;
import dev.paxoskv.etcd.LeaseKeepAliveRequest;
import dev.paxoskv.etcd.RangeRequest;
import dev.paxoskv.etcd.RangeStreamResponse;
import dev.paxoskv.etcd.WatchRequest;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.platform.network.RawHttp2;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.admission.Ledger;
import dev.paxoskv.node.server.admission.Ledgers;
import dev.paxoskv.node.server.admission.MemoryLimits;
import dev.paxoskv.node.server.admission.UnreadAnswers;
import dev.paxoskv.node.server.port.EtcdServer;
import dev.paxoskv.node.server.port.grpc.ClientLimits;
import dev.paxoskv.node.server.runtime.FairnessMetrics;
import dev.paxoskv.node.statemachine.command.Operation;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients that are suspended, distant or slow to read, on a real port with little memory. Its clock stands still. */
@Timeout(300)
@Tag("ci")
class BackPressureTest {
    private static final int MEMORY = 4 << 20;
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final RangeRequest ALL = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("k"))
            .setRangeEnd(ByteString.copyFromUtf8("l"))
            .build();

    private final AtomicLong clock = new AtomicLong();
    private final MemoryLimits memory =
            new MemoryLimits(() -> MEMORY, PATIENCE, new UnreadAnswers(() -> MEMORY, clock::get));
    private final Ledger answers = memory.answers().ledger();
    private final Scope others = new Scope();
    private LocalEtcd etcd;
    private EtcdConnection client;

    @BeforeEach
    void start() throws IOException {
        etcd = new LocalEtcd(new ClientLimits(100, 1000, 100, 100, 100, 1000, PATIENCE, memory));
        client = new EtcdConnection(etcd.port);
    }

    @AfterEach
    void stop() {
        client.close();
        others.end();
        Await.until(
                "all memory is free",
                PATIENCE,
                () -> answers.used() + memory.requests().used() == 0);
        etcd.close();
    }

    private void put(String key, int bytes) {
        var _ = etcd.store
                .write(Operation.Put.of(key.getBytes(ISO_8859_1), new byte[bytes]))
                .join();
    }

    private static int keysOf(Iterator<RangeStreamResponse> parts) {
        int keys = 0;
        while (parts.hasNext()) {
            keys += parts.next().getRangeResponse().getKvsCount();
        }
        return keys;
    }

    @Test
    void streamsThatAreReadOneAfterTheOtherComplete() {
        IntStream.range(0, 100).forEach(i -> put("k" + i, 20_000));
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", etcd.port)
                .usePlaintext()
                .flowControlWindow(65_535)
                .build();
        try {
            var streams = IntStream.range(0, 24)
                    .mapToObj(_ -> KVGrpc.newBlockingStub(channel).rangeStream(ALL))
                    .toList();
            assertThat(streams.reversed().stream().map(BackPressureTest::keysOf))
                    .containsOnly(100);
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void largeValuesAfterSmallOnesComeOneInAPart() {
        IntStream.range(10, 40).forEach(i -> put("k" + i, i < 35 ? 1 : 500_000));
        List<Integer> keys = new ArrayList<>();
        KVGrpc.newBlockingStub(client.channel())
                .rangeStream(ALL)
                .forEachRemaining(part -> keys.add(part.getRangeResponse().getKvsCount()));
        assertThat(keys).containsExactly(26, 1, 1, 1, 1);
    }

    @Test
    void aPartThatHasWaitedLacksNoKeyAndShowsInTheMetrics() {
        new FairnessMetrics(etcd.meters).follow(etcd.turns);
        IntStream.range(0, 100).forEach(i -> put("k" + i, 20_000));

        Ledgers.occupy(answers, others);
        var parts = KVGrpc.newBlockingStub(client.channel()).rangeStream(ALL);
        Await.until("the part waits", PATIENCE, () -> gauge("paxoskv.fairness.waiting") == 1);
        assertThat(gauge("paxoskv.fairness.largest.holder.bytes")).isEqualTo(MEMORY / 2);
        others.end();
        assertThat(keysOf(parts)).isEqualTo(100);
    }

    private long gauge(String name) {
        return (long) etcd.meters.get(name).tag("work", "answer_memory").gauge().value();
    }

    @Test
    void atTheLimitAStalledStreamEndsAndItsConnectionStays() throws IOException {
        put("k", 1_400_000);
        try (RawHttp2 stalled = new RawHttp2(etcd.port, 0)) {
            for (int i = 0; i < 3; i++) {
                stalled.sendRequest(stalled.begin("etcdserverpb.KV/RangeStream"), ALL.toByteArray());
            }
            stalled.awaitAnswer();
            Await.until("the third waits", PATIENCE, () -> answers.waits().waiting() == 1);
            Await.until("it has the memory of another", PATIENCE, () -> {
                clock.addAndGet(TimeUnit.SECONDS.toNanos(1));
                return answers.waits().waiting() == 0;
            });
            stalled.awaitReset();
            int next = stalled.begin("etcdserverpb.KV/Range");
            stalled.sendRequest(next, ALL.toBuilder().setCountOnly(true).build().toByteArray());
            assertThat(stalled.awaitsMessage(next)).isTrue();
        }
    }

    @Test
    void aWatcherGetsScarceMemoryOnlyWhenItRuns() throws IOException {

        answers.claim("other", others).occupy(MEMORY / 3);
        try (RawHttp2 suspended = new RawHttp2(etcd.port, 0)) {
            WatchRequest.Builder watch = WatchRequest.newBuilder();
            watch.getCreateRequestBuilder().setKey(ALL.getKey()).setStartRevision(2);
            suspended.sendMessage(
                    suspended.begin("etcdserverpb.Watch/Watch"), watch.build().toByteArray());
            suspended.awaitAnswer();
            put("k", 500_000);
            byte[] ping = suspended.awaitPing();
            assertThat(answers.used()).isEqualTo(MEMORY / 3);
            suspended.answerPing(ping);
            Await.until("the event is sent", PATIENCE, () -> answers.used() > MEMORY / 3 + 500_000);
        }
    }

    @Test
    void aClientThatWasSuspendedDuringItsWaitLeavesItsRoomToOthers() throws IOException {
        put("k", 500_000);

        Ledgers.occupy(answers, others);
        try (RawHttp2 suspended = new RawHttp2(etcd.port, 0)) {
            int get = suspended.begin("etcdserverpb.KV/Range");
            suspended.sendRequest(get, ALL.toByteArray());
            Await.until("the answer waits", PATIENCE, () -> answers.waits().waiting() == 1);
            clock.addAndGet(TimeUnit.SECONDS.toNanos(1));
            others.end();
            byte[] ping = suspended.awaitPing();
            Await.until("its room is free", PATIENCE, () -> answers.used() == 0);
            suspended.answerPing(ping);
            assertThat(suspended.awaitsMessage(get)).isTrue();
        }
    }

    @Test
    void aDistantClientMaySendWholeRequestsUntilOneHasToWait() throws IOException {

        try (RawHttp2 distant = new RawHttp2(etcd.port, 65_535)) {
            distant.sendPart(distant.begin("etcdserverpb.KV/Put"), 100_000, 64_000);
            byte[] ping = distant.awaitPing();
            long pinged = System.nanoTime();
            Await.until(
                    "the round trip is long",
                    PATIENCE,
                    () -> System.nanoTime() - pinged > TimeUnit.MILLISECONDS.toNanos(10));
            distant.answerPing(ping);
            distant.sendPart(distant.begin("etcdserverpb.KV/Put"), 100_000, 65_000);
            distant.awaitFirstWindow(2 << 20);

            Ledgers.occupy(memory.requests(), others);
            distant.sendPart(distant.begin("etcdserverpb.KV/Put"), 100_000, 1000);
            distant.awaitFirstWindow(1 << 10);
            // the second request reserves just after the announcement, so it may wait too
            assertThat(memory.requests().waits().waiting()).isBetween(1, 2);
        }
    }

    /** nginx has one call on a connection, and HAProxy several. */
    @ParameterizedTest
    @CsvSource({"1, true", "2, false"})
    void aProxyThatOnlyAnswersPingsMakesWayForANeighbor(int calls, boolean keepsRoom) throws Exception {
        Ledger requests = memory.requests();
        int quarter = MEMORY / 4;
        CompletableFuture<Long> heldByProxy = new CompletableFuture<>();
        requests.claim("other", others).occupy(2L * quarter);
        try (RawHttp2 proxy = new RawHttp2(etcd.port, 65_535)) {
            for (int i = 0; i < calls; i++) {
                proxy.sendPart(proxy.begin("etcdserverpb.KV/Put"), quarter, 24_000 / calls);
            }
            Await.until(
                    "only the first call has room",
                    PATIENCE,
                    () -> requests.used() >= 3L * quarter && requests.waits().waiting() == calls - 1);
            Runnable granted = () -> heldByProxy.complete(requests.used() - 3L * quarter);
            assertThat(requests.claim("neighbor", others).reserve(quarter, granted))
                    .isFalse();
            for (int i = 0; i < calls; i++) {
                proxy.answerPing(proxy.awaitPing());
            }
            assertThat(heldByProxy.get(1, TimeUnit.MINUTES) >= quarter).isEqualTo(keepsRoom);
        }
    }

    @Test
    void aKeepaliveStreamEndsWhenTheNodeBeginsToStop() throws Exception {
        EtcdServer server = etcd.server();
        try (EtcdConnection holder = new EtcdConnection(server.start("127.0.0.1", 0))) {
            var stream = ClientCalls.blockingBidiStreamingCall(
                    holder.channel(), LeaseGrpc.getLeaseKeepAliveMethod(), CallOptions.DEFAULT);
            stream.write(LeaseKeepAliveRequest.newBuilder().setID(7).build());
            assertThat(stream.read().getID()).isEqualTo(7);
            server.drain();
            assertThatThrownBy(() -> stream.read(1, TimeUnit.MINUTES)).hasMessageContaining("UNAVAILABLE");
        } finally {
            server.stop(PATIENCE);
        }
    }
}
