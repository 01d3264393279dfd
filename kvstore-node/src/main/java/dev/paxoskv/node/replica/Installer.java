package dev.paxoskv.node.replica;

import dev.paxoskv.node.replica.space.InstallSpaceCheck;
import dev.paxoskv.node.snapshot.SnapshotException;
import dev.paxoskv.node.snapshot.SnapshotHeader;
import dev.paxoskv.node.snapshot.StateFiller;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import dev.paxoskv.node.statemachine.store.StateSink;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.storage.NodeStorage;
import dev.paxoskv.node.storage.StateInstall;
import java.io.IOException;
import java.util.concurrent.CancellationException;

/**
 * Replaces this node's state with another member's snapshot, in one durable step, and loads it. Runs on the applier's
 * thread.
 */
final class Installer {
    /** Replaced leases stay readable beside the new ones only up to this fraction of the memory for the data. */
    private static final int REPLACED_LEASES_SHARE = 16;

    private final NodeStorage storage;
    private final Checkpointer checkpoints;
    private final Limits limits;
    private final InstallSpaceCheck room;
    private final long memoryBytes;
    private volatile boolean stopping;

    /** @param memoryBytes the limit for the memory of the index and the leases */
    Installer(NodeStorage storage, Checkpointer checkpoints, Limits limits, InstallSpaceCheck room, long memoryBytes) {
        this.memoryBytes = memoryBytes;
        this.room = room;
        this.storage = storage;
        this.checkpoints = checkpoints;
        this.limits = limits;
    }

    /**
     * Stores a snapshot that is newer than the current state. {@link #load} must follow.
     *
     * @param present the current state machine, with all applied slots completed; or a damaged one, which is not saved
     * @param staged the snapshot
     * @throws dev.paxoskv.node.snapshot.SnapshotException if the snapshot cannot be used; the current state remains
     * @throws IOException if it cannot be read; the current state remains
     */
    void install(StateMachine present, StagedSnapshot staged) throws IOException {
        if (storage.stateDamage().isEmpty()) {
            checkpoints.save(present).join(); // installing the new state must not save unsaved changes too
        }
        SnapshotHeader header;
        try (StateInstall install = storage.install()) {
            CheckedSink sink = new CheckedSink(install.state());
            StateFiller filler = StateFiller.sameCluster(sink, limits);
            staged.readInto(filler);
            header = filler.complete();
            staged.deleteFile(); // the last step needs its space
            install.complete(header.slot(), header.configurations(), sink::beforeWrite);
        }
        checkpoints.installed(header.slot());
        room.installed();
    }

    /**
     * Returns a state machine for the stored state, in place of the present one.
     *
     * @throws DamagedStateException if that state needs a repair
     */
    StateMachine load(StateMachine present) {
        storage.load(this::isStopping);
        storage.stateDamage().ifPresent(damage -> {
            throw new DamagedStateException(damage.what());
        });
        if (present.view().leases().bytes() > memoryBytes / REPLACED_LEASES_SHARE) {
            present.discardLeases();
        }
        return new StateMachine(storage.state(), limits);
    }

    /** Makes an installation or a load end with a {@link CancellationException}. Thread-safe. */
    void stop() {
        stopping = true;
    }

    boolean isStopping() {
        return stopping;
    }

    /** Stops before the volume is full: the storage itself would wait for space, while the snapshot uses it. */
    private final class CheckedSink implements StateSink {
        private static final int CHECK_BYTES = 4 << 20;

        /** The approximate size of a version on disk, without its key and value. */
        private static final int VERSION_BYTES = 48;

        private final StateSink sink;
        private long unchecked;

        CheckedSink(StateSink sink) {
            this.sink = sink;
        }

        @Override
        public void expectRevisionOrder(long compactRevision) {
            sink.expectRevisionOrder(compactRevision);
        }

        @Override
        public void add(byte[] key, Version version) {
            beforeWrite(key.length + version.value().length);
            sink.add(key, version);
        }

        void beforeWrite(int bytes) {
            if (stopping) {
                throw new CancellationException("the node is stopping");
            }
            unchecked += VERSION_BYTES + bytes;
            if (unchecked >= CHECK_BYTES) {
                unchecked = 0;
                requireRoom();
            }
        }

        private void requireRoom() {
            try {
                room.require();
            } catch (IOException full) {
                throw new SnapshotException(full.getMessage() + ". Enlarge the volume", full);
            }
        }

        @Override
        public void putMeta(String name, byte[] value) {
            sink.putMeta(name, value);
        }
    }
}
