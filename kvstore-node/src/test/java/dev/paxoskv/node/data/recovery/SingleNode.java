package dev.paxoskv.node.data.recovery;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.data.snapshot.FramePosition;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.LogService;
import dev.paxoskv.node.server.replica.Replica;
import dev.paxoskv.node.server.replica.ReplicaDependencies;
import dev.paxoskv.node.server.replica.ReplicaListener;
import dev.paxoskv.node.server.replica.ReplicaOptions;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.peers.PeerNetwork;
import dev.paxoskv.node.server.replica.peers.SnapshotPull;
import dev.paxoskv.node.server.replica.peers.SnapshotPullException;
import dev.paxoskv.node.server.replica.space.SpaceLimits;
import dev.paxoskv.node.server.replica.space.SpaceQuota;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** Runs the node of a cluster with one member on a data directory, in this process. */
final class SingleNode implements AutoCloseable {
    private final NodeStorage storage;
    private final Replica replica;
    private final List<String> failures = new CopyOnWriteArrayList<>();

    SingleNode(Path directory) {
        storage = Cluster.ENGINE.open(directory, StorageOptions.defaults());
        SplittableRandom random = new SplittableRandom(1);
        replica = new Replica(
                ReplicaOptions.defaults(),
                storage,
                storage.genesis().orElseThrow(),
                "founder",
                new ReplicaDependencies(
                        new NoPeers(),
                        random::nextLong,
                        new SpaceQuota(storage.space(), () -> 0, SpaceLimits.NONE, System::nanoTime),
                        failures::add,
                        ReplicaListener.NONE));
        replica.start();
    }

    NodeStorage storage() {
        return storage;
    }

    LogService log() {
        return replica;
    }

    /** Returns a linearizable view. */
    ReadView read() throws Exception {
        return replica.read(Consistency.LINEARIZABLE).get(60, TimeUnit.SECONDS);
    }

    /** Returns the configuration after the rise to the newest feature level. */
    Configuration configuration() throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!FeatureLevel.newest().isIn(replica.view().featureLevel())) {
            if (System.nanoTime() - end > 0) {
                throw new AssertionError(
                        "the feature level stays at " + replica.view().featureLevel());
            }
            Await.nextCheck();
        }
        return replica.confirmed().get(60, TimeUnit.SECONDS).configuration().orElseThrow();
    }

    /** Waits for the feature level, as the services do. */
    Reply write(Operation operation) throws Exception {
        var _ = configuration();
        return replica.write(operation).get(60, TimeUnit.SECONDS);
    }

    List<String> failures() {
        return failures;
    }

    /** The network of a cluster with one member. */
    private static final class NoPeers implements PeerNetwork {
        @Override
        public void send(Envelope envelope) {}

        @Override
        public SnapshotPull pullSnapshot(MemberId from, long capture, FramePosition position)
                throws SnapshotPullException {
            throw new SnapshotPullException(false, "there is no other member");
        }
    }

    @Override
    public void close() {
        replica.stop(Duration.ofSeconds(20));
        storage.close();
    }
}
