package dev.paxoskv.node.data.storage.mvstore.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchedFileTest {
    @TempDir
    Path directory;

    private Disk.File create() throws IOException {
        return new DirectoryDisk(directory).open("file", Disk.Access.CREATE).watched();
    }

    @Test
    void zerosAfterASyncDoNotReplaceTheHeader() throws IOException {
        try (Disk.File file = create()) {
            file.write(ByteBuffer.wrap(new byte[] {1}), 0);
            file.force();
            file.write(ByteBuffer.allocate(999), 1);
            assertThat(file.isOverwritten()).isFalse();
            Files.write(directory.resolve("file"), new byte[1000]);
            assertThat(file.isOverwritten()).isTrue();
        }
    }

    @Test
    void returnsNoForeignContentEvenIfTheLastPieceMatches() throws IOException {
        try (Disk.File file = create()) {
            file.write(ByteBuffer.wrap(new byte[] {1}), 0);
            file.write(ByteBuffer.allocate(9), 1);
            Files.write(directory.resolve("file"), new byte[10]);
            assertThatThrownBy(() -> file.read(ByteBuffer.allocate(1), 5)).hasMessageContaining("overwritten");
        }
    }

    @Test
    void aWriteAtTheEndHidesNoTruncation() throws IOException {
        try (Disk.File file = create()) {
            file.write(ByteBuffer.allocate(10), 0);
            file.write(ByteBuffer.allocate(1), 0);
            Files.write(directory.resolve("file"), new byte[5]);
            assertThatThrownBy(() -> file.write(ByteBuffer.allocate(1), 10)).hasMessageContaining("truncated");
        }
    }

    @Test
    void ownWritesAndTruncationsRaiseNoAlarm() throws IOException, InterruptedException {
        try (Disk.File file = create()) {
            AtomicBoolean done = new AtomicBoolean();
            Thread checker = Thread.ofPlatform().start(() -> {
                while (!done.get() && !file.isOverwritten()) {
                    Thread.onSpinWait();
                }
            });
            Random random = new Random(1);
            try {
                for (int i = 0; i < 5000; i++) {
                    byte[] bytes = new byte[random.nextInt(200)];
                    random.nextBytes(bytes);
                    file.write(ByteBuffer.wrap(bytes), random.nextInt(200));
                    file.truncate(1 + random.nextInt(800));
                }
            } finally {
                done.set(true);
                checker.join();
            }
            assertThat(file.isOverwritten()).isFalse();
        }
    }
}
