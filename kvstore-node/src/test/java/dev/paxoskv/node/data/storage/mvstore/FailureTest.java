package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StateInstall;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.chunk.SafeFileStore;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests disk errors. The storage reports them, rejects later writes, and keeps acknowledged data. */
class FailureTest {
    private static final int STEPS = 10;

    private final SimulatedDisk disk = new SimulatedDisk();

    private static NodeStorage open(SimulatedDisk on) {
        AutoCloseable noLock = () -> {};
        return DataDirectory.open(on, noLock, options(), SafeFileStore::new);
    }

    private static StorageOptions options() {
        return new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, StorageListener.NONE);
    }

    @ParameterizedTest
    @CsvSource({"WRITE, Input/output error", "FORCE, Input/output error"})
    void rejectsWritesAfterFailedAppend(SimulatedDisk.Operation failing, String error) {
        NodeStorage storage = opened();
        failOnce(failing, "journal", error);

        assertThatThrownBy(() -> storage.append(Workload.batch(STEPS + 1)))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("/simulated/journal-")
                .hasMessageContaining(error);
        assertRejectsWrites(storage, error);
        assertKeepsAcknowledgedData(storage);
    }

    @ParameterizedTest
    @CsvSource({"WRITE, Input/output error", "FORCE, Input/output error"})
    void rejectsWritesAfterFailedCheckpoint(SimulatedDisk.Operation failing, String error) {
        NodeStorage storage = opened();
        failOnce(failing, StoreFile.NAME, error);
        CompletableFuture<Void> checkpoint = storage.checkpoint(0);

        assertThatThrownBy(checkpoint::join)
                .isInstanceOf(CompletionException.class)
                .cause()
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("/simulated/" + StoreFile.NAME)
                .hasMessageContaining(error);
        assertRejectsWrites(storage, error);
        assertKeepsAcknowledgedData(storage);
    }

    /** MVStore closes its file when a write fails. The applier can notice that before it learns the cause. */
    @Test
    void changeOfTheStateReportsFailedCheckpoint() {
        NodeStorage storage = opened();
        Workload.applyAll(storage);
        failCheckpoint(storage, () -> {});

        assertReportsCheckpoint(() -> Workload.apply(storage.log().lastSlot() + 1, storage.state()));
        assertKeepsAcknowledgedData(storage);
    }

    @Test
    void installationReportsFailedCheckpoint() {
        NodeStorage storage = opened();
        AtomicReference<StateInstall> begun = new AtomicReference<>();
        failCheckpoint(storage, () -> begun.set(storage.install()));

        try (StateInstall install = begun.get()) {
            assertReportsCheckpoint(() -> install.state().putMeta("name", new byte[1]));
            assertReportsCheckpoint(() -> {
                for (int revision = 1; revision <= 100; revision++) { // more than the sorter keeps in memory
                    install.state().add(new byte[] {1}, Workload.version(revision, new byte[1 << 20]));
                }
            });
        }
        assertKeepsAcknowledgedData(storage);
    }

    @Test
    void readReportsFailedCheckpointAndNoDamage() {
        try (NodeStorage written = opened()) {
            for (int revision = 1; revision <= 100; revision++) { // more than the cache holds
                written.state().put(new byte[] {(byte) revision}, Workload.version(revision, new byte[1 << 16]));
            }
            written.checkpoint(0).join();
        }
        try (NodeStorage storage = open(disk)) {
            failCheckpoint(storage, () -> {});

            assertReportsCheckpoint(() -> States.differences(storage.state(), storage.state()));
            assertThat(storage.stateDamage()).isEmpty();
        }
    }

    /** Starts a checkpoint, runs an action, and then lets the first write of the checkpoint fail. */
    private void failCheckpoint(NodeStorage storage, Runnable meanwhile) {
        CompletableFuture<Void> released = new CompletableFuture<>();
        disk.setHook((operation, file) -> {
            if (operation == SimulatedDisk.Operation.WRITE && file.equals(StoreFile.NAME)) {
                released.join();
                throw new IOException("Input/output error");
            }
        });
        CompletableFuture<Void> checkpoint = storage.checkpoint(0);
        try {
            meanwhile.run();
        } finally {
            released.complete(null);
        }
        assertThatThrownBy(checkpoint::join).hasCauseInstanceOf(StorageException.class);
        disk.setHook((operation, file) -> {});
    }

    private static void assertReportsCheckpoint(ThrowingCallable action) {
        assertThatThrownBy(action)
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("Writing a checkpoint to /simulated/" + StoreFile.NAME)
                .hasMessageContaining("Input/output error");
    }

    @ParameterizedTest
    @CsvSource({"CREATE", "WRITE", "FORCE", "RENAME", "SYNC_DIRECTORY"})
    void reportsFailedFormattingAndFormatsLater(SimulatedDisk.Operation failing) {
        failOnce(failing, "", "Permission denied");

        assertThatThrownBy(() -> open(disk))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("/simulated/")
                .hasMessageContaining("Permission denied");
        open(disk).close();
    }

    private NodeStorage opened() {
        NodeStorage storage = open(disk);
        storage.form(Workload.GENESIS);
        for (int step = 1; step <= STEPS; step++) {
            storage.append(Workload.batch(step));
        }
        return storage;
    }

    private void failOnce(SimulatedDisk.Operation failing, String filePrefix, String error) {
        boolean[] failed = {false};
        disk.setHook((operation, file) -> {
            if (!failed[0] && operation == failing && file.startsWith(filePrefix)) {
                failed[0] = true;
                throw new IOException(error);
            }
        });
    }

    private static void assertRejectsWrites(NodeStorage storage, String error) {
        assertThatThrownBy(() -> storage.append(Workload.batch(STEPS + 2)))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("earlier failure")
                .hasMessageContaining(error);
        assertThatThrownBy(() -> storage.checkpoint(0))
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("earlier failure");
    }

    private void assertKeepsAcknowledgedData(NodeStorage storage) {
        storage.close();
        try (NodeStorage again = open(disk)) {
            assertThat(Oracle.violations(again, STEPS, 0)).isEmpty();
        }
    }
}
