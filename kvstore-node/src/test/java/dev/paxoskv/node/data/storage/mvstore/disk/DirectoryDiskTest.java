package dev.paxoskv.node.data.storage.mvstore.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.MvStoreEngine;
import dev.paxoskv.node.data.storage.mvstore.StoreFile;
import dev.paxoskv.node.data.storage.mvstore.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The other tests of durability use a simulated disk. */
class DirectoryDiskTest {
    private static final String SYNC = "jdk.FileForce";

    @TempDir
    Path directory;

    @Test
    void appendsAndCheckpointsSyncTheirFiles() throws IOException {
        StorageOptions options = new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, StorageListener.NONE);
        try (NodeStorage storage = new MvStoreEngine().open(directory.resolve("data"), options)) {
            storage.form(Workload.GENESIS);

            // a new segment was a spare file, and its channel keeps that name
            assertThat(syncedDuring(() -> storage.append(Workload.batch(1))))
                    .anyMatch(file -> file.startsWith("journal"));

            Workload.applyAll(storage);
            assertThat(syncedDuring(
                            () -> storage.checkpoint(storage.log().lastSlot()).join()))
                    .contains(StoreFile.NAME);
        }
    }

    @Test
    void measuresTheFreeSpaceEachTime() throws IOException {
        Path volume = Files.createDirectory(directory.resolve("volume"));
        DirectoryDisk disk = new DirectoryDisk(volume);
        assertThat(disk.freeBytes()).isPositive();
        assertThat(disk.freeBytes()).isPositive();

        Files.delete(volume);
        assertThatIOException().isThrownBy(disk::freeBytes);
    }

    /** The names of the files that the JVM syncs meanwhile. */
    private Set<String> syncedDuring(Runnable action) throws IOException {
        Path events = directory.resolve("events.jfr");
        try (Recording recording = new Recording()) {
            recording.enable(SYNC).withoutThreshold();
            recording.start();
            action.run();
            recording.stop();
            recording.dump(events);
        }
        return RecordingFile.readAllEvents(events).stream()
                .filter(event -> event.getEventType().getName().equals(SYNC))
                .map(event -> Path.of(event.getString("path")).getFileName().toString())
                .collect(Collectors.toSet());
    }
}
