package dev.paxoskv.node.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.model.Obstacle;
import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.admission.ClientConnection;
import dev.paxoskv.node.server.admission.Ledgers;
import dev.paxoskv.node.server.admission.MemoryLimits;
import dev.paxoskv.node.server.admission.UnreadAnswers;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.insight.FlowLoad;
import dev.paxoskv.node.server.replica.ReplicaOptions;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.replica.lease.LeaseKeeper;
import dev.paxoskv.node.server.replica.peers.RenewalBackup;
import dev.paxoskv.node.server.replica.request.Limit;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.server.watch.KeyChange;
import dev.paxoskv.node.server.watch.SteppedWatches;
import dev.paxoskv.node.server.watch.WatchRequest;
import dev.paxoskv.node.server.watch.Watcher;
import dev.paxoskv.node.server.watch.Watches;
import dev.paxoskv.node.statemachine.command.Compare;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.OpenClientSession;
import dev.paxoskv.node.statemachine.command.Operation.SessionWrite;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.RequestClass;
import dev.paxoskv.node.statemachine.command.RequestId;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The services with their scheduler, a clock and an event loop that the test runs. */
@Timeout(300)
class TurnsTest {
    private final LocalKeyValueService store = new LocalKeyValueService();
    private final Queue<Runnable> ticks = new ConcurrentLinkedQueue<>();
    private final BlockingQueue<Runnable> loop = new LinkedBlockingQueue<>();
    private final AtomicLong clock = new AtomicLong();
    private final Turns turns = new Turns(store, ReplicaOptions.defaults(), clock::get, ticks::add);
    private final Access access =
            new Access(store, turns, new Levels(() -> CompletableFuture.completedFuture(true)), false);

    @AfterEach
    void stop() {
        access.close();
        store.watches().close();
    }

    @Test
    void aRetryReservesMemoryForItsStoredResult() {
        store.featureLevel(FeatureLevel.CLIENT_SESSIONS.number());
        Operation delete =
                new SessionWrite(new RequestId(1, 0, 0), 0, null, new DeleteRange(bytes("k"), new byte[0], true));
        for (Operation each : List.of(new OpenClientSession(new GrantLease(1, 60)), put("k", 1 << 20), delete)) {
            store.write(each).join();
        }
        MemoryLimits memory = MemoryLimits.ofPort();
        ClientConnection client = ClientConnection.of(new EmbeddedChannel());
        store.holdAnswers();

        var _ = turns.write(call(client, memory), delete);

        assertThat(memory.answers().ledger().used()).isGreaterThan(1 << 20);
    }

    @Test
    void aWriteKeepsItsMemoryOfThePortOnlyIfItIsQueued() {
        MemoryLimits memory = MemoryLimits.ofPort();
        ClientConnection client = ClientConnection.of(new EmbeddedChannel());
        store.holdAnswers();
        for (int i = 0; i < 5; i++) {
            var _ = turns.write(call(client, memory), put("k", 99_999));
        }
        assertThat(memory.requests().used()).as("three have started").isEqualTo(200_000);

        store.answer();
        assertThat(memory.requests().used()).isZero();
    }

    /** Otherwise a class that waits for its rate would stop the port from reading the requests of others. */
    @ParameterizedTest
    @CsvSource({"limited, 0", "another, 100007"})
    void aQueuedWriteKeepsNoMemoryOfThePortIfItsClassHasLimits(String key, long held) {
        limitBytes("limited");
        MemoryLimits memory = MemoryLimits.ofPort();
        ClientConnection client = ClientConnection.of(new EmbeddedChannel());
        flood(3);

        var _ = turns.write(call(client, memory), put(key, 100_000));

        assertThat(store.heldAnswers()).isEqualTo(3);
        assertThat(memory.requests().used()).isEqualTo(held);
    }

    @Test
    void writesThatWaitForTheMemoryOfTheirAnswersLeaveTheWindowAndQueueAgain() {
        store.write(put("k", 10_000)).join();
        MemoryLimits memory = MemoryLimits.ofPort();
        EmbeddedChannel channel = new EmbeddedChannel();
        ClientConnection client = ClientConnection.of(channel);
        Scope slowReaders = new Scope();
        Ledgers.occupy(memory.answers().ledger(), slowReaders);
        Operation swap = new Operation.Txn(
                List.of(),
                List.of(Operation.Range.of(bytes("k")), Operation.Put.of(bytes("w"), new byte[100_000])),
                List.of());
        var swaps = IntStream.range(0, 3)
                .mapToObj(_ -> turns.write(call(client, memory), swap))
                .toList();

        flood(3);
        assertThat(store.heldAnswers()).as("others get the whole window").isEqualTo(3);

        slowReaders.end();
        channel.runPendingTasks();
        assertThat(store.heldAnswers()).as("the window is still full").isEqualTo(3);

        store.answer();
        assertThat(swaps).allSatisfy(write -> assertThat(write).isCompleted());
    }

    @Test
    void writesWaitForTheMemoryOfTheirAnswersOnlyWhileThePortCanHoldThem() {
        store.write(put("k", 10_000)).join();
        MemoryLimits memory = new MemoryLimits(() -> 100_000, MemoryLimits.ARRIVAL, new UnreadAnswers());
        EmbeddedChannel channel = new EmbeddedChannel();
        ClientConnection client = ClientConnection.of(channel);
        Scope slowReaders = new Scope();
        Ledgers.occupy(memory.answers().ledger(), slowReaders);
        long before = store.status().revision();
        Operation swap = new Operation.Txn(
                List.of(),
                List.of(Operation.Range.of(bytes("k")), Operation.Put.of(bytes("w"), new byte[9000])),
                List.of());

        List<CompletableFuture<Reply>> writes = IntStream.range(0, 30)
                .mapToObj(_ -> turns.write(call(client, memory), swap))
                .toList();
        assertThat(writes.subList(0, 22)).noneMatch(CompletableFuture::isDone);
        assertThat(writes.subList(22, 30)).allMatch(CompletableFuture::isCompletedExceptionally);

        slowReaders.end();
        channel.runPendingTasks();
        assertThat(store.status().revision() - before).isEqualTo(22);
    }

    @Test
    void aWriteIsRepeatedWhileTheQueueOfTheLogIsFullUntilItsLaneStandsStill() {
        AtomicLong rejections = new AtomicLong(2);
        store.beforeWrites(() -> {
            if (rejections.getAndDecrement() > 0) {
                throw Limit.LOG_QUEUE.rejection();
            }
        });
        CompletableFuture<Reply> repeated = turns.write(request("", 0), put("k", 1));
        while (!ticks.isEmpty()) {
            ticks.remove().run();
        }
        assertThat(repeated).isCompleted();

        rejections.set(2);
        CompletableFuture<Reply> stuck = turns.write(request("", 0), put("k", 1));
        clock.addAndGet(ReplicaOptions.defaults().requestTimeout().toNanos());
        ticks.remove().run();
        assertThat(stuck).isCompletedExceptionally();
    }

    @Test
    void tinyWritesFillTheWindowToo() {
        store.holdAnswers();

        for (int i = 0; i < 1000; i++) {
            var _ = turns.write(request("", 1), put("k", 1));
        }

        assertThat(store.heldAnswers()).isBetween(250, 300);
    }

    @ParameterizedTest
    @CsvSource({"k1001, 20", "k2000, 5"})
    void writesThatExamineManyKeysFillTheWindow(String end, int started) {
        IntStream.range(1000, 2000).forEach(i -> store.write(put("k" + i, 1)).join());
        Compare allExist = Compare.number(bytes("k"), Compare.Target.VERSION, Compare.Result.GREATER, 0)
                .withRangeEnd(bytes(end));
        Operation write = new Operation.Txn(List.of(allExist), List.of(DeleteRange.of(bytes("absent"))), List.of());
        store.holdAnswers();

        for (int i = 0; i < 20; i++) {
            var _ = turns.write(request("", 1), write);
        }

        assertThat(store.heldAnswers()).isEqualTo(started);
    }

    @Test
    void moreConnectionsBuyAUserNoLargerShare() {
        flood(100);
        List<CompletableFuture<Reply>> quiet = IntStream.range(0, 10)
                .mapToObj(_ -> turns.write(request("quiet", 0), put("q", 100_000)))
                .toList();
        long before = store.status().revision();

        store.answer();

        assertThat(quiet.getLast().join().revision() - before).isLessThanOrEqualTo(20);
    }

    @Test
    void releasesAndAdministrationPassTheQueueOfTheirOwnClient() {
        store.write(new Operation.GrantLease(0xab12, 60)).join();
        flood(20);
        for (Operation urgent : List.of(
                DeleteRange.of(bytes("lock/ab12")), new Operation.Compact(1), new Operation.RevokeLease(0xab12))) {
            var _ = turns.write(request("flood", 0), urgent);
            var _ = turns.write(request("flood", 0), DeleteRange.of(bytes("data/ab13")));
            assertThat(store.lastWrite()).isEqualTo(urgent);
        }
    }

    @ParameterizedTest
    @CsvSource({"lock/ab12, '', true", "other, '', false", "lock/ab12, z, false"})
    void aReleaseIsUrgentOnlyIfItComparesItsOwnKey(String key, String end, boolean passes) {
        store.write(new Operation.GrantLease(0xab12, 60)).join();
        flood(20);
        Compare compare = Compare.number(bytes(key), Compare.Target.VERSION, Compare.Result.EQUAL, 1)
                .withRangeEnd(bytes(end));

        var _ = turns.write(
                request("flood", 0),
                new Operation.Txn(List.of(compare), List.of(DeleteRange.of(bytes("lock/ab12"))), List.of()));

        assertThat(store.heldAnswers()).isEqualTo(passes ? 4 : 3);
    }

    @Test
    void writesThatAreGivenUpKeepTheirPlaceInTheWindowAndFailNoOther() {
        store.holdAnswers();
        long before = store.status().revision();
        var requests = IntStream.range(0, 30).mapToObj(i -> request("flood", i)).toList();
        requests.forEach(request -> {
            var _ = turns.write(request, put("f", 100_000));
        });
        for (RequestContext request : requests.subList(0, 20)) {
            clock.addAndGet(10_000_000);
            request.cancel();
        }
        assertThat(store.status().revision())
                .as("three without a ticket, and one window")
                .isEqualTo(before + 6);
        var patient = turns.write(request("flood", 0), put("f", 100_000));
        store.answer();
        assertThat(patient.join()).isInstanceOf(Reply.PutReply.class);
    }

    @Test
    void theConnectionsOfOneUserTakeTurns() {
        store.holdAnswers();
        for (int i = 0; i < 100; i++) {
            var _ = turns.write(request("user", 1), put("f", 100_000));
        }
        var other = turns.write(request("user", 2), put("q", 100_000));
        long before = store.status().revision();
        store.answer();
        assertThat(other.join().revision() - before).isEqualTo(2);
    }

    @Test
    void readsWaitBeyondTheRequestTimeoutWhileTheirLaneAdvances() {
        var reads = IntStream.range(0, 1000).mapToObj(_ -> get("a", 1)).toList();
        for (int second = 0; second < 60; second++) {
            loop.remove().run();
            clock.addAndGet(TimeUnit.SECONDS.toNanos(1));
            ticks.remove().run();
        }
        runLoop();
        assertThat(reads).allSatisfy(read -> assertThat(read).isCompletedWithValue(0L));
    }

    @Test
    void aReleaseWaitsWithTheWritesWhileTheLeasesAreUnreadable() {
        flood(4);
        store.discardLeases();

        assertThat(turns.write(request("flood", 0), DeleteRange.of(bytes("lock/ab12"))))
                .isNotDone();
    }

    @Test
    void theReservedLaneIsNarrowAndABurstOverflowsIntoTheWrites() {
        flood(4);
        var revokes = IntStream.range(1, 20_000)
                .mapToObj(i -> turns.write(request("flood", i), new Operation.RevokeLease(i)))
                .toList();
        assertThat(store.heldAnswers()).isEqualTo(3 + 32);

        store.answer();

        assertThat(revokes).allMatch(revoke -> revoke.isDone() && !revoke.isCompletedExceptionally());
    }

    @ParameterizedTest
    @CsvSource({"16, 0", "20, 4"})
    void aClientHasSixteenCommandsWaitingForTheReservedLaneAndFurtherOnesRunAsWrites(int beyondLane, int asWrites) {
        store.holdAnswers();

        for (int lease = 1; lease <= 32 + beyondLane; lease++) {
            var _ = turns.write(request("", 1), new Operation.RevokeLease(lease));
        }

        assertThat(store.heldAnswers()).isEqualTo(32 + asWrites);
    }

    @Test
    void aWriteThatIsGivenUpNeverReachesTheStore() {
        flood(3);
        long before = store.status().revision();
        RequestContext request = request("", 1);
        var late = turns.write(request, put("late", 10_000));

        request.cancel();
        assertThat(turns.flows()).isEmpty();
        store.answer();

        assertThat(late).isCancelled();
        assertThat(store.status().revision()).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({"true, OVERLOADED", "false, NO_LEADER"})
    void aWriteWithoutATurnIsRejectedAndReported(boolean hasLeader, RequestException.Kind kind) {
        flood(3);
        store.lead(hasLeader);
        long before = store.status().revision();
        var write = turns.write(request("", 7), put("k", 10_000));
        pass(4);
        assertThat(write).isNotDone();

        pass(1);
        store.answer();

        assertThat(((RequestException) write.exceptionNow()).kind()).isEqualTo(kind);
        assertThat(store.status().revision()).isEqualTo(before);
        assertThat(access.meter().flows()).containsExactly(new FlowLoad("", "", "host:7", "writes", 0, 1, 5000, 1));
        assertThat(ticks).isEmpty();
    }

    @Test
    void anObstacleSendsBackOnlyTheMovableWritesThatWaitForTheirTurn() {
        flood(3);
        RequestContext repeated = request("", 7);
        repeated.movable(true);
        var movable = turns.write(repeated, put("movable", 10_000));
        var staying = turns.write(request("", 8), put("staying", 10_000));
        pass(1);
        assertThat(movable).isNotDone();

        store.obstruct(new Obstacle(Obstacle.Cause.CUT_OFF, false));
        pass(1);

        assertThat(((RequestException) movable.exceptionNow()).kind()).isEqualTo(RequestException.Kind.NOT_SERVING);
        assertThat(staying).isNotDone();
    }

    @Test
    void aSmallReadOvertakesAFloodOfLargeOnes() {
        store.write(put("large", 100_000)).join();
        IntStream.range(0, 50).forEach(_ -> {
            var _ = get("large", 1);
            runLoop();
        });
        var flood = IntStream.range(0, 500).mapToObj(_ -> get("large", 1)).toList();
        var quiet = get("small", 2);

        while (!quiet.isDone()) {
            loop.remove().run();
        }

        assertThat(flood.stream().filter(CompletableFuture::isDone).count()).isLessThan(12);
    }

    @Test
    void aReadOfOneKeyDoesNotWaitForReadsOfMany() {
        List<Runnable> unfinished = new ArrayList<>();
        for (int i = 0; i < 1000; i++) {
            var _ = new ReadTurn<>(
                            turns, request("", 1), ReadTurn.Kind.KEYS, OptionalLong.of(2), unfinished::add, _ -> "")
                    .take();
        }

        var read = get("a", 1);
        runLoop();

        assertThat(read).isCompleted();
        assertThat(unfinished).hasSize(Turns.LIST_THREADS);
    }

    @ParameterizedTest
    @CsvSource({"100, 10", "20000, 4"})
    void aStreamOfLargeEventsLeavesItsThreadToOthersInBetween(int valueBytes, int inFirstTurn) {
        long revision = store.write(put("a", valueBytes)).join().revision();
        Received client = new Received(new ArrayList<>(), Integer.MAX_VALUE);
        try (Watches watches = new Watches(store::applied)) {
            var stream = new Watching(access, watches).open(request("", 1), loop::add, client);
            IntStream.range(0, 10).forEach(id -> stream.watch(WatchRequest.ofKey(bytes("a"), revision), id));
            IntStream.range(0, 10).forEach(_ -> SteppedWatches.step(watches));

            loop.remove().run();
            assertThat(client.changes).hasSize(inFirstTurn);

            runLoop();
            assertThat(client.changes).hasSize(10);
        }
    }

    @Test
    void theBytesOfAnswersCountAgainstTheLimitOfAClass() {
        limitBytes("a");
        store.write(put("a", 2500)).join();
        var first = get("a", 1);
        runLoop();
        var second = get("a", 2);
        var other = get("b", 2);
        pass(1);
        assertThat(List.of(first.isDone(), second.isDone(), other.isDone())).containsExactly(true, false, true);

        pass(1);

        assertThat(second).isCompletedWithValue(1L);
    }

    @Test
    void theEventsOfALimitedClassAreDelayedAndNotLost() throws InterruptedException {
        limitBytes("a");
        Received client = new Received(new ArrayList<>(), 2);
        long first = store.write(put("a", 20_000)).join().revision();
        new Watching(access, store.watches())
                .open(request("", 1), loop::add, client)
                .watch(WatchRequest.ofKey(bytes("a"), first), 0);
        while (client.changes.isEmpty()) {
            loop.take().run();
        }
        store.write(put("a", 1)).join();
        while (turns.flows().isEmpty()) {
            runLoop();
            Await.nextCheck();
        }
        pass(15);
        assertThat(client.changes).hasSize(1);

        pass(5);
        while (client.changes.size() < 2) {
            loop.take().run();
        }

        assertThat(turns.flows()).containsExactly(new FlowLoad("limited", "", "", "events", 0, 1, 20_000, 0));
    }

    @Test
    void aClassOverItsLimitCanReleaseManyLocksAndLeaveQueues() {
        store.write(new Operation.GrantLease(0xab12, 60)).join();
        exhaust("lock");
        store.holdAnswers();
        var releases = IntStream.range(0, 100)
                .mapToObj(i -> DeleteRange.of(bytes("lock" + i + "/ab12")))
                .map(delete -> turns.write(request("", 1), delete))
                .toList();
        byte[] claim = bytes("lock/ab12");
        var isGone = Compare.number(claim, Compare.Target.MOD_REVISION, Compare.Result.EQUAL, 0);
        var leave = turns.write(
                request("", 1), new Operation.Txn(List.of(isGone), List.of(), List.of(DeleteRange.of(claim))));

        store.answer();

        assertThat(releases).allSatisfy(release -> assertThat(release).isCompleted());
        assertThat(leave).isCompleted();
    }

    @Test
    @SuppressWarnings("NullAway") // the read needs no leases
    void aReadOfALockHasTheClassOfItsKeys() {
        exhaust("lock/");

        var _ = new Locks(access, null, store.watches()).owner(request("", 1), bytes("lock"));

        assertThat(turns.flows()).containsExactly(new FlowLoad("limited", "", "", "lists", 1, 0, 0, 0));
    }

    @ParameterizedTest
    @CsvSource({"1", "2"})
    void aStreamWithoutEventsOfALimitedClassDoesNotWaitForIt(int room) throws InterruptedException {
        limitBytes("a");
        Received client = new Received(new ArrayList<>(), room);
        long first = store.write(put("a", 100_000)).join().revision();
        store.write(put("b", 1)).join();
        var stream = new Watching(access, store.watches()).open(request("", 1), loop::add, client);
        stream.watch(WatchRequest.ofKey(bytes("a"), first), 0);
        while (client.changes.isEmpty()) {
            loop.take().run();
        }
        client.changes.clear();
        stream.send();
        assertThat(turns.flows()).isEmpty();

        stream.watch(WatchRequest.ofKey(bytes("b"), first), 1);
        while (client.changes.isEmpty()) {
            loop.take().run();
        }

        assertThat(client.changes.getLast().key()).isEqualTo(bytes("b"));
    }

    @Test
    void aClassIsReportedForAMinuteAfterItsLastDelay() {
        exhaust("a");
        var _ = get("a", 1);
        pass(30);
        assertThat(turns.flows()).hasSize(1);

        for (int reported : List.of(1, 0)) {
            var _ = get("absent", 1);
            pass(40);
            assertThat(turns.flows()).hasSize(reported);
        }
    }

    /** Uses up the limit of a new class for the next seconds. */
    private void exhaust(String prefix) {
        limitBytes(prefix);
        turns.write(request("", 1), put(prefix, 10_000)).join();
    }

    private record Received(List<KeyChange> changes, int room) implements Subscription.Client<Void> {
        @Override
        public boolean isReady() {
            return changes.size() < room;
        }

        @Override
        public void events(Watcher watcher, List<KeyChange> more, long revision) {
            changes.addAll(more);
        }

        @Override
        public void part(Watcher watcher, List<KeyChange> more, long revision, boolean last) {}

        @Override
        public void canceled(Watcher watcher, long compactRevision, String reason) {}

        @Override
        public void stopped() {}
    }

    private void limitBytes(String prefix) {
        store.featureLevel(FeatureLevel.CLASSES.number());
        RequestClass rule = new RequestClass("limited", List.of(), List.of(), List.of(bytes(prefix)), 10, 0, 1000);
        assertThat(store.write(new Operation.SetClass(rule)).join()).isNotInstanceOf(Reply.Failure.class);
    }

    /** Sends large writes of one user, each over its own connection. Three of them fill the window. */
    private void flood(int writes) {
        store.holdAnswers();
        for (int i = 0; i < writes; i++) {
            var _ = turns.write(request("flood", i), put("f", 100_000));
        }
    }

    private CompletableFuture<Long> get(String key, int port) {
        return new KeyValues(
                        access,
                        new Leases(access, new LeaseKeeper(store, RenewalBackup.NONE, System::nanoTime)),
                        new ClientSessions(access))
                .range(
                        request("", port),
                        Operation.Range.of(bytes(key)),
                        ReplicatedStore.Consistency.STALE,
                        Reply.RangeReply::count);
    }

    private RequestContext request(String user, int port) {
        RequestContext request = new RequestContext().on(loop::add).from("host:" + port);
        request.identify(Principal.ofCertificate(user));
        return request;
    }

    /** A request that counts in the memory of a port. */
    private RequestContext call(ClientConnection client, MemoryLimits memory) {
        return request("", 0).in(client.beginCall(ClientConnection.NO_STREAM, client.scope(), memory));
    }

    private void pass(int seconds) {
        clock.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
        ticks.remove().run();
        runLoop();
    }

    private void runLoop() {
        while (!loop.isEmpty()) {
            loop.remove().run();
        }
    }

    private static Operation put(String key, int size) {
        return Operation.Put.of(bytes(key), new byte[size]);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
