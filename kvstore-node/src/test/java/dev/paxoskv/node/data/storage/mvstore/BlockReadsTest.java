package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.paxoskv.node.data.storage.mvstore.chunk.DiskFileStore;
import dev.paxoskv.node.data.storage.mvstore.disk.DirectoryDisk;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Random;
import org.h2.mvstore.MVMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a read of a block costs if the blocks are much larger than the cache of MVStore. */
class BlockReadsTest {
    private static final int BLOCKS = 2_000;
    private static final int BLOCK_BYTES = 9_000;
    private static final int CACHE_MEGABYTES = 2;

    @TempDir
    Path directory;

    private StoreFile file;
    private MVMap<Long, byte[]> map;

    @BeforeEach
    void fill() throws IOException {
        file = StoreFile.open(
                new DirectoryDisk(directory), StoreFile.NAME, Disk.Access.CREATE, CACHE_MEGABYTES, DiskFileStore::new);
        map = file.states().sorting(1);
        for (long key = 0; key < BLOCKS; key++) {
            map.put(key, content(key, BLOCK_BYTES));
        }
        save();
    }

    private void save() {
        file.store().commit();
        file.store().setCacheSize(CACHE_MEGABYTES << 10); // empties it
    }

    @AfterEach
    void close() {
        file.close();
    }

    private static byte[] content(long key, int length) {
        byte[] bytes = new byte[length];
        new Random(key).nextBytes(bytes);
        return bytes;
    }

    /** Reads each block once, with large gaps, as a list of keys that were written at different times. */
    private long scan() {
        long bytes = 0;
        for (long i = 0; i < BLOCKS; i++) {
            bytes += Objects.requireNonNull(map.get(i * 611 % BLOCKS)).length;
        }
        return bytes;
    }

    @Test
    void aScanKeepsTheInnerPagesInTheCache() {
        long before = file.file().getReadCount();
        assertThat(scan()).isEqualTo((long) BLOCKS * BLOCK_BYTES);
        assertThat(file.file().getReadCount() - before).isBetween((long) BLOCKS, BLOCKS * 11L / 10);
    }

    @Test
    void aScanAllocatesEachBlockOnlyOnce() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        long bytes = scan();
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        assertThat(allocated).isBetween(bytes, bytes * 3 / 2);
    }

    @Test
    void blocksOfAnySizeSurviveTheNextReads() {
        for (int key = 0; key < 22; key++) {
            map.put((long) key, content(key, 1 << key));
        }
        save();
        byte[][] read = new byte[22][];
        for (int key = 0; key < read.length; key++) {
            read[key] = Objects.requireNonNull(map.get((long) key));
        }
        for (int key = 0; key < read.length; key++) {
            assertThat(read[key]).isEqualTo(content(key, 1 << key));
        }
    }
}
