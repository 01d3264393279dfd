package dev.paxoskv.node.server.api;

import dev.paxoskv.node.data.codec.LogPage;
import dev.paxoskv.node.data.snapshot.CapturedFrames;
import dev.paxoskv.node.data.snapshot.Frame;
import dev.paxoskv.node.data.snapshot.FramePosition;
import dev.paxoskv.node.data.snapshot.FrameSource;
import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.data.storage.versions.BlockSizes;
import dev.paxoskv.node.data.storage.versions.HeapStateFile;
import dev.paxoskv.node.data.storage.versions.VersionStore;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.Effect;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.model.Obstacle;
import dev.paxoskv.node.paxos.model.Stamp;
import dev.paxoskv.node.paxos.standing.Exclusion;
import dev.paxoskv.node.paxos.standing.Verdict;
import dev.paxoskv.node.server.replica.LogService;
import dev.paxoskv.node.server.replica.NodeStatus;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.replica.SnapshotHandle;
import dev.paxoskv.node.server.replica.SnapshotService;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.server.replica.space.SpaceStatus;
import dev.paxoskv.node.server.watch.Watches;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.CapturedState;
import dev.paxoskv.node.statemachine.ImportedState;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.StateRestorer;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Outcome;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.memory.MemoryStateStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A store in one process: the real state machine, with a lock instead of a log. Tests can make its requests fail. */
public final class LocalKeyValueService implements ReplicatedStore, SnapshotService, LogService {

    public static final MemberId MEMBER = new MemberId(0x00c0ffee00000001L);
    public static final ClusterId CLUSTER = new ClusterId(0xfeed000000000002L);

    private static final long SESSION = 7;
    private static final long ROUND = 3;

    private volatile Member only = memberAt("127.0.0.1:3000");
    private volatile Runnable beforeReads = () -> {};
    private volatile Runnable beforeWrites = () -> {};
    private volatile @Nullable CompletableFuture<?> hold;
    private volatile @Nullable Exclusion exclusion;
    private long nanoTime;
    private VersionStore versions = newVersions();
    private volatile StateMachine machine = new StateMachine(versions, Limits.DEFAULT);
    private final Watches watches = new Watches(() -> machine.view());
    private long slot;
    private long sequence;
    private long millis;
    private long jumpMillis;
    private long keptSlot;
    private RequestException.@Nullable Kind failure;
    private boolean led = true;
    private volatile @Nullable Obstacle obstacle;

    private NodeStatus.State state = NodeStatus.State.SERVING;
    private SpaceStatus space = SpaceStatus.UNLIMITED;
    private volatile @Nullable AuthState oldUsers;
    private @Nullable ReadView oldState;
    private @Nullable Operation lastWrite;
    private @Nullable CompletableFuture<ReadView> heldRead;
    private @Nullable List<HeldAnswer> heldAnswers;
    private final List<Consistency> reads = new ArrayList<>();
    private final List<LocalSnapshot> snapshots = new ArrayList<>();

    public LocalKeyValueService() {
        watches.start();
        reset();
    }

    private VersionStore newVersions() {
        HeapStateFile file = new HeapStateFile() {
            @Override
            public byte @Nullable [] get(long block) {
                beforeReads.run();
                return super.get(block);
            }
        };
        return new VersionStore(file, file.heads(), 0, BlockSizes.DEFAULT, () -> nanoTime);
    }

    /** Runs a task before each read of values from the storage. The store keeps large values only there. */
    public void beforeReads(Runnable task) {
        beforeReads = task;
    }

    /** Runs a task before each write, as another client that wins a race. */
    public void beforeWrites(Runnable task) {
        beforeWrites = task;
    }

    /** Empties the store, and ends all simulated failures. */
    public synchronized void reset() {
        beforeReads = () -> {};
        beforeWrites = () -> {};
        versions = newVersions();
        machine = new StateMachine(versions, Limits.DEFAULT);
        slot = 0;
        sequence = 0;
        millis = 0;
        jumpMillis = 0;
        keptSlot = 0;
        space = SpaceStatus.UNLIMITED;
        failure = null;
        led = true;
        obstacle = null;
        state = NodeStatus.State.SERVING;
        oldUsers = null;
        heldRead = null;
        oldState = null;
        lastWrite = null;
        heldAnswers = null;
        reads.clear();
        snapshots.clear();
        machine.featureLevel(FeatureLevel.QUOTA.number());
        machine.apply(SESSION, 0, 0, new Operation.OpenSession(MEMBER.value(), 1));
        finish();
    }

    /** Replaces the store with an empty copy of an etcd. */
    public synchronized void follow() {
        MemoryStateStore restored = new MemoryStateStore();
        new ImportedState().complete(StateRestorer.following(restored.sink()), Limits.DEFAULT, 0, 1, 0);
        machine = new StateMachine(restored, Limits.DEFAULT);
        machine.featureLevel(FeatureLevel.FOLLOW.number());
        machine.apply(SESSION, 0, 0, new Operation.OpenSession(MEMBER.value(), 1));
        finish();
    }

    /** Sets the feature level until the next reset. */
    public synchronized void featureLevel(int level) {
        machine.featureLevel(level);
    }

    /**
     * Removes the superseded versions below the compacted revision, after all earlier views have expired. A view that a
     * request still holds prevents that.
     *
     * @return the number of superseded versions that remain
     */
    public synchronized long compact() {
        nanoTime += TimeUnit.MINUTES.toNanos(1);
        versions.save();
        while (machine.compactStep(Integer.MAX_VALUE)) {
            // the next step frees more
        }
        finish();
        return machine.view().historySize();
    }

    /** Makes all later requests fail, except stale reads; null ends that. A write with an unknown outcome still takes effect. */
    public synchronized void failWith(RequestException.@Nullable Kind kind) {
        failure = kind;
    }

    /** Gives later writes this time, in milliseconds since 1970. Until then, they have none. It is also the time of the clock. */
    public synchronized void dateWrites(long time) {
        millis = time;
    }

    /** The same for a clock that noticed its jump to this time. */
    public synchronized void jumpClock(long time) {
        jumpMillis = Math.max(millis, time);
        millis = time;
    }

    /** Sets the disk space that the node reports. */
    public synchronized void space(SpaceStatus now) {
        space = now;
    }

    /** Sets whether the node knows a leader. */
    public synchronized void lead(boolean hasLeader) {
        led = hasLeader;
    }

    /** Sends later movable requests back, unless this is null. */
    public void obstruct(@Nullable Obstacle now) {
        obstacle = now;
    }

    @Override
    public @Nullable Obstacle obstacle() {
        return obstacle;
    }

    @Override
    public CompletableFuture<Reply> writeUnlessObstructed(Operation operation) {
        return obstacle == null ? write(operation) : failed(RequestException.Kind.NOT_SERVING);
    }

    @Override
    public CompletableFuture<ReadView> readUnlessObstructed(Principal reader) {
        return obstacle == null ? read(Consistency.LINEARIZABLE, reader) : failed(RequestException.Kind.NOT_SERVING);
    }

    /** Sets the state that the node reports. */
    public synchronized void state(NodeStatus.State now) {
        state = now;
    }

    /** Simulates a node that lags: it does not learn of changes of users and roles from now on. */
    public void missChangesOfUsers() {
        oldUsers = auth();
    }

    /** Simulates a node that lags: its stale reads do not see later writes. */
    public synchronized void missLaterChanges() {
        oldState = machine.view();
    }

    /** Holds the answers to later writes until {@link #answer}. The writes take effect immediately. */
    public synchronized void holdAnswers() {
        heldAnswers = new ArrayList<>();
    }

    /** Returns the answer to the next read, which the test completes. */
    public synchronized CompletableFuture<ReadView> holdNextRead() {
        heldRead = new CompletableFuture<>();
        return heldRead;
    }

    /** Holds the answers until there is a decision, which may exclude the node. */
    public void holdUntil(CompletableFuture<Optional<Exclusion>> decision) {
        hold = decision.thenAccept(decided -> {
            exclusion = decided.orElse(null);
            hold = null;
        });
    }

    @Override
    public @Nullable CompletableFuture<?> hold() {
        return hold;
    }

    @Override
    public @Nullable Exclusion exclusion() {
        return exclusion;
    }

    private record HeldAnswer(CompletableFuture<Reply> future, Reply reply) {}

    /** Returns the number of held answers that clients wait for. */
    public synchronized int heldAnswers() {
        return heldAnswers == null
                ? 0
                : (int) heldAnswers.stream()
                        .filter(held -> !held.future.isDone())
                        .count();
    }

    /** Sends the held answers, and holds no more. */
    public void answer() {
        List<HeldAnswer> held;
        synchronized (this) {
            held = heldAnswers == null ? List.of() : heldAnswers;
            heldAnswers = null;
        }
        held.forEach(answer -> answer.future.complete(answer.reply));
    }

    private CompletableFuture<Reply> answer(Reply reply) {
        if (heldAnswers == null) {
            return CompletableFuture.completedFuture(reply);
        }
        CompletableFuture<Reply> later = new CompletableFuture<>();
        heldAnswers.add(new HeldAnswer(later, reply));
        return later;
    }

    /** Returns the consistency of each read since the last {@link #reset}. */
    public synchronized List<Consistency> reads() {
        return List.copyOf(reads);
    }

    /** Returns the last operation that reached the store since the last {@link #reset}. */
    public synchronized @Nullable Operation lastWrite() {
        return lastWrite;
    }

    @Override
    public synchronized CompletableFuture<Reply> write(Operation operation) {
        beforeWrites.run();
        lastWrite = operation;
        if (failure != null && !failure.mayHaveTakenEffect()) {
            return failed(failure);
        }
        long before = machine.revision();
        Outcome outcome = machine.apply(SESSION, sequence, sequence, operation);
        if (millis != 0) {
            machine.date(before, millis, jumpMillis);
        }
        sequence++;
        finish();
        if (failure != null) {
            return failed(failure);
        }
        return switch (outcome) {
            case Outcome.Applied applied -> answer(applied.reply());
            case Outcome.Rejected rejected -> throw new IllegalStateException(rejected.toString());
        };
    }

    @Override
    public AuthState auth() {
        AuthState old = oldUsers;
        return old == null ? machine.view().auth() : old;
    }

    @Override
    public synchronized CompletableFuture<ReadView> read(Consistency consistency, Principal reader) {
        reads.add(consistency);
        CompletableFuture<ReadView> held = heldRead;
        if (held != null) {
            heldRead = null;
            return held;
        }
        if (oldState != null && consistency == Consistency.STALE) {
            return CompletableFuture.completedFuture(oldState.as(reader));
        }
        return failure != null && consistency == Consistency.LINEARIZABLE
                ? failed(failure)
                : CompletableFuture.completedFuture(machine.view().as(reader));
    }

    /** Makes the leases unreadable, as during the load of a snapshot. */
    public void discardLeases() {
        machine.discardLeases();
    }

    @Override
    public ReadView applied() {
        return machine.view();
    }

    @Override
    public synchronized NodeStatus status() {
        Ballot leader = led ? new Ballot(ROUND, MEMBER) : Ballot.ZERO;
        return new NodeStatus(
                state,
                "",
                MEMBER,
                only.name(),
                Optional.of(new Genesis(CLUSTER, 1, new Configuration(1, List.of(only)))),
                led ? Effect.Role.LEADER : Effect.Role.FOLLOWER,
                leader,
                new Ballot(ROUND, MEMBER),
                slot,
                slot,
                machine.view().revision(),
                List.of(only),
                state != NodeStatus.State.STARTING,
                0,
                0,
                20480,
                space,
                Verdict.IN,
                machine.view().fence(),
                null);
    }

    @Override
    public synchronized Stamp clock() {
        return new Stamp(millis, jumpMillis);
    }

    /** This store has no log, so every applied slot is gone. */
    @Override
    public synchronized LogPage readLog(long fromSlot, int maxBytes, long time) {
        long from = fromSlot == 0 ? slot + 1 : fromSlot;
        return new LogPage(CLUSTER.value(), slot + 1, slot, time, from, List.of(), new TreeMap<>());
    }

    @Override
    public synchronized void keepLog(long fromSlot) {
        keptSlot = fromSlot;
    }

    /** The slot of the last {@link #keepLog}; 0 for none. */
    public synchronized long keptSlot() {
        return keptSlot;
    }

    /** Gives the only member another peer address. */
    public void listAt(String peerAddress) {
        only = memberAt(peerAddress);
    }

    private static Member memberAt(String peerAddress) {
        return new Member(MEMBER, "node-1", Member.Role.VOTER, peerAddress, "127.0.0.1:4000", "127.0.0.1:5000");
    }

    /** Returns a genesis whose snapshots can have the newest format. */
    public static Genesis atNewestLevel(Genesis genesis) {
        Configuration first = genesis.configuration();
        return new Genesis(
                genesis.cluster(),
                genesis.alpha(),
                new Configuration(first.epoch(), first.members(), List.of(), Envelope.PROTOCOL_VERSION));
    }

    @Override
    public synchronized CompletableFuture<SnapshotHandle> snapshot() {
        if (failure != null) {
            return failed(failure);
        }
        CapturedState state = machine.capture();
        Genesis genesis = status().genesis().orElseThrow();
        SnapshotHeader header =
                SnapshotHeader.of(state, atNewestLevel(genesis), new TreeMap<>(), Limits.DEFAULT, slot, 0);
        LocalSnapshot snapshot = new LocalSnapshot(new CapturedFrames(state, header));
        snapshots.add(snapshot);
        return CompletableFuture.completedFuture(snapshot);
    }

    /** Returns a future that completes when the last requested snapshot is closed. */
    public synchronized CompletableFuture<Void> lastSnapshotClosed() {
        return snapshots.getLast().closed;
    }

    private void finish() {
        machine.finishSlot(++slot);
        watches.published();
    }

    /** The watchers of this store. */
    public Watches watches() {
        return watches;
    }

    private static <T> CompletableFuture<T> failed(RequestException.Kind kind) {
        return CompletableFuture.failedFuture(new RequestException(kind, "the test wants " + kind + "; try again"));
    }

    private record LocalSnapshot(FrameSource frames, CompletableFuture<Void> closed) implements SnapshotHandle {
        LocalSnapshot(FrameSource frames) {
            this(frames, new CompletableFuture<>());
        }

        @Override
        public SnapshotHeader header() {
            return frames.header();
        }

        @Override
        public Frame read(FramePosition position) {
            return frames.read(position);
        }

        @Override
        public void close() {
            frames.close();
            closed.complete(null);
        }
    }
}
