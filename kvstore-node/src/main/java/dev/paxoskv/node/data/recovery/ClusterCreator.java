package dev.paxoskv.node.data.recovery;

import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.data.snapshot.SnapshotSink;
import dev.paxoskv.node.data.snapshot.StateFiller;
import dev.paxoskv.node.data.snapshot.etcd.EtcdSummary;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StateInstall;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.statemachine.FollowState;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.StateRestorer;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.store.BorrowedVersion;
import dev.paxoskv.node.statemachine.store.StateSink;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Creates a cluster of one member from a snapshot of another cluster. The genesis has a new cluster id, and the state is
 * installed at its old slot. The numbers of slots and configurations continue from there. The sessions and removed
 * members of the old cluster are dropped. Its nodes cannot send messages to the new one, because each message contains
 * the cluster id. A state from another system has no slots and epochs, so these start at 1.
 *
 * <p>The new cluster is valid only after {@link #complete}. For one thread.
 */
final class ClusterCreator implements SnapshotSink, AutoCloseable {
    /** The alpha window that new clusters have by default. */
    private static final int DEFAULT_ALPHA = 1024;

    private final NodeStorage storage;
    private final FirstMember founder;
    private final ClusterId cluster;
    private final RevisionBump bump;
    private final boolean follows;
    private final boolean dropsLeases;
    private long addedRevisions;
    private @Nullable Genesis genesis;
    private @Nullable StateInstall install;
    private @Nullable StateFiller filler;

    /**
     * Prepares a new cluster without data.
     *
     * @param storage a new, formatted directory
     * @param founder the only member
     * @param cluster the new cluster's id
     * @param bump raises the revision
     * @param continuation what becomes of the state
     */
    ClusterCreator(
            NodeStorage storage, FirstMember founder, ClusterId cluster, RevisionBump bump, Continuation continuation) {
        follows = continuation == Continuation.FOLLOWING;
        dropsLeases = continuation == Continuation.LIVE_WITHOUT_LEASES;
        this.bump = bump;
        this.storage = storage;
        this.founder = founder;
        this.cluster = cluster;
    }

    @Override
    public void begin(SnapshotHeader header) {
        header.requireSupported();
        addedRevisions = bump.addedTo(header.revision());
        StateSink state =
                begin(header.genesis().alpha(), header.latestConfiguration().epoch() + 1, header.featureLevel());
        if (!follows) {
            state = StateRestorer.withoutFence(state);
        }
        StateFiller filling =
                StateFiller.otherCluster(StateRestorer.withFollowState(state, this::continued), Limits.DEFAULT);
        filling.begin(header);
        filler = filling;
    }

    private FollowState continued(FollowState old) {
        if (!follows) {
            return FollowState.NEVER;
        }
        return addedRevisions == 0 ? old : old.withOwnRevision();
    }

    /** Begins with a state from another system, whose revision is not known yet. */
    StateSink beginImport() {
        addedRevisions = bump.addedTo(0);
        StateSink state = begin(DEFAULT_ALPHA, 1, FeatureLevel.newest().number());
        return follows ? StateRestorer.following(state) : state;
    }

    private StateSink begin(int alpha, long epoch, int featureLevel) {
        Genesis formed = new Genesis(cluster, alpha, founder.configuration(storage.member(), epoch, featureLevel));
        storage.form(formed);
        StateInstall begun = storage.install();
        genesis = formed;
        install = begun;
        return StateRestorer.withHigherRevision(begun.state(), addedRevisions);
    }

    @Override
    public void versions(List<BorrowedVersion> versions) {
        filler().versions(versions);
    }

    @Override
    public void sessions(byte[] part) {
        filler().sessions(part);
    }

    @Override
    public void authors(byte[] part) {
        filler().authors(part);
    }

    /** Makes it durable, once the whole snapshot was read and was right. */
    Created complete() {
        SnapshotHeader header = filler().complete();
        long keys = install(header.slot());
        long revision = header.revision() + addedRevisions;
        return founded(new Origin(
                Optional.of(header.genesis().cluster()),
                Optional.empty(),
                header.slot(),
                revision,
                keys,
                header.latestConfiguration().members()));
    }

    /** Makes a state from etcd durable, once it was read completely. */
    Created complete(EtcdSummary etcd, long slot) {
        long keys = install(slot);
        return founded(new Origin(
                Optional.empty(), Optional.of(etcd), slot, etcd.revision() + addedRevisions, keys, List.of()));
    }

    /** Returns the number of keys. */
    private long install(long slot) {
        if (install == null) {
            throw notBegun();
        }
        install.complete(slot, new TreeMap<>());
        if (dropsLeases) {
            revokeLeases(slot);
        }
        return storage.state().size();
    }

    /** Saves the state at intervals, so that many deletions do not fill the memory. */
    private void revokeLeases(long slot) {
        StateMachine machine = new StateMachine(storage.state(), Limits.DEFAULT);
        long before = machine.revision();
        for (boolean more = true; more; ) {
            more = machine.revokeSomeLeases();
            machine.finishSlot(slot);
            if (!more || storage.wantsCheckpoint()) {
                machine.saveMeta();
                storage.checkpoint(slot).join();
            }
        }
        addedRevisions += machine.revision() - before;
    }

    private Created founded(Origin origin) {
        if (genesis == null) {
            throw notBegun();
        }
        return new Created(genesis, storage.member(), origin);
    }

    private StateFiller filler() {
        if (filler == null) {
            throw notBegun();
        }
        return filler;
    }

    private static IllegalStateException notBegun() {
        return new IllegalStateException("the snapshot has no header yet");
    }

    @Override
    public void close() {
        if (install != null) {
            install.close();
        }
    }
}
