package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.chunk.DiskFileStore;
import dev.paxoskv.node.data.storage.mvstore.chunk.NewestChunk;
import dev.paxoskv.node.data.storage.mvstore.chunk.SafeFileStore;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import dev.paxoskv.node.statemachine.store.Version;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A start finds the newest chunk by its record. Without a usable record it searches the whole file. */
class NewestChunkTest {
    private static final int CHECKPOINTS = 20;
    private static final int VALUE_BYTES = 200_000;

    private static final StorageOptions OPTIONS =
            new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, StorageListener.NONE);

    private final SimulatedDisk disk = new SimulatedDisk();

    @BeforeEach
    void writeCheckpoints() {
        try (NodeStorage storage = open()) {
            storage.form(Workload.GENESIS);
            for (int revision = 2; revision < CHECKPOINTS + 2; revision++) {
                put(storage, revision);
            }
        }
    }

    private static void put(NodeStorage storage, int revision) {
        storage.state().put(key(revision), new Version(revision, 0, revision, 1, 0, new byte[VALUE_BYTES]));
        storage.state().publish(0);
        storage.checkpoint(0).join();
    }

    private static byte[] key(int revision) {
        return new byte[] {(byte) revision};
    }

    @Test
    void aStartDoesNotReadTheWholeFile() throws IOException {
        assertThat(bytesReadByAnOpen()).isLessThan(size() / 4);
    }

    @Test
    void aStartReadsNoValues() {
        List<DiskFileStore> opened = new ArrayList<>();
        StoreFile.FileStoreFactory factory = (on, name, access, config) -> {
            opened.add(new SafeFileStore(on, name, access, config));
            return opened.getLast();
        };
        try (NodeStorage storage = DataDirectory.open(disk, () -> {}, OPTIONS, factory)) {
            assertThat(opened.getLast().getReadBytes()).isLessThan(size() / 4);
            assertThat(storage.state().size()).isEqualTo(CHECKPOINTS);
            assertThat(storage.state().get(key(2))).isNotNull();
        }
    }

    @Test
    void withoutARecordAStartSearchesTheFileAndWritesARecord() throws IOException {
        disk.overwrite(NewestChunk.FILE, new byte[disk.content(NewestChunk.FILE).length]);

        assertThat(bytesReadByAnOpen()).isGreaterThan(size() / 2);
        assertThat(bytesReadByAnOpen()).isLessThan(size() / 4);
    }

    @Test
    void theRecordOfAnotherFileIsIgnored() throws IOException {
        SimulatedDisk other = new SimulatedDisk();
        try (NodeStorage storage = open(other)) {
            storage.form(Workload.GENESIS);
        }
        disk.overwrite(NewestChunk.FILE, other.content(NewestChunk.FILE));

        try (NodeStorage storage = open()) {
            assertThat(storage.state().size()).isEqualTo(CHECKPOINTS);
        }
    }

    @Test
    void usesPreviousChunkIfNewestIsTorn() throws IOException {
        disk.damage(StoreFile.NAME, newestBlock() * SimulatedDisk.BLOCK_BYTES + 700);

        assertThat(bytesReadByAnOpen()).isLessThan(size() / 4);
        try (NodeStorage storage = open()) {
            assertThat(storage.state().size()).isEqualTo(CHECKPOINTS - 1);
        }
    }

    /** Returns the block number from the newer of the two records. */
    private long newestBlock() {
        ByteBuffer records = ByteBuffer.wrap(disk.content(NewestChunk.FILE));
        int second = records.capacity() / 2;
        return records.getLong((records.getLong(0) > records.getLong(second) ? 0 : second) + 2 * Long.BYTES);
    }

    private long size() {
        return disk.content(StoreFile.NAME).length;
    }

    private long bytesReadByAnOpen() throws IOException {
        try (StoreFile maps = StoreFile.open(disk, StoreFile.NAME, Disk.Access.WRITE, 1, SafeFileStore::new)) {
            return maps.file().getReadBytes();
        }
    }

    private NodeStorage open() {
        return open(disk);
    }

    private NodeStorage open(SimulatedDisk on) {
        return DataDirectory.open(on, () -> {}, OPTIONS, SafeFileStore::new);
    }
}
