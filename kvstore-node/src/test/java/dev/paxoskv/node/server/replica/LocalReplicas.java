package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.data.snapshot.Frame;
import dev.paxoskv.node.data.snapshot.FramePosition;
import dev.paxoskv.node.data.snapshot.FrameSource;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageEngines;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.peers.PeerNetwork;
import dev.paxoskv.node.server.replica.peers.SnapshotPull;
import dev.paxoskv.node.server.replica.peers.SnapshotPullException;
import dev.paxoskv.node.server.replica.space.SpaceLimits;
import dev.paxoskv.node.server.replica.space.SpaceQuota;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;

/** Runs the replicas of one cluster in this process, with real threads and files, and an in-memory network. */
final class LocalReplicas implements AutoCloseable {
    private static final StorageOptions STORAGE = new StorageOptions(1 << 20, 1, StorageListener.NONE);

    private final Path directory;
    private final ReplicaOptions options;
    private final StorageOptions storageOptions;
    private final UnaryOperator<NodeStorage> wrapper;
    private final List<NodeStorage> storages = new ArrayList<>();
    private final Genesis genesis;
    private final Map<MemberId, Replica> running = new ConcurrentHashMap<>();
    private final Map<MemberId, SpaceQuota> guards = new ConcurrentHashMap<>();
    private final SplittableRandom random = new SplittableRandom(1);
    /** Members that receive no messages. */
    final Set<MemberId> deaf = ConcurrentHashMap.newKeySet();

    final AtomicInteger installed = new AtomicInteger();
    final List<String> failures = new CopyOnWriteArrayList<>();

    /** Gets the number of each snapshot frame. If it returns false, the transfer is interrupted at this frame. */
    volatile LongPredicate frames = frame -> true;

    /** Gets the number of each snapshot frame. If it returns true, a bit of this frame flips on its way. */
    volatile LongPredicate damagedFrames = frame -> false;

    /** The limits of the nodes that start from now on, unless the test simulates their volumes. */
    SpaceLimits limits = SpaceLimits.NONE;

    LocalReplicas(Path directory, int nodes, ReplicaOptions options) {
        this(directory, nodes, options, storage -> storage);
    }

    /** Opens the data directories, and forms the cluster if they are new. */
    LocalReplicas(Path directory, int nodes, ReplicaOptions options, UnaryOperator<NodeStorage> wrapper) {
        this(directory, nodes, options, STORAGE, wrapper);
    }

    LocalReplicas(
            Path directory,
            int nodes,
            ReplicaOptions options,
            StorageOptions storageOptions,
            UnaryOperator<NodeStorage> wrapper) {
        this.storageOptions = storageOptions;
        this.directory = directory;
        this.options = options;
        this.wrapper = wrapper;
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < nodes; i++) {
            members.add(open(i));
        }
        genesis =
                storages.getFirst().genesis().orElse(new Genesis(new ClusterId(7), 64, new Configuration(1, members)));
        storages.forEach(storage -> storage.form(genesis));
    }

    private Member open(int index) {
        NodeStorage storage = wrapper.apply(
                StorageEngines.named(StorageEngines.DEFAULT).open(directory.resolve("n" + index), storageOptions));
        storages.add(storage);
        return member(index);
    }

    /** Adds a node that is not yet a member and not running. */
    Member add() {
        Member added = open(storages.size());
        storages.getLast().form(genesis);
        return added;
    }

    /** Returns the entry of a node in the configuration. */
    Member member(int index) {
        return new Member(
                storages.get(index).member(), "n" + index, Member.Role.VOTER, "p" + index, "h" + index, "g" + index);
    }

    NodeStorage storage(int index) {
        return storages.get(index);
    }

    /** Starts a node, which must not be running. */
    Replica start(int index) {
        return start(index, options);
    }

    /** The same with settings of its own. */
    Replica start(int index, ReplicaOptions own) {
        NodeStorage storage = storages.get(index);
        Replica replica = new Replica(
                own,
                storage,
                genesis,
                "n" + index,
                new ReplicaDependencies(
                        new Network(storage.member()),
                        this::nextRandom,
                        space(storage),
                        failures::add,
                        new ReplicaListener() {
                            @Override
                            public void installed(long slot) {
                                installed.incrementAndGet();
                            }
                        }));
        running.put(storage.member(), replica);
        replica.start();
        return replica;
    }

    private SpaceQuota space(NodeStorage storage) {
        SpaceQuota guard = switch (storage) {
            case SmallVolume small ->
                new SpaceQuota(small, small::used, new SpaceLimits(Long.MAX_VALUE, 200), System::nanoTime);
            case HangingStorage hanging ->
                new SpaceQuota(hanging.space(), hanging::storedBytes, SpaceLimits.NONE, System::nanoTime);
            default -> new SpaceQuota(storage.space(), () -> 0, limits, System::nanoTime);
        };
        guards.put(storage.member(), guard);
        return guard;
    }

    List<Replica> startAll() {
        List<Replica> all = new ArrayList<>();
        for (int i = 0; i < storages.size(); i++) {
            all.add(start(i));
        }
        return all;
    }

    private synchronized long nextRandom() {
        return random.nextLong();
    }

    /** Reports the space of members with election requests, which they send to all members regularly. */
    private void reportSpace(Envelope envelope) {
        SpaceQuota from = guards.get(envelope.from());
        SpaceQuota to = guards.get(envelope.to());
        if (envelope.message() instanceof Message.ElectionRequest && from != null && to != null) {
            to.heard(envelope.from(), from.own());
        }
    }

    private void deliver(Envelope envelope) {
        Replica target = running.get(envelope.to());
        if (target != null && !deaf.contains(envelope.to())) {
            reportSpace(envelope);
            target.received(List.of(envelope));
        }
    }

    /** The network as one node sees it. */
    private final class Network implements PeerNetwork {
        private final MemberId self;

        Network(MemberId self) {
            this.self = self;
        }

        @Override
        public void send(Envelope envelope) {
            deliver(envelope);
        }

        @Override
        public SnapshotPull pullSnapshot(MemberId from, long capture, FramePosition position)
                throws SnapshotPullException {
            Replica sender = running.get(from);
            if (sender == null) {
                throw new SnapshotPullException(false, "unreachable");
            }
            try {
                return new Pull(sender.snapshots().open(self, capture).join(), position);
            } catch (CompletionException rejected) {
                throw new SnapshotPullException(false, String.valueOf(rejected.getMessage()));
            }
        }
    }

    /** Reads each frame on request. */
    private final class Pull implements SnapshotPull {
        private final FrameSource source;
        private FramePosition position;

        Pull(FrameSource source, FramePosition position) {
            this.source = source;
            this.position = position;
        }

        @Override
        public ByteBuffer next(Duration patience) throws SnapshotPullException {
            if (!frames.test(position.index())) {
                throw new SnapshotPullException(true, "the connection broke");
            }
            Frame frame = read();
            byte[] bytes = frame.bytes();
            if (damagedFrames.test(position.index())) {
                bytes[bytes.length - 1] ^= 1;
            }
            position = frame.next();
            return ByteBuffer.wrap(bytes);
        }

        private Frame read() throws SnapshotPullException {
            try {
                return source.read(position);
            } catch (DamagedStateException damaged) {
                throw new SnapshotPullException(false, String.valueOf(damaged.getMessage()));
            }
        }

        @Override
        public void close() {
            source.close();
        }
    }

    /** Disconnects a node and stops it. */
    void stop(Replica replica) {
        running.values().remove(replica);
        replica.stop(Duration.ofSeconds(5));
    }

    /** Shuts a node down gracefully. It stays connected until it has stopped. */
    void stopCleanly(Replica replica) {
        replica.stop(Duration.ofSeconds(60));
        running.values().remove(replica);
    }

    @Override
    public void close() {
        List.copyOf(running.values()).forEach(this::stop);
        storages.forEach(NodeStorage::close);
    }
}
