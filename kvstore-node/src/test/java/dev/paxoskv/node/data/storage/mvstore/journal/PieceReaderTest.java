package dev.paxoskv.node.data.storage.mvstore.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.mvstore.disk.DirectoryDisk;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PieceReaderTest {
    @Test
    void keptBytesOutlastLaterReads(@TempDir Path directory) throws IOException {
        Random random = new Random(1);
        byte[] content = new byte[10_000];
        random.nextBytes(content);
        Files.write(directory.resolve("file"), content);
        try (Disk.File file = new DirectoryDisk(directory).open("file", Disk.Access.READ)) {
            PieceReader reader = new PieceReader(file, content.length, 500);
            ByteBuffer kept = ByteBuffer.allocate(0);
            ByteBuffer expectedKept = kept;
            int offset = 0;
            for (int i = 0; i < 2_000; i++) {
                int length = random.nextInt(random.nextInt(10) == 0 ? 1_500 : 200);
                offset = (offset + random.nextInt(200)) % (content.length - length);
                ByteBuffer read = reader.read(offset, length);

                assertThat(read).isEqualTo(ByteBuffer.wrap(content, offset, length));
                assertThat(kept).isEqualTo(expectedKept);
                if (random.nextInt(5) == 0) {
                    reader.keep();
                    kept = read;
                    expectedKept = ByteBuffer.wrap(content, offset, length);
                }
            }
        }
    }
}
