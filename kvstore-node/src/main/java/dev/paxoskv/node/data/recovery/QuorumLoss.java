package dev.paxoskv.node.data.recovery;

import dev.paxoskv.node.data.snapshot.CapturedFrames;
import dev.paxoskv.node.data.snapshot.FrameSource;
import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.data.snapshot.SnapshotReader;
import dev.paxoskv.node.data.snapshot.SnapshotSink;
import dev.paxoskv.node.data.storage.HeldDirectory;
import dev.paxoskv.node.data.storage.HeldDirectory.Content;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.OfflineLog;
import dev.paxoskv.node.data.storage.StateDamage;
import dev.paxoskv.node.data.storage.StorageEngine;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.statemachine.CapturedState;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Recovers from the permanent loss of quorum with the data of one survivor: its directory becomes that of the only member of
 * a new cluster. The directory stays locked until this is closed, so no node can start on it.
 *
 * <p>The new state contains everything that the survivor knows to be chosen, and all entries without a gap that it accepted
 * after that. An accepted entry may or may not have been chosen, and the members that knew it are lost. Its client may have
 * received an acknowledgement, so dropping the entry could lose an acknowledged write. Keeping it can only complete a write
 * whose outcome was unknown. Entries that were chosen by the lost members, and never reached the survivor, are lost.
 *
 * <p>The new cluster id protects the new cluster: every message contains the id, and members reject other ids. So lost
 * members that return cannot communicate with it. The old data is kept next to the new data.
 */
public final class QuorumLoss implements AutoCloseable {
    private final StorageEngine engine;
    private final HeldDirectory held;
    private final Survivor survivor;

    /** The old data; null when it is closed. */
    private @Nullable OldData old;

    private record OldData(NodeStorage storage, StateMachine machine, Recovered recovered) {
        static OldData of(NodeStorage storage) {
            StateMachine machine = new StateMachine(storage.state(), Limits.DEFAULT);
            return new OldData(storage, machine, storage.recovered().chosenUpToAtLeast(machine.appliedSlot()));
        }

        Survivor survivor(Genesis genesis) {
            return Survivor.of(genesis, storage.member(), recovered, storage.log(), machine.appliedSlot());
        }
    }

    private QuorumLoss(StorageEngine engine, HeldDirectory held, OldData old, Genesis genesis) {
        this.engine = engine;
        this.held = held;
        this.old = old;
        this.survivor = old.survivor(genesis);
    }

    /**
     * Opens the directory of a stopped node.
     *
     * @throws StorageException if it is in use, damaged, or has no data of a cluster
     */
    public static QuorumLoss in(Path directory, StorageEngine engine) {
        HeldDirectory held = engine.hold(directory);
        try {
            return in(directory, engine, held);
        } catch (RuntimeException e) {
            held.close();
            throw e;
        }
    }

    private static QuorumLoss in(Path directory, StorageEngine engine, HeldDirectory held) {
        requireData(directory, held);
        NodeStorage storage = held.open(StorageOptions.defaults());
        try {
            storage.space().stopWaiting(); // on a full volume, the command must fail
            storage.scrub(_ -> {}); // the open has not read the values
            storage.stateDamage().ifPresent(QuorumLoss::reject);
            Genesis genesis = storage.genesis()
                    .orElseThrow(() -> new StorageException(directory.toAbsolutePath()
                            + " never belonged to a cluster, so there is nothing to recover."));
            return new QuorumLoss(engine, held, OldData.of(storage), genesis);
        } catch (RuntimeException e) {
            storage.close();
            throw e;
        }
    }

    private static void requireData(Path directory, HeldDirectory held) {
        if (held.content() != Content.DATA) {
            throw new StorageException(directory.toAbsolutePath() + " has no data of a node. Use the data directory of"
                    + " the surviving node.");
        }
    }

    /** The storage offers an empty state in the place of a damaged one. */
    private static void reject(StateDamage damage) {
        throw new StorageException("The stored data is damaged: " + damage.what() + ". Nothing was changed."
                + " If a majority of the members can start, start them: they repair this member."
                + " Otherwise, recover another surviving node, or restore a backup: 'paxoskv snapshot restore'.");
    }

    /**
     * Describes the data of a stopped node, and changes nothing. The result is empty if the directory never belonged to a
     * cluster: it has no data, or its node never joined one.
     *
     * @throws StorageException if it is in use or damaged, or has other data
     */
    public static Optional<Survivor> inspect(Path directory, StorageEngine engine) {
        try (HeldDirectory held = engine.hold(directory)) {
            if (held.content() == Content.EMPTY) {
                return Optional.empty();
            }
            requireData(directory, held);
            try (OfflineLog data = held.read()) {
                return data.genesis().map(genesis -> survivor(data, genesis));
            }
        }
    }

    private static Survivor survivor(OfflineLog data, Genesis genesis) {
        data.stateDamage().ifPresent(QuorumLoss::reject);
        long applied = data.appliedUpTo();
        Recovered recovered = data.recovered().chosenUpToAtLeast(applied);
        return Survivor.of(genesis, data.member(), recovered, data.entries(), applied);
    }

    /**
     * Completes an interrupted earlier recovery whose new data was already replacing the old, and detects a completed one.
     * Otherwise does not change the data.
     *
     * @param wanted the id for the new cluster; without one, only an interrupted recovery is detected
     * @throws StorageException if the directory is in use or damaged, or does not belong to PaxosKV
     */
    public static Optional<AlreadyCreated> before(Path directory, StorageEngine engine, Optional<ClusterId> wanted) {
        try (HeldDirectory held = engine.hold(directory)) {
            if (wanted.isEmpty() && held.content() != Content.HALF_REPLACED) {
                return Optional.empty();
            }
            Optional<AlreadyCreated> before = AlreadyCreated.in(held)
                    .filter(there -> wanted.map(there::isOf).orElse(there.interrupted()));
            before.ifPresent(_ -> held.abandonReplacement());
            return before;
        }
    }

    /** The data of the survivor. */
    public Survivor survivor() {
        return survivor;
    }

    /**
     * Creates the new cluster. If this fails, the directory is unchanged. Called once.
     *
     * @param acknowledged the cluster id of the survivor: the caller confirms that the other members and their data are lost
     * @param founder the name and addresses of the only member
     * @param cluster the new cluster's id
     * @param bump raises the revision, because the lost members may have been ahead
     * @throws IllegalArgumentException if another cluster was acknowledged, or the new id is the old one
     * @throws StorageException if the directory cannot be read or written
     */
    public Recovery createCluster(ClusterId acknowledged, FirstMember founder, ClusterId cluster, RevisionBump bump) {
        if (!acknowledged.equals(survivor.genesis().cluster()) || cluster.equals(acknowledged)) {
            throw new IllegalArgumentException("the loss of cluster " + acknowledged + " was acknowledged, not that of "
                    + survivor.genesis().cluster());
        }
        // a copy must not start to accept writes beside its etcd
        Created founded = Replacement.build(held, engine, founder, cluster, bump, Continuation.FOLLOWING, this::moveTo);
        Optional<Path> kept = held.replace();
        kept.ifPresent(this::describe);
        return new Recovery(founded, survivor, kept);
    }

    private void describe(Path kept) {
        boolean isIncomplete = survivor.lastSlot() > survivor.goesOnTo()
                || survivor.wasRemoved()
                || SavedStanding.isRolledBack(kept, survivor.member());
        new KeptData(
                        kept.toString(),
                        survivor.genesis().cluster().toString(),
                        survivor.goesOnTo(),
                        isIncomplete ? KeptData.Role.INCOMPLETE_SURVIVOR : KeptData.Role.SURVIVOR)
                .save();
    }

    /** Passes on the old state and closes it, because the heap may only have space for one index of all keys. */
    private void moveTo(SnapshotSink sink) {
        if (old == null) {
            throw new IllegalStateException("the old data is closed");
        }
        copy(old, sink);
        closeOldData();
    }

    private void copy(OldData from, SnapshotSink sink) {
        LogReplay replay =
                new LogReplay(from.storage, from.machine, survivor.genesis(), from.recovered.configurations());
        replay.applyChosen(from.recovered.chosenUpTo());
        replay.applyAccepted();
        try (FrameSource source = capture(from.machine, replay)) {
            readAll(source, sink);
        }
    }

    private FrameSource capture(StateMachine machine, LogReplay replay) {
        CapturedState state = machine.capture();
        SnapshotHeader header = SnapshotHeader.of(
                state, survivor.genesis(), replay.configurations(), Limits.DEFAULT, state.appliedSlot(), 0);
        return new CapturedFrames(state, header);
    }

    private static void readAll(FrameSource source, SnapshotSink sink) {
        SnapshotReader reader = new SnapshotReader(sink);
        while (!reader.isComplete()) {
            reader.accept(source.read(reader.position()).bytes());
        }
    }

    private void closeOldData() {
        if (old != null) {
            NodeStorage storage = old.storage;
            old = null;
            storage.close();
        }
    }

    @Override
    public void close() {
        try (held) {
            closeOldData();
        }
    }
}
