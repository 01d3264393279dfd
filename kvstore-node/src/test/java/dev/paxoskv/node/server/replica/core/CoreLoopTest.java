package dev.paxoskv.node.server.replica.core;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.paxos.Effect;
import dev.paxoskv.node.paxos.Input;
import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.Tuning;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Entry;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.session.SessionInput;
import dev.paxoskv.node.paxos.session.SessionInput.ApplyOutcome;
import dev.paxoskv.node.paxos.session.SessionInput.CommandResult;
import dev.paxoskv.node.paxos.session.SessionNode;
import dev.paxoskv.node.paxos.session.WallClock;
import dev.paxoskv.node.server.replica.request.RequestFuture;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests requests in the core loop. The disk and the state machine of a cluster with one member complete immediately. */
class CoreLoopTest {
    private static final MemberId SELF = new MemberId(1);
    private static final MemberId LEADER = new MemberId(2);
    private static final long TICK = 20_000_000;
    private static final Reply REPLY = new Reply.CompactReply(1);

    private final Outlets outlets = new Outlets();
    private final StateMachine machine = new StateMachine(new MemoryStateStore(), Limits.DEFAULT);
    private final SessionNode<Reply> only = node(1);
    private long now;
    private final CoreLoop loop =
            new CoreLoop(only, SELF, outlets, machine::view, () -> now, new WallClock(() -> 0, () -> 0), TICK, 250);

    private static SessionNode<Reply> node(int clusterSize) {
        List<Member> members = LongStream.rangeClosed(1, clusterSize)
                .mapToObj(id -> new Member(new MemberId(id), "n" + id, Member.Role.VOTER, "p" + id, "h" + id, "g" + id))
                .toList();
        Genesis genesis = new Genesis(new ClusterId(5), 64, new Configuration(1, members));
        long[] ids = {100};
        return new SessionNode<>(
                Tuning.defaults(),
                genesis,
                SELF,
                Recovered.nothing(),
                0,
                () -> ids[0]++,
                0,
                incarnation -> new byte[0]);
    }

    private void runTicks(int ticks) {
        for (int i = 0; i < ticks; i++) {
            now += TICK;
            loop.runOnce(0);
            loop.runOnce(0);
        }
    }

    @Test
    void skipsCancelledRequests() {
        runTicks(20);
        RequestFuture<Reply> wanted = write("wanted");
        RequestFuture<Reply> canceled = write("canceled");
        RequestFuture<Reply> alsoWanted = write("also wanted");
        canceled.cancel(false);
        runTicks(5);
        assertThat(wanted).isCompletedWithValue(REPLY);
        assertThat(alsoWanted).isCompletedWithValue(REPLY);
        assertThat(outlets.payloads).containsExactly("", "wanted", "also wanted");
    }

    /** A read that arrives together with the response to the last request shares the next one with those that waited. */
    @Test
    void readsOfAFollowerShareRequestsToTheLeader() {
        List<Message> sent = new ArrayList<>();
        Outlets network = new Outlets() {
            @Override
            public void send(Envelope envelope) {
                sent.add(envelope.message());
            }
        };
        CoreLoop follower = new CoreLoop(
                node(3), SELF, network, machine::view, () -> now, new WallClock(() -> 0, () -> 0), TICK, 250);
        follower.received(fromLeader(new Message.Heartbeat(new Ballot(1, LEADER), 1, 0, 1)));
        follower.runOnce(0);

        List<RequestFuture<ReadView>> reads = new ArrayList<>();
        reads.add(read(follower));
        reads.add(read(follower));
        follower.runOnce(0);
        assertThat(readIndexRequests(sent)).hasSize(1);

        reads.add(read(follower));
        follower.runOnce(0);
        follower.received(fromLeader(
                new Message.ReadIndexReply(readIndexRequests(sent).getFirst().request(), 0)));
        reads.add(read(follower));
        follower.runOnce(0);
        assertThat(readIndexRequests(sent)).hasSize(2);
        assertThat(reads).map(RequestFuture::isDone).containsExactly(true, true, false, false);

        follower.received(fromLeader(
                new Message.ReadIndexReply(readIndexRequests(sent).getLast().request(), 0)));
        follower.runOnce(0);
        assertThat(reads).allMatch(RequestFuture::isDone);
        assertThat(readIndexRequests(sent)).hasSize(2);
    }

    /** A follower that counts its syncs. Its disk completes nothing. */
    private final class Follower extends Outlets {
        private static final Ballot BALLOT = new Ballot(1, LEADER);

        private final CoreLoop core =
                new CoreLoop(node(3), SELF, this, machine::view, () -> now, new WallClock(() -> 0, () -> 0), TICK, 250);
        private long slot;
        private long queued;
        private long applied;
        private int syncs;

        /** Returns the syncs that an entry starts. */
        int accept(int bytes, boolean isChosen) {
            syncs = 0;
            slot++;
            Entry entry = Entry.Batch.of(List.of(new Command(1, slot, slot, new byte[bytes])));
            core.received(fromLeader(new Message.Accept(BALLOT, slot, entry, slot - 1)));
            if (isChosen) {
                core.received(fromLeader(new Message.Commit(BALLOT, slot)));
            }
            core.runOnce(0);
            assertThat(applied).isEqualTo(isChosen ? slot : slot - 1);
            return syncs;
        }

        int tick() {
            syncs = 0;
            now += TICK;
            core.runOnce(0);
            return syncs;
        }

        @Override
        public void send(Envelope envelope) {
            assertThat(envelope.message()).isNotInstanceOf(Message.Accepted.class);
        }

        @Override
        public void persist(List<Effect.Persist> requests) {
            queued = slot;
        }

        @Override
        public void sync() {
            syncs++;
        }

        @Override
        public void apply(List<ChosenQueue.Chosen> entries) {
            applied = entries.getLast().slot();
            assertThat(queued).isGreaterThanOrEqualTo(applied);
        }
    }

    @Test
    void entryThatArrivesChosenWaitsForTheNextSyncOrTick() {
        Follower follower = new Follower();
        assertThat(follower.accept(10, true)).as("with a promise").isOne();
        assertThat(follower.accept(10, true)).isZero();
        assertThat(follower.accept(10, false)).isOne();
        assertThat(follower.tick()).isZero();
        assertThat(follower.accept(10, true)).isZero();
        assertThat(follower.tick()).isOne();
        assertThat(follower.tick()).isZero();
    }

    @Test
    void onlyAFewSmallEntriesWaitForASync() {
        Follower follower = new Follower();
        assertThat(follower.accept(10, false)).isOne();
        for (int entry = 0; entry < DeferredSync.MOST_WRITES; entry++) {
            assertThat(follower.accept(10, true)).isZero();
        }
        assertThat(follower.accept(10, true)).isOne();
        assertThat(follower.accept(DeferredSync.MOST_BYTES - 100, true)).isZero();
        assertThat(follower.accept(100, true)).isOne();
    }

    private static List<Envelope> fromLeader(Message message) {
        return List.of(new Envelope(new ClusterId(5), LEADER, SELF, Envelope.PROTOCOL_VERSION, message));
    }

    private static List<Message.ReadIndexRequest> readIndexRequests(List<Message> sent) {
        return sent.stream()
                .filter(Message.ReadIndexRequest.class::isInstance)
                .map(Message.ReadIndexRequest.class::cast)
                .toList();
    }

    private RequestFuture<ReadView> read(CoreLoop node) {
        RequestFuture<ReadView> view = new RequestFuture<>(now);
        assertThat(node.request(new CoreInput.Read(view))).isTrue();
        return view;
    }

    /** The thread fails between the result of the first write and the start of the second one. */
    @Test
    void failedThreadEndsAllRequestsOfItsRound() {
        runTicks(20);
        List<CompletableFuture<?>> requests = new ArrayList<>();
        outlets.afterApply = () -> {
            Message request = new Message.ElectionRequest(1);
            loop.received(
                    List.of(new Envelope(new ClusterId(5), new MemberId(2), SELF, Envelope.PROTOCOL_VERSION, request)));
            requests.add(write("not started"));
            requests.add(read(loop));
        };
        requests.add(write("applied"));
        assertThatIllegalStateException().isThrownBy(() -> runTicks(5)).withMessage("cannot send");
        loop.ended();
        assertThat(requests)
                .hasSize(3)
                .allSatisfy(request -> assertThat(request).isCompletedExceptionally());
    }

    @Test
    void anIdleNodeHasQuietTicksUntilItsHeartbeat() {
        runTicks(39); // after the one at the start
        assertThat(only.quietTicks()).isEqualTo(4);
        runTicks(3);
        assertThat(only.quietTicks()).isEqualTo(1);
        var _ = write("work");
        loop.runOnce(0);
        assertThat(only.quietTicks()).isZero();
    }

    @Test
    void aFailureOnTheThreadOfASenderEndsTheCore() {
        long hour = TimeUnit.HOURS.toNanos(1);
        List<Thread> senders = new ArrayList<>();
        Outlets broken = new Outlets() {
            @Override
            public void send(Envelope envelope) {
                if (envelope.message() instanceof Message.ElectionReply) {
                    senders.add(Thread.currentThread());
                    super.send(envelope);
                }
            }
        };
        CoreLoop follower = new CoreLoop(
                node(3), SELF, broken, machine::view, System::nanoTime, new WallClock(() -> 0, () -> 0), hour, 250);
        follower.runOnce(0);
        FutureTask<Boolean> round = new FutureTask<>(() -> follower.runOnce(hour), true);
        Thread core = Thread.ofPlatform().daemon().start(round);
        while (core.isAlive() && core.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }

        follower.received(fromLeader(new Message.ElectionRequest(1)));
        follower.received(fromLeader(new Message.ElectionRequest(2)));

        assertThatThrownBy(round::get).hasRootCauseMessage("cannot send");
        assertThat(senders).containsExactly(Thread.currentThread());
    }

    private RequestFuture<Reply> write(String payload) {
        RequestFuture<Reply> reply = new RequestFuture<>(now);
        assertThat(loop.request(new CoreInput.Write(payload.getBytes(UTF_8), reply)))
                .isTrue();
        return reply;
    }

    private class Outlets implements CoreLoop.Outlets {
        private final List<String> payloads = new ArrayList<>();
        private Runnable afterApply = () -> {};

        @Override
        public void send(Envelope envelope) {
            throw new IllegalStateException("cannot send");
        }

        @Override
        public void persist(List<Effect.Persist> requests) {
            for (Effect.Persist request : requests) {
                request.sendAfterSync().forEach(loop::release);
                loop.report(new SessionInput.Protocol<>(new Input.Persisted(request.id(), 1)));
            }
        }

        @Override
        public void apply(List<ChosenQueue.Chosen> entries) {
            for (ChosenQueue.Chosen chosen : entries) {
                List<CommandResult<Reply>> results = new ArrayList<>();
                if (chosen.entry() instanceof Entry.Batch batch) {
                    for (Command command : batch.commands()) {
                        payloads.add(UTF_8.decode(command.payload().bytes()).toString());
                        results.add(new CommandResult<>(
                                command.session(), command.sequence(), new ApplyOutcome.Applied<>(REPLY)));
                    }
                }
                loop.report(new SessionInput.Applied<>(chosen.slot(), results));
            }
            afterApply.run();
        }

        @Override
        public void sync() {}

        @Override
        public void servePage(Effect.ServePage page) {}

        @Override
        public void leadershipChanged(Effect.LeadershipChanged change) {}

        @Override
        public void ticksDropped(long ticks) {}

        @Override
        public void fetchSnapshot(MemberId from) {}

        @Override
        public void configurationChanged(Effect.ConfigurationChanged change) {}

        @Override
        public void removed(Effect.Removed removed) {}

        @Override
        public void peerDigest(Effect.PeerDigest digest) {}

        @Override
        public void statusDue(SessionNode<Reply> node) {}
    }
}
