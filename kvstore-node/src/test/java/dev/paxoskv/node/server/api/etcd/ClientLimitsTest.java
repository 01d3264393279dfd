package dev.paxoskv.node.server.api.etcd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.platform.network.RawHttp2;
import dev.paxoskv.node.platform.scope.Budget;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.admission.Http2Intake;
import dev.paxoskv.node.server.admission.Ledger;
import dev.paxoskv.node.server.admission.Ledgers;
import dev.paxoskv.node.server.admission.MemoryLimits;
import dev.paxoskv.node.server.admission.UnreadAnswers;
import dev.paxoskv.node.server.port.grpc.ClientLimits;
import dev.paxoskv.node.server.replica.request.Limit;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.statemachine.command.Operation;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.Compare;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import io.etcd.jetcd.api.WatchCancelRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.etcd.jetcd.api.lock.LockGrpc;
import io.etcd.jetcd.api.lock.LockRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import io.micrometer.core.instrument.Gauge;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the limits for clients, on a real port with small limits. The server must still serve other clients. */
@Timeout(300)
@Tag("ci")
class ClientLimitsTest {
    private static final int CONNECTIONS = 8;
    private static final int CALLS = 10;
    private static final int LASTING_CALLS = 3;
    private static final int WATCHERS = 5;
    private static final int REQUEST_BYTES = 250_000;
    private static final int ANSWER_BYTES = 1 << 20;

    private static final ByteString LARGE = ByteString.copyFrom(new byte[ANSWER_BYTES * 2 / 3]);

    private final AtomicLong requestBytes = new AtomicLong(REQUEST_BYTES);
    private final Ledger requests = new Ledger(requestBytes::get, requestBytes::get, () -> 0);
    private final Budget decoded = new Budget(8 << 20);
    private final AtomicLong clock = new AtomicLong();
    private final UnreadAnswers unread = new UnreadAnswers(() -> ANSWER_BYTES, clock::get);
    private LocalEtcd etcd;
    private EtcdConnection client;

    @BeforeEach
    void start() throws IOException {
        start(1000, Duration.ofMinutes(1));
    }

    private void start(int calls, Duration arrival) throws IOException {
        etcd = new LocalEtcd(new ClientLimits(
                CONNECTIONS,
                calls,
                CALLS,
                LASTING_CALLS,
                WATCHERS,
                2 * CALLS,
                Duration.ofMinutes(5),
                new MemoryLimits(requests, arrival, unread, decoded)));
        client = new EtcdConnection(etcd.port);
    }

    @AfterEach
    void checkOtherClientsAndStop() {
        put("after", ByteString.EMPTY);
        client.close();
        etcd.close();
    }

    private void put(String key, ByteString value) {
        client.kv()
                .put(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(value)
                        .build());
    }

    @Test
    void connectionsAboveTheLimitAreClosed() throws IOException {
        put("a", ByteString.EMPTY); // the first connection
        Socket[] sockets = new Socket[CONNECTIONS];
        for (int i = 0; i < CONNECTIONS; i++) {
            sockets[i] = new Socket(InetAddress.getLoopbackAddress(), etcd.port);
        }
        assertThat(sockets[CONNECTIONS - 1].getInputStream().read()).isNegative();
        for (Socket socket : sockets) {
            socket.close();
        }
        String health = "";
        while (!health.contains("\"health\":\"true\"")) { // until the server has seen a connection close
            health = exchange("GET /health HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");
        }
    }

    private String exchange(String request) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), etcd.port)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(request.getBytes(ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        } catch (IOException closed) {
            return "";
        }
    }

    @Test
    void streamsAboveTheLimitOfAConnectionAreRejected() throws Exception {
        Answers last = new Answers();
        for (int i = 0; i < LASTING_CALLS; i++) {
            Answers answers = new Answers();
            watch(answers).onNext(create());
            assertThat(answers.next()).contains("created: true");
        }
        watch(last);
        assertThat(last.next()).contains("RESOURCE_EXHAUSTED", LASTING_CALLS + " streams");
        put("a", ByteString.EMPTY);
        LockRequest lock = LockRequest.newBuilder()
                .setName(ByteString.copyFromUtf8("lock"))
                .build();
        assertThat(LockGrpc.newBlockingStub(client.channel()).lock(lock).getKey())
                .isNotEmpty();
        try (EtcdConnection second = new EtcdConnection(etcd.port)) {
            Answers answers = new Answers();
            WatchGrpc.newStub(second.channel()).watch(answers).onNext(create());
            assertThat(answers.next()).contains("created: true");
        }
    }

    /** An attacker does not confirm the limit that the server announces. */
    @Test
    void callsAboveTheLimitOfAConnectionAreRejected() throws IOException {
        try (RawHttp2 attacker = new RawHttp2(etcd.port, 65_535)) {
            for (int i = 0; i <= CALLS; i++) {
                attacker.begin("etcdserverpb.KV/Put");
            }
            attacker.awaitReset();
        }
    }

    @Test
    void callsWithoutARequestLeaveSomeForOtherClients() throws IOException {
        checkOtherClientsAndStop();
        start(2 * CALLS, Duration.ofMinutes(1));
        RawHttp2[] attackers = new RawHttp2[3];
        for (int i = 0; i < attackers.length; i++) {
            attackers[i] = new RawHttp2(etcd.port, 65_535);
            for (int call = 1; call < CALLS; call++) {
                attackers[i].begin("etcdserverpb.KV/Put");
            }
            attackers[i].sendRequest(attackers[i].begin("etcdserverpb.KV/Range"), new byte[0]);
            attackers[i].awaitAnswer(); // the server has seen the calls before it
        }
        put("a", ByteString.EMPTY);
        for (RawHttp2 attacker : attackers) {
            attacker.close();
        }
    }

    @Test
    void watchersAboveTheLimitOfAConnectionAreCanceled() throws Exception {
        Answers answers = new Answers();
        StreamObserver<WatchRequest> stream = watch(answers);
        for (int i = 0; i < WATCHERS - 1; i++) {
            stream.onNext(create());
            assertThat(answers.next()).contains("created: true").doesNotContain("canceled");
        }
        Answers others = new Answers();
        StreamObserver<WatchRequest> other = watch(others);
        other.onNext(create());
        assertThat(others.next()).doesNotContain("canceled");
        stream.onNext(create());
        assertThat(answers.next()).contains("canceled: true", "this connection has " + WATCHERS + " watchers");
        other.onError(Status.CANCELLED.asRuntimeException());
        assertThat(others.next()).contains("CANCELLED");
        String answer = "canceled";
        while (answer.contains("canceled")) { // until the server has seen the end of the other stream
            stream.onNext(create());
            answer = answers.next();
        }
    }

    @Test
    void watchersThatTheNodeCancelsDoNotCount() throws Exception {
        put("a", ByteString.EMPTY);
        put("a", ByteString.EMPTY);
        client.kv().compact(CompactionRequest.newBuilder().setRevision(3).build());
        WatchRequest.Builder compacted = create().toBuilder();
        compacted.getCreateRequestBuilder().setStartRevision(1);
        Answers answers = new Answers();
        StreamObserver<WatchRequest> stream = watch(answers);
        for (int i = 0; i <= WATCHERS; i++) {
            stream.onNext(compacted.build());
            assertThat(answers.next()).contains("created: true").doesNotContain("canceled");
            assertThat(answers.next()).contains("compact_revision: 3");
        }
        stream.onCompleted();
        assertThat(answers.next()).isEqualTo("completed");
    }

    @Test
    void aStreamWithoutWatchersEndsAfterItsLastRequest() throws Exception {
        Answers answers = new Answers();
        StreamObserver<WatchRequest> stream = watch(answers);
        stream.onNext(create());
        stream.onNext(WatchRequest.newBuilder()
                .setCancelRequest(WatchCancelRequest.getDefaultInstance())
                .build());
        stream.onCompleted();
        assertThat(answers.next()).contains("created: true");
        assertThat(answers.next()).contains("canceled: true");
        assertThat(answers.next()).contains("CANCELLED", "watch canceled");
        awaitUnusedBudgets();
    }

    @Test
    void aMalformedRequestEndsTheWatchersOfItsStream() throws IOException {
        try (RawHttp2 other = new RawHttp2(etcd.port, 65_535)) {
            int stream = other.begin("etcdserverpb.Watch/Watch");
            other.sendMessage(stream, create().toByteArray());
            other.awaitAnswer();
            other.sendMessage(stream, new byte[] {-1});
            Await.until(
                    "the stream is closed",
                    Duration.ofMinutes(2),
                    () -> etcd.store.watches().clients() == 0);
        }
    }

    @Test
    void canceledListsGiveEverythingBack() throws IOException {
        for (int i = 0; i < 5; i++) {
            put("k" + i, ByteString.copyFrom(new byte[100_000]));
        }
        RangeRequest all = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k"))
                .setRangeEnd(ByteString.copyFromUtf8("l"))
                .build();
        for (int i = 0; i < 60; i++) {
            try (RawHttp2 other = new RawHttp2(etcd.port, 0)) {
                int stream = other.begin("etcdserverpb.KV/RangeStream");
                other.sendRequest(stream, all.toByteArray());
                other.sendRequest(other.begin("etcdserverpb.KV/Range"), new byte[0]);
                other.awaitAnswer(); // the list has begun
                if (i % 2 == 0) {
                    other.reset(stream);
                }
            }
            awaitUnusedBudgets();
        }
        assertThat(EtcdConnection.merged(client.rangeStream(all)).getKvsCount()).isEqualTo(5);
    }

    /** Waits until only the connection of the client is counted. */
    private void awaitUnusedBudgets() {
        while (etcd.meters.get("paxoskv.budget.used").gauges().stream()
                        .mapToDouble(Gauge::value)
                        .sum()
                != 1) {
            Await.nextCheck();
        }
    }

    @Test
    void removesWatchersOfDisconnectedClients() throws Exception {
        for (int i = 0; i < 5 * CONNECTIONS; i++) {
            try (EtcdConnection other = new EtcdConnection(etcd.port)) {
                Answers answers = new Answers();
                for (int stream = 0; stream < LASTING_CALLS - 1; stream++) {
                    WatchGrpc.newStub(other.channel()).watch(answers).onNext(create());
                }
                String answer = answers.next();
                while (answer.contains(
                        "UNAVAILABLE")) { // until the server has noticed the end of the other connections
                    WatchGrpc.newStub(other.channel()).watch(answers).onNext(create());
                    answer = answers.next();
                }
                assertThat(answer).contains("created: true");
            }
        }
        while (etcd.store.watches().clients() > 0 || etcd.store.watches().watchers() > 0) {
            Await.nextCheck();
        }
    }

    @Test
    void unreadStreamBuffersFewEvents() throws Exception {
        requestBytes.addAndGet(ANSWER_BYTES); // for the large values
        try (RawHttp2 stalled = new RawHttp2(etcd.port, 0)) {
            stalled.sendMessage(stalled.begin("etcdserverpb.Watch/Watch"), create().toByteArray());
            while (etcd.store.watches().watchers() == 0) {
                Await.nextCheck();
            }
            for (int i = 0; i < 20; i++) {
                put("a", LARGE);
            }
            while (etcd.store.watches().watchersBehind() == 0) {
                Await.nextCheck();
            }
            Answers answers = new Answers();
            watch(answers).onNext(create());
            assertThat(answers.next()).contains("created: true");
            put("a", ByteString.copyFromUtf8("next"));
            assertThat(answers.next()).contains("next");
        }
    }

    @Test
    void limitsTheTotalMemoryOfIncompleteRequests() throws IOException {
        try (RawHttp2 attacker = new RawHttp2(etcd.port, 65_535)) {
            for (int i = 1; i < CALLS; i++) {
                attacker.sendPart(attacker.begin("etcdserverpb.KV/Put"), 1 << 20, 60_000);
            }
            attacker.awaitAnswer();
            assertThat(etcd.turns.rejections().total(Limit.REQUEST_BYTES)).isPositive();
            assertThat(requests.used()).isBetween(60_000L, requests.capacity());
            put("a", ByteString.copyFromUtf8("small"));
        }
        awaitAllReleased();
        assertThat(client.answer(RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("a"))
                        .build()))
                .contains("small");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDecodedRequestCountsUntilItsStreamEnds(boolean isCompressed) throws IOException {
        byte[] put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("late"))
                .setValue(ByteString.copyFrom(new byte[60_000]))
                .build()
                .toByteArray();
        try (RawHttp2 proxy = new RawHttp2(etcd.port, 65_535)) {
            int first = proxy.beginWithMessage("etcdserverpb.KV/Put", put, isCompressed);
            Await.until("it is counted", Duration.ofMinutes(1), () -> requests.used() >= 60_000);
            proxy.end(first);
            assertThat(proxy.awaitsMessage(first)).isTrue();
            awaitAllReleased();

            for (int i = 1; i < CALLS; i++) {
                proxy.beginWithMessage("etcdserverpb.KV/Put", put, isCompressed);
            }
            Await.until(
                    "the memory is full",
                    Duration.ofMinutes(1),
                    () -> etcd.turns.rejections().total(Limit.REQUEST_BYTES) > 0);
            assertThat(requests.used()).isBetween(60_000L, requests.capacity());
        }
        awaitAllReleased();
    }

    @Test
    void aRequestCountsAsTheObjectsThatItBecomes() throws IOException {
        TxnRequest small = TxnRequest.newBuilder()
                .addAllCompare(Collections.nCopies(
                        128,
                        Compare.newBuilder()
                                .setKey(ByteString.copyFromUtf8("a"))
                                .build()))
                .build();
        String json = "{\"compare\":[" + "{\"key\":\"YQ==\"},".repeat(127) + "{\"key\":\"YQ==\"}]}";
        String gateway = "POST /v3/kv/txn HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Length: " + json.length()
                + "\r\n\r\n" + json;
        Scope others = new Scope();
        assertThat(others.take(decoded, decoded.limit() - 10_000)).isTrue();

        assertThat(client.answer(small)).isEqualTo("RESOURCE_EXHAUSTED: etcdserver: too many requests");
        assertThat(exchange(gateway)).startsWith("HTTP/1.1 429 ");
        assertThat(etcd.turns.rejections().total(Limit.REQUEST_BYTES)).isEqualTo(2);
        put("fits", ByteString.copyFrom(new byte[9000]));

        others.end();
        assertThat(client.answer(small)).contains("succeeded: true");
        assertThat(exchange(gateway)).startsWith("HTTP/1.1 200 ");
        Await.until("nothing is counted", Duration.ofMinutes(1), () -> decoded.used() == 0);
    }

    @Test
    void limitsTheTotalMemoryOfIncompleteHeads() throws IOException {
        Scope others = new Scope();
        Ledgers.exhaust(requests, others);
        awaitEndAfter("GET /" + "x".repeat(8000) + " HTTP/1.1\r\nA: " + "x".repeat(7000));
        others.end();
        awaitAllReleased();
    }

    /** Sends the beginning of a request over HTTP/1.1, and waits until the server closes the connection. */
    private void awaitEndAfter(String beginning) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), etcd.port)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(beginning.getBytes(ISO_8859_1));
            assertThat(socket.getInputStream().read()).isNegative();
        }
    }

    private void awaitAllReleased() {
        while (requests.used() > 0) {
            Await.nextCheck();
        }
    }

    @Tag("full") // the complete requests have only a second too
    @Test
    void requestsThatDoNotArriveInTimeAreRejected() throws IOException {
        checkOtherClientsAndStop();
        start(1000, Duration.ofSeconds(1));
        try (RawHttp2 attacker = new RawHttp2(etcd.port, 65_535)) {
            attacker.sendPart(attacker.begin("etcdserverpb.KV/Put"), 1 << 20, 60_000);
            attacker.awaitAnswer();
            awaitAllReleased();
            attacker.begin("etcdserverpb.KV/Put"); // without any data
            attacker.awaitAnswer();
            attacker.beginWithMessage("etcdserverpb.KV/Put", new byte[0], false); // without the end of the stream
            attacker.awaitAnswer();
        }
        String head = "POST /v3/kv/put HTTP/1.1\r\nHost: x\r\nContent-Length: 100\r\n\r\n{";
        assertThat(exchange(head)).startsWith("HTTP/1.1 408 ").contains("did not arrive within 1 seconds");
        awaitEndAfter("POST /v3/kv/put HTTP/1.1\r\nHost: unfinished");
    }

    @Test
    void aClientThatDoesNotReadItsAnswerIsDisconnectedWhenTheMemoryIsNeeded() throws IOException {
        requestBytes.addAndGet(ANSWER_BYTES); // for the large value
        put("large", LARGE);
        RangeRequest range = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("large"))
                .build();
        try (RawHttp2 stalled = new RawHttp2(etcd.port, 0)) {
            stalled.sendRequest(stalled.begin("etcdserverpb.KV/Range"), range.toByteArray());
            while (unread.ledger().used() == 0) {
                Await.nextCheck();
            }
            var waiting = CompletableFuture.supplyAsync(() -> client.answer(range));
            awaitWaitForRoom();
            put("small", ByteString.EMPTY);
            clock.addAndGet(TimeUnit.SECONDS.toNanos(11));
            assertThat(waiting.join()).contains("large");
            stalled.awaitEnd();
        }
    }

    @Test
    void aWriteWaitsBeforeItsExecutionUntilItsAnswerHasRoom() {
        requestBytes.addAndGet(ANSWER_BYTES); // for the large value
        put("a", LARGE);
        Scope other = new Scope();
        Ledgers.exhaust(unread.ledger(), other);
        PutRequest replace = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("a"))
                .setPrevKv(true)
                .build();
        long before = etcd.store.status().revision();
        var waiting = CompletableFuture.supplyAsync(() -> client.kv().put(replace));
        awaitWaitForRoom();
        assertThat(etcd.store.status().revision()).isEqualTo(before);
        other.end();
        assertThat(waiting.join().getPrevKv().getValue()).isEqualTo(LARGE);
    }

    @Test
    void anAnswerThatHadRoomIsNeverRefused() {
        put("a", LARGE.substring(0, 10_000));
        etcd.store.holdAnswers();
        PutRequest replace = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("a"))
                .setPrevKv(true)
                .build();
        var executed = CompletableFuture.supplyAsync(() -> client.kv().put(replace));
        Await.until("the write is executed", Duration.ofMinutes(2), () -> etcd.store.heldAnswers() > 0);
        Scope other = new Scope();
        Ledgers.exhaust(unread.ledger(), other);
        etcd.store.answer();
        assertThat(executed.join().getPrevKv().getValue().size()).isEqualTo(10_000);
        other.end();
    }

    @Test
    void aWriteThatReturnsTheFirstKeyOfARangeWaitsForRoom() throws Exception {
        put("a", LARGE.substring(0, 10_000));
        long before = etcd.store.status().revision();
        Scope other = new Scope();
        Ledgers.exhaust(unread.ledger(), other);
        var answer = KVGrpc.newFutureStub(client.channel()).txn(putAndReadFirstKey(ByteString.EMPTY));
        Await.until(
                "it waits", Duration.ofMinutes(2), () -> unread.ledger().waits().waiting() == 1 || answer.isDone());
        assertThat(etcd.store.status().revision()).isEqualTo(before);
        other.end();
        assertThat(answer.get().getResponses(1).getResponseRange().getKvs(0).getValue())
                .hasSize(10_000);
    }

    /** The range is empty until the write, so its answer has no reservation. */
    @Test
    void anExecutedWriteWhoseAnswerDoesNotFitHasAnUnknownOutcome() {
        Scope other = new Scope();
        Ledgers.exhaust(unread.ledger(), other);
        assertThatThrownBy(() -> client.kv().txn(putAndReadFirstKey(LARGE.substring(0, 10_000))))
                .hasMessageEndingWith("UNAVAILABLE: etcdserver: request timed out");
        other.end();
    }

    private static TxnRequest putAndReadFirstKey(ByteString value) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addSuccessBuilder()
                .getRequestPutBuilder()
                .setKey(ByteString.copyFromUtf8("b"))
                .setValue(value);
        txn.addSuccessBuilder()
                .getRequestRangeBuilder()
                .setKey(ByteString.copyFromUtf8("a"))
                .setRangeEnd(ByteString.copyFromUtf8("z"))
                .setLimit(1);
        return txn.build();
    }

    @Test
    void aBurstOfLargeRequestsAndAnswersWaitsForRoom() throws Exception {
        requestBytes.set(3 << 20);
        put("b", ByteString.EMPTY); // the client learns the limit for its calls
        var kv = KVGrpc.newFutureStub(client.channel());
        PutRequest replace = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("a"))
                .setValue(LARGE.substring(0, 250_000))
                .setPrevKv(true)
                .build();
        Scope others = new Scope();
        Ledgers.occupy(requests, others);
        long before = etcd.store.status().revision();
        var puts = IntStream.range(0, 200).mapToObj(_ -> kv.put(replace)).toList();
        Await.until(
                "all open requests wait",
                Duration.ofMinutes(2),
                () -> requests.waits().waiting() == CALLS || puts.getFirst().isDone());
        try (EtcdConnection second = new EtcdConnection(etcd.port)) {
            assertThat(second.kv()
                            .range(RangeRequest.newBuilder()
                                    .setKey(replace.getKey())
                                    .build())
                            .getHeader()
                            .getRevision())
                    .isEqualTo(before);
        }
        assertThat(requests.used() - requests.limit())
                .as("only their first windows have arrived")
                .isBetween(1L, (long) CALLS * Http2Intake.FIRST_WINDOW);
        others.end();
        Set<Long> revisions = new HashSet<>();
        for (var put : puts) {
            revisions.add(put.get().getHeader().getRevision());
        }
        assertThat(revisions).hasSize(200);
        awaitUnusedBudgets();
    }

    private void awaitWaitForRoom() {
        Await.until(
                "an answer waits for room",
                Duration.ofMinutes(2),
                () -> unread.ledger().waits().waiting() > 0);
    }

    @Test
    void aLargeEventWaitsWhileTheAnswersOfOthersFillTheMemory() throws Exception {
        requestBytes.addAndGet(ANSWER_BYTES); // for the large values
        put("large", LARGE);
        Answers answers = new Answers();
        watch(answers).onNext(create());
        assertThat(answers.next()).contains("created: true");
        try (RawHttp2 stalled = new RawHttp2(etcd.port, 0)) {
            RangeRequest range = RangeRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("large"))
                    .build();
            stalled.sendRequest(stalled.begin("etcdserverpb.KV/Range"), range.toByteArray());
            while (unread.ledger().used() == 0) {
                Await.nextCheck();
            }
            put("a", LARGE);
            awaitWaitForRoom();
        }
        assertThat(answers.next()).contains("events");
    }

    @Test
    void theGatewaySaysWhenToRetryAfterAnOverload() throws IOException {
        etcd.store.failWith(RequestException.Kind.OVERLOADED);
        assertThat(post("/v3/kv/put", "{\"key\":\"YQ==\"}"))
                .startsWith("HTTP/1.1 429 ")
                .contains("retry-after: 1");
        etcd.store.failWith(null);
    }

    @Test
    void theGatewayListsWhatFitsOnlyOnceIntoTheMemory() throws IOException {
        requestBytes.addAndGet(ANSWER_BYTES); // for the large value
        put("a", LARGE);
        assertThat(post("/v3/kv/range", "{\"key\":\"YQ==\"}"))
                .startsWith("HTTP/1.1 200 ")
                .endsWith("\"count\":\"1\"}");
    }

    private String post(String path, String json) throws IOException {
        return exchange("POST " + path + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Length: " + json.length()
                + "\r\n\r\n" + json);
    }

    @Test
    void aFloodOfResetsEndsTheConnection() throws IOException {
        try (RawHttp2 attacker = new RawHttp2(etcd.port, 65_535)) {
            for (int i = 0; i <= 2 * CALLS; i++) {
                attacker.reset(attacker.begin("etcdserverpb.Watch/Watch"));
            }
            attacker.awaitEnd();
        }
    }

    /** Else the answers would fill the memory, because flow control does not limit their headers. */
    @Test
    void aClientThatNeverReadsItsAnswersIsDisconnected() throws IOException {
        try (RawHttp2 attacker = new RawHttp2(etcd.port, 65_535)) {
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 1_000_000; i++) {
                            attacker.sendRequest(attacker.begin("etcdserverpb.KV/Put"), new byte[0]);
                        }
                    })
                    .isInstanceOf(IOException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 16_000})
    void endlessHeadersEndTheConnection(int bytesOfFrame) throws IOException {
        try (RawHttp2 attacker = new RawHttp2(etcd.port, 65_535)) {
            attacker.sendEndlessHeaders("etcdserverpb.KV/Put", 100_000, bytesOfFrame);
            attacker.awaitEnd();
        }
    }

    /** Without the limit, every member would read all these keys before it applies the next command. */
    @Test
    void aTransactionThatExaminesTooManyKeysIsRejected() {
        for (int i = 0; i < 1000; i++) {
            var _ = etcd.store.write(Operation.Put.of(("key " + i).getBytes(ISO_8859_1), new byte[0]));
        }
        RequestOp nothingFound = RequestOp.newBuilder()
                .setRequestRange(RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("key"))
                        .setRangeEnd(ByteString.copyFromUtf8("kez"))
                        .setMinModRevision(Long.MAX_VALUE))
                .build();
        RequestOp put = RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")))
                .build();
        TxnRequest.Builder txn = TxnRequest.newBuilder().addSuccess(put);
        for (int i = 0; i < 120; i++) {
            txn.addSuccess(nothingFound);
        }
        assertThat(client.answer(txn.build())).startsWith("RESOURCE_EXHAUSTED").contains("examines too many keys");
    }

    private StreamObserver<WatchRequest> watch(Answers answers) {
        return WatchGrpc.newStub(client.channel()).watch(answers);
    }

    private static WatchRequest create() {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")))
                .build();
    }

    /** Collects the responses and the error of a stream as text. */
    private static final class Answers implements StreamObserver<WatchResponse> {
        private final BlockingQueue<String> all = new LinkedBlockingQueue<>();

        String next() throws InterruptedException {
            return String.valueOf(all.poll(120, TimeUnit.SECONDS));
        }

        @Override
        public void onNext(WatchResponse response) {
            all.add(response.toString());
        }

        @Override
        public void onError(Throwable failure) {
            all.add(((StatusRuntimeException) failure).getStatus().toString());
        }

        @Override
        public void onCompleted() {
            all.add("completed");
        }
    }
}
