package dev.paxoskv.node.data.storage.mvstore;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.mvstore.chunk.SafeFileStore;
import dev.paxoskv.node.data.storage.mvstore.disk.DirectoryDisk;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32C;
import org.h2.mvstore.MVMap;

/** Changes stored values as faulty memory does: before their checksum is computed, so that only a comparison finds it. */
public final class ChangedValues {
    private ChangedValues() {}

    /** Replaces a text in the data directory of a stopped node by another one of the same length. */
    public static void replace(Path directory, String right, String wrong) throws IOException {
        try (StoreFile file = StoreFile.open(
                new DirectoryDisk(directory), StoreFile.NAME, Disk.Access.WRITE, 1, SafeFileStore::new)) {
            MVMap<Long, byte[]> blocks =
                    file.states().versions(file.states().generations().getLast(), () -> {});
            List<Long> holders = blocks.keyList().stream()
                    .filter(number -> new String(blocks.get(number), ISO_8859_1).contains(right))
                    .toList();
            assertThat(holders).as("the blocks with %s", right).isNotEmpty();
            for (long number : holders) {
                byte[] block = new String(blocks.get(number), ISO_8859_1)
                        .replace(right, wrong)
                        .getBytes(ISO_8859_1);
                CRC32C checksum = new CRC32C();
                checksum.update(block, Integer.BYTES, block.length - Integer.BYTES);
                ByteBuffer.wrap(block).putInt(0, (int) checksum.getValue());
                blocks.put(number, block);
            }
            file.store().commit();
            file.store().sync();
        }
    }
}
