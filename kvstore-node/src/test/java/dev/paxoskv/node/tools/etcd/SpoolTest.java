package dev.paxoskv.node.tools.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpoolTest {
    @TempDir
    private Path directory;

    private static void take(Spool spool, ByteBuffer into) throws Exception {
        into.put(Objects.requireNonNull(spool.take(0)).bytes());
    }

    @Test
    void keepsTheOrderAcrossMemoryAndFile() throws Exception {
        Random random = new Random(1);
        ByteBuffer sent = ByteBuffer.allocate(1 << 20);
        ByteBuffer received = ByteBuffer.allocate(1 << 20);
        int inFile = 0;
        try (Spool spool = new Spool(directory, 50, 301)) {
            for (int step = 0; step < 10_000; step++) {
                if (spool.isReady() && random.nextBoolean()) {
                    take(spool, received);
                } else {
                    byte[] bytes = new byte[1 + random.nextInt(60)];
                    random.nextBytes(bytes);
                    sent.put(bytes);
                    inFile += spool.add(bytes) ? 1 : 0;
                }
            }
            while (spool.isReady()) {
                take(spool, received);
            }
        }
        assertThat(received.flip()).isEqualTo(sent.flip());
        assertThat(inFile).isGreaterThan(1000);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void fileTakesExactlyItsLimitAndAllIsReadBeforeTheEnd() throws Exception {
        try (Spool spool = new Spool(directory, 1, 10)) {
            assertThat(spool.add(new byte[1])).isFalse();
            assertThat(spool.add(new byte[10])).isTrue();
            assertThat(spool.hasOverflowed()).isFalse();
            assertThat(spool.add(new byte[1])).isFalse();
            assertThat(spool.hasOverflowed()).isTrue();
            spool.finish();

            ByteBuffer all = ByteBuffer.allocate(12);
            while (all.hasRemaining()) {
                take(spool, all);
            }
            assertThat(spool.isReady()).isTrue();
            assertThat(spool.take(0)).isNull();
        }
    }

    @Test
    void usesMemoryWithoutADirectoryOrWithoutSpace() throws Exception {
        try (Spool unwritable = new Spool(Files.createFile(directory.resolve("file")), 0, 10);
                Spool tooLarge = new Spool(directory, 0, Long.MAX_VALUE)) {
            for (Spool spool : List.of(unwritable, tooLarge)) {
                assertThat(spool.add(new byte[] {7})).isFalse();
                assertThat(spool.hasOverflowed()).isFalse();
                assertThat(spool.take(0)).extracting(Spool.Chunk::bytes).isEqualTo(new byte[] {7});
            }
        }
    }
}
