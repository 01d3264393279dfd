package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageSpace;
import dev.paxoskv.node.data.storage.mvstore.chunk.DiskFileStore;
import dev.paxoskv.node.data.storage.mvstore.disk.SpaceReserve;
import dev.paxoskv.node.data.storage.mvstore.disk.WaitForSpaceDisk;
import dev.paxoskv.node.data.storage.versions.VersionStore;
import java.io.IOException;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The space of an open data directory: on its volume, in the reserve, and inside the store file. */
final class MvStorageSpace implements StorageSpace {
    /** The reserve is only refilled if three times its size remains free. */
    private static final int LEAST_FREE_RESERVES = 4;

    /**
     * The fraction of the free space that compaction may fill with copies between two checkpoints, while space is scarce. The
     * file keeps the replaced blocks for several checkpoints.
     */
    private static final int COPY_SHARE_OF_FREE = 32;

    private final WaitForSpaceDisk disk;
    private final SpaceReserve reserve;
    private final DiskFileStore file;
    private final FileCompaction compaction;
    private volatile Supplier<Optional<VersionStore>> state = Optional::empty;
    private volatile LongSupplier indexBytes = () -> 0;
    private volatile LongSupplier mostUnsavedBytes = () -> Long.MAX_VALUE;

    MvStorageSpace(WaitForSpaceDisk disk, SpaceReserve reserve, StoreFile maps) {
        this.disk = disk;
        this.reserve = reserve;
        this.file = maps.file();
        this.compaction = maps.compaction();
    }

    @Override
    public Usage usage() {
        return new Usage(freeBytes(), file.reusableBytes(), reserve.size());
    }

    private long freeBytes() {
        try {
            return disk.freeBytes();
        } catch (IOException e) {
            throw new StorageException(
                    "Cannot determine the free space on the volume of " + disk.path("") + ": " + e, e);
        }
    }

    @Override
    public boolean hasRoomInsideFiles() {
        return file.largestGap() >= mostUnsavedBytes.getAsLong();
    }

    /** Sets the source of the current state, once it is open, and what writes it. */
    void watch(StateGenerations states, Checkpoints checkpoints) {
        mostUnsavedBytes = checkpoints::mostUnsavedBytes;
        state = () -> Optional.of(states.current());
        indexBytes = states::indexBytes;
    }

    @Override
    public long indexBytes() {
        return indexBytes.getAsLong();
    }

    @Override
    public long deletionBytes() {
        return state.get().map(VersionStore::deletionBytes).orElse(0L);
    }

    @Override
    public long currentBytes() {
        return state.get().map(VersionStore::currentBytes).orElse(0L);
    }

    @Override
    public long readableBytes() {
        return state.get().map(VersionStore::readableBytes).orElse(0L);
    }

    @Override
    public boolean isWaiting() {
        return disk.isWaiting();
    }

    @Override
    public void reclaim(boolean urgent) {
        compaction.urgent(urgent);
        state.get().ifPresent(store -> store.reclaim(urgent, urgent ? file.freeBytes() / COPY_SHARE_OF_FREE : 0));
    }

    @Override
    public boolean defragment() {
        return compaction.defragmentation().request();
    }

    @Override
    public void keepReserve(long bytes) {
        if (reserve.size() == 0 && bytes > 0 && freeBytes() / LEAST_FREE_RESERVES >= bytes) {
            reserve.fill(bytes);
        }
    }

    @Override
    public void stopWaiting() {
        disk.setPatient(false);
    }
}
