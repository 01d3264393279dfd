package dev.paxoskv.node.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.storage.mvstore.chunk.LeafReader;
import dev.paxoskv.node.storage.mvstore.chunk.SafeFileStore;
import dev.paxoskv.node.storage.mvstore.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.h2.mvstore.MVMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Also shows whether a new version of MVStore has changed the format of its pages. */
class LeafReaderTest {
    private static final int KEYS = 400;

    private final Random random = new Random(1);
    private final SimulatedDisk disk = new SimulatedDisk();
    private StoreFile file;
    private MVMap<Long, byte[]> map;

    @BeforeEach
    void fill() throws IOException {
        disk.open(StoreFile.NEW, Disk.Access.CREATE).close();
        file = StoreFile.open(disk, StoreFile.NEW, Disk.Access.WRITE, 1, SafeFileStore::new);
        map = file.states().sorting(1);
        for (long key = 0; key < KEYS; key++) {
            map.put(key * 1000, bytes(random.nextInt(1 << random.nextInt(17))));
        }
        file.store().commit();
    }

    @AfterEach
    void close() {
        file.close();
    }

    private byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    @Test
    void findsEachSavedValueAndNoOther() {
        for (long key : map.keySet()) {
            assertThat(LeafReader.value(map, key)).isEqualTo(ByteBuffer.wrap(map.get(key)));
            assertThat(LeafReader.value(map, key + 1)).isNull();
        }
    }

    @Test
    void aReplacedValueIsNotReadFromTheFileUntilItIsSaved() {
        byte[] next = bytes(6000);
        map.put(5000L, next);
        assertThat(LeafReader.value(map, 5000)).isNull();
        file.store().commit();
        assertThat(LeafReader.value(map, 5000)).isEqualTo(ByteBuffer.wrap(next));
    }

    @Test
    void aValueIsNotReadFromTheFileWhileItsChunkIsWritten() {
        List<Boolean> found = new ArrayList<>();
        map.put(5000L, bytes(6000));
        disk.setHook((_, _) -> found.add(LeafReader.value(map, 5000) != null));
        file.store().commit();
        assertThat(found).startsWith(false);
    }

    @Test
    void aHugePageIsLeftToTheMap() {
        map.put(5000L, bytes(3 << 20));
        file.store().commit();
        assertThat(LeafReader.value(map, 5000)).isNull();
    }

    @Test
    void aValueCostsOneReadAndIsNotCached() {
        assertThat(LeafReader.value(map, 5000)).isNotNull();
        long reads = file.file().getReadCount();
        assertThat(LeafReader.value(map, 5000)).isNotNull();
        assertThat(file.file().getReadCount()).isEqualTo(reads + 1);
    }
}
