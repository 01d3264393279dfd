package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.chunk.SafeFileStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a restart after a node stopped between a write and its sync, or because the sync failed. The next start reads the
 * write from the page cache and acts on it, so a later power loss must not undo it.
 */
class UnsyncedRestartTest {
    private static final int STEPS = 10;
    private static final int POWER_LOSSES = 20;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final List<SimulatedDisk> killed = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsTheBatchThatTheRestartFound(boolean syncFailed) {
        try (NodeStorage storage = written()) {
            killBeforeForceOf("journal-", syncFailed);
            storage.append(Workload.batch(STEPS + 1));
        }

        SimulatedDisk restarted = killed.getFirst();
        try (NodeStorage storage = open(restarted)) {
            assertThat(Oracle.stepsIn(storage)).isEqualTo(STEPS + 1);
            assertSurvivesPowerLoss(restarted, STEPS + 1, 0);
            storage.append(Workload.batch(STEPS + 2));
            assertSurvivesPowerLoss(restarted, STEPS + 2, 0);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsTheCheckpointThatTheRestartFound(boolean syncFailed) {
        try (NodeStorage storage = written()) {
            killBeforeForceOf(StoreFile.NAME, syncFailed);
            Workload.applyAll(storage);
            storage.checkpoint(storage.log().lastSlot()).join();
        }

        SimulatedDisk restarted = killed.getFirst();
        try (NodeStorage storage = open(restarted)) {
            long applied = Workload.applied(storage.state());
            assertThat(applied).isEqualTo(storage.log().lastSlot());
            assertSurvivesPowerLoss(restarted, STEPS, applied);
            storage.checkpoint(applied).join();
            storage.checkpoint(applied).join();
            assertSurvivesPowerLoss(restarted, STEPS, applied);
        }
    }

    private static void assertSurvivesPowerLoss(SimulatedDisk disk, int steps, long applied) {
        Random random = new Random(steps);
        for (int i = 0; i < POWER_LOSSES; i++) {
            try (NodeStorage storage = open(disk.afterPowerLoss(random))) {
                assertThat(Oracle.violations(storage, steps, applied)).isEmpty();
            }
        }
    }

    private void killBeforeForceOf(String filePrefix, boolean syncFailed) {
        disk.setHook((operation, file) -> {
            if (operation == SimulatedDisk.Operation.FORCE && file.startsWith(filePrefix)) {
                SimulatedDisk left = disk.afterKill();
                if (syncFailed) {
                    left.failForceOf(file);
                }
                killed.add(left);
            }
        });
    }

    private NodeStorage written() {
        NodeStorage storage = open(disk);
        storage.form(Workload.GENESIS);
        for (int step = 1; step <= STEPS; step++) {
            storage.append(Workload.batch(step));
        }
        return storage;
    }

    private static NodeStorage open(SimulatedDisk on) {
        AutoCloseable noLock = () -> {};
        StorageOptions options = new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, StorageListener.NONE);
        return DataDirectory.open(on, noLock, options, SafeFileStore::new);
    }
}
