package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.chunk.DiskFileStore;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import org.h2.mvstore.SFChunk;
import org.h2.mvstore.WriteBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Counts the buffers that checkpoints allocate. */
class CheckpointBufferTest {
    private final Set<ByteBuffer> buffers = Collections.newSetFromMap(new IdentityHashMap<>());
    private String written = "";
    private NodeStorage storage;
    private int revision;

    private final class Observed extends DiskFileStore {
        Observed(Disk disk, String name, Disk.Access access, Map<String, Object> config) throws IOException {
            super(disk, name, access, config);
        }

        @Override
        public WriteBuffer getWriteBuffer() {
            WriteBuffer buffer = super.getWriteBuffer();
            buffers.add(buffer.getBuffer());
            return buffer;
        }

        @Override
        protected void writeFully(@Nullable SFChunk chunk, long position, ByteBuffer from) {
            if (chunk != null) {
                written = StandardCharsets.ISO_8859_1.decode(from.duplicate()).toString();
            }
            super.writeFully(chunk, position, from);
        }
    }

    @BeforeEach
    void open() {
        StorageOptions options = new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, 4, StorageListener.NONE);
        storage = DataDirectory.open(new SimulatedDisk(), () -> {}, options, Observed::new);
        buffers.clear();
    }

    @AfterEach
    void close() {
        storage.close();
    }

    @Test
    void checkpointsOfSimilarSizesShareABuffer() {
        for (int values : new int[] {100, 102, 98, 50, 100}) {
            checkpointAfter(values, 'a');
        }
        assertThat(buffers).hasSize(1);
    }

    @Test
    void aMuchLargerOrSmallerCheckpointGetsItsOwn() {
        for (int values : new int[] {50, 100, 2}) {
            checkpointAfter(values, 'a');
        }
        assertThat(buffers).hasSize(3);
    }

    @Test
    void aReleasedBufferIsGone() {
        checkpointAfter(100, 'a');
        storage.releaseBuffers();
        checkpointAfter(100, 'a');
        assertThat(buffers).hasSize(2);
    }

    @Test
    void aChunkHasNothingOfEarlierOnes() {
        checkpointAfter(100, 'x');
        checkpointAfter(40, 'a'); // may write the last page of the first one again
        checkpointAfter(60, 'a');
        assertThat(buffers).hasSize(1);
        assertThat(written.indexOf("aaaaaaaa")).isPositive();
        assertThat(written.indexOf("xxxxxxxx")).isNegative();
    }

    private void checkpointAfter(int values, char content) {
        byte[] value = new byte[6000];
        Arrays.fill(value, (byte) content);
        for (int key = 0; key < values; key++) {
            storage.state().put(new byte[] {(byte) key}, Workload.version(++revision, value));
        }
        storage.checkpoint(0).join();
    }
}
