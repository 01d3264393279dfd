package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.paxoskv.node.data.storage.mvstore.chunk.DiskFileStore;
import dev.paxoskv.node.data.storage.mvstore.disk.DirectoryDisk;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;
import org.h2.mvstore.MVMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the reads of blocks that pass MVStore's cache. */
class BlockTypeTest {

    private static final int BLOCKS = 300;
    private static final int USUAL_BYTES = 15_000;
    private static final int CACHE_MEGABYTES = 16;

    @TempDir
    Path directory;

    private final AtomicInteger damages = new AtomicInteger();
    private StoreFile file;
    private MVMap<Long, byte[]> map;

    @BeforeEach
    void open() throws IOException {
        file = StoreFile.open(
                new DirectoryDisk(directory), StoreFile.NAME, Disk.Access.CREATE, CACHE_MEGABYTES, DiskFileStore::new);
        map = file.states().versions(1, damages::incrementAndGet);
    }

    @AfterEach
    void close() {
        file.close();
    }

    private static byte[] block(long number, int length) {
        byte[] bytes = new byte[length];
        new Random(number).nextBytes(bytes);
        ByteBuffer block = ByteBuffer.wrap(bytes).putLong(8, number);
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 4, length - 4);
        block.putInt(0, (int) checksum.getValue());
        return bytes;
    }

    private void fill(int length) {
        for (long number = 1; number <= BLOCKS; number++) {
            map.put(number, block(number, length));
        }
    }

    private void save() {
        file.store().commit();
        file.store().setCacheSize(CACHE_MEGABYTES << 10); // empties it
    }

    private void assertAllBlocks(int length) {
        for (long number = 1; number <= BLOCKS; number++) {
            assertThat(BlockType.borrow(map, number)).isEqualTo(ByteBuffer.wrap(block(number, length)));
        }
    }

    /** A page has many small blocks, and a large one does not fit the buffer of the thread. */
    @ParameterizedTest
    @ValueSource(ints = {16, 300, USUAL_BYTES, 100_000})
    void findsUnsavedAndSavedAndCachedBlocks(int length) {
        fill(length);
        assertAllBlocks(length);
        save();
        assertAllBlocks(length);
        for (long number = 1; number <= BLOCKS; number++) {
            assertThat(map.get(number)).isEqualTo(block(number, length));
        }
        assertAllBlocks(length);
        assertThat(BlockType.borrow(map, BLOCKS + 1)).isNull();
        assertThat(damages).hasValue(0);
    }

    @Test
    void aScanNeitherCopiesNorCachesBlocks() {
        fill(USUAL_BYTES);
        save();
        assertAllBlocks(USUAL_BYTES);
        long reads = file.file().getReadCount();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        long bytes = 0;
        for (long number = 1; number <= BLOCKS; number++) {
            bytes += Objects.requireNonNull(BlockType.borrow(map, number)).remaining();
        }

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(bytes / 10);
        assertThat(file.file().getReadCount() - reads).isEqualTo(BLOCKS);
    }

    @Test
    void reportsADamagedBlock() {
        fill(USUAL_BYTES);
        byte[] damaged = block(7, USUAL_BYTES);
        damaged[100] ^= 1;
        map.put(7L, damaged);
        save();

        assertThat(BlockType.borrow(map, 8)).isNotNull();
        assertThat(file.states().areBlocksIntact()).isTrue();
        assertThat(BlockType.borrow(map, 7)).isEqualTo(ByteBuffer.wrap(damaged));
        assertThat(file.states().areBlocksIntact()).isFalse();
        assertThat(damages).hasValue(1);
    }
}
