package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.data.snapshot.DecodedFrame;
import dev.paxoskv.node.data.snapshot.SnapshotException;
import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.data.snapshot.StateFiller;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StateInstall;
import dev.paxoskv.node.server.replica.space.InstallSpaceCheck;
import dev.paxoskv.node.statemachine.StateMachine;
import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import java.io.IOException;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * Writes another member's snapshot next to this node's state while it arrives. Then it replaces the state in one durable
 * step, and loads the new one. Until that step, the current state may be read, changed and saved. Runs on the applier's
 * thread.
 */
final class Installer {
    /** Replaced leases stay readable beside the new ones only up to this fraction of the memory for the data. */
    private static final int REPLACED_LEASES_SHARE = 16;

    /** The last step checks the space each time it has written this much. */
    private static final int CHECK_BYTES = 4 << 20;

    /** The approximate size of a version on disk, without its key and value. */
    private static final int VERSION_BYTES = 48;

    private final NodeStorage storage;
    private final Checkpointer checkpoints;
    private final Limits limits;
    private final InstallSpaceCheck room;
    private final long memoryBytes;
    private @Nullable Installation installation;
    private long uncheckedBytes;
    private volatile boolean stopping;

    /** A new state, and what fills it. */
    private record Installation(StateInstall install, StateFiller filler) {}

    /** @param memoryBytes the limit for the memory of the index and the leases */
    Installer(NodeStorage storage, Checkpointer checkpoints, Limits limits, InstallSpaceCheck room, long memoryBytes) {
        this.memoryBytes = memoryBytes;
        this.room = room;
        this.storage = storage;
        this.checkpoints = checkpoints;
        this.limits = limits;
    }

    /**
     * Writes the frames that have arrived. The first one starts an installation.
     *
     * @return the header if the snapshot is complete, so that {@link #complete} can follow; otherwise null
     * @throws SnapshotException if the snapshot cannot be used; {@link #abandon} must follow
     */
    @Nullable SnapshotHeader write(SnapshotPipe snapshot) {
        for (DecodedFrame frame : snapshot.take()) {
            StateFiller filler = started().filler();
            requireRoom();
            frame.writeTo(filler);
            snapshot.release(frame);
            checkpoints.received(frame.bytes());
            if (frame.isLast()) {
                return filler.complete();
            }
        }
        return null;
    }

    private Installation started() {
        if (installation == null) {
            StateInstall install = storage.install();
            installation = new Installation(install, StateFiller.sameCluster(install.state(), limits));
        }
        return installation;
    }

    /** Whether a part of a snapshot is written. */
    boolean isInstalling() {
        return installation != null;
    }

    /**
     * Makes the complete snapshot the stored state. It must be newer than the current one. {@link #load} must follow.
     *
     * @param present the current state machine, with all applied slots completed; or a damaged one, which is not saved
     * @throws SnapshotException if there is no space; the current state remains, and {@link #abandon} must follow
     */
    void complete(StateMachine present, SnapshotHeader header) {
        if (installation == null) {
            throw new IllegalStateException("no snapshot was written");
        }
        StateInstall install = installation.install();
        if (storage.stateDamage().isEmpty()) {
            checkpoints.save(present).join(); // the switch to the new state must not save unsaved changes too
        }
        install.complete(header.slot(), header.configurations(), this::beforeWrite);
        installation = null;
        install.close();
        checkpoints.installed(header.slot());
        room.installed();
    }

    /** Removes what was written of a snapshot, if anything. Writes nothing to the disk. */
    void abandon() {
        Installation abandoned = installation;
        installation = null;
        if (abandoned != null) {
            abandoned.install().close();
            checkpoints.abandoned();
        }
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

    private void beforeWrite(int bytes) {
        if (stopping) {
            throw new CancellationException("the node is stopping");
        }
        uncheckedBytes += VERSION_BYTES + bytes;
        if (uncheckedBytes >= CHECK_BYTES) {
            uncheckedBytes = 0;
            requireRoom();
        }
    }

    /** Stops before the volume is full: the storage itself would wait for space, while the snapshot uses it. */
    private void requireRoom() {
        try {
            room.require();
        } catch (IOException full) {
            throw new SnapshotException(full.getMessage() + ". Enlarge the volume", full);
        }
    }
}
