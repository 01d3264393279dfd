package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.chunk.SafeFileStore;
import dev.paxoskv.node.data.storage.versions.VersionStore;
import dev.paxoskv.node.server.replica.StorageAround;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/** The volume of one simulated node, which keeps its files over restarts. For tests outside of this package. */
public final class SimulatedVolume {
    private static final int PIECE_BYTES = 64 << 10;

    private final Faults faults;
    private SimulatedDisk disk;
    private long capacity = Long.MAX_VALUE;

    /** A kind of disk access. */
    public enum Request {
        /** Read from a file. */
        READ,
        /** Write to a file, or create, rename, truncate or delete one. */
        WRITE,
        /** Make writes or names durable. */
        SYNC
    }

    /** Called before each request. Can block the calling thread or fail the request. */
    @FunctionalInterface
    public interface Faults {
        void before(Request request, String file) throws IOException;
    }

    private SimulatedVolume(SimulatedDisk disk, Faults faults) {
        this.disk = disk;
        this.faults = faults;
    }

    /** An empty volume. */
    public SimulatedVolume(Faults faults) {
        this(new SimulatedDisk(), faults);
    }

    /** Another volume with the same files, all durable. */
    public SimulatedVolume copy(Faults ofCopy) {
        return new SimulatedVolume(disk.copy(), ofCopy);
    }

    /** Opens the data directory on this volume. Each checkpoint checks the invariants of the state store. */
    public NodeStorage open(StorageOptions options) {
        disk.setHook(new Hook(faults));
        disk.setCapacity(capacity);
        return new StorageAround(DataDirectory.openUnloaded(disk, () -> {}, options, inPiecesOf(PIECE_BYTES))) {
            @Override
            public CompletableFuture<Void> checkpoint(long appliedSlot) {
                if (stateDamage().isEmpty()) {
                    ((VersionStore) state()).checkInvariants();
                }
                return super.checkpoint(appliedSlot);
            }
        };
    }

    /**
     * Simulates a kill. The next process finds all writes, durable or not. Later writes of the old process have no effect.
     */
    public void killed() {
        disk = disk.afterKill();
    }

    /** Simulates a power loss. The next process finds all durable data and a random part of the rest. */
    public void lostPower(RandomGenerator random) {
        disk = disk.afterPowerLoss(random);
    }

    /** Store files that split even the small checkpoints of tests. */
    static StoreFile.FileStoreFactory inPiecesOf(int bytes) {
        return (on, name, access, config) -> new SafeFileStore(on, name, access, config, bytes);
    }

    /** Leaves only this many bytes free. */
    public void leaveFree(long bytes) {
        disk.setCapacity(Long.MAX_VALUE);
        long used = Long.MAX_VALUE - disk.freeBytes();
        capacity = used + bytes;
        disk.setCapacity(capacity);
    }

    private record Hook(Faults faults) implements SimulatedDisk.Hook {
        @Override
        public void before(SimulatedDisk.Operation operation, String file) throws IOException {
            boolean sync =
                    operation == SimulatedDisk.Operation.FORCE || operation == SimulatedDisk.Operation.SYNC_DIRECTORY;
            faults.before(sync ? Request.SYNC : Request.WRITE, file);
        }

        @Override
        public void beforeRead(String file) throws IOException {
            faults.before(Request.READ, file);
        }
    }
}
