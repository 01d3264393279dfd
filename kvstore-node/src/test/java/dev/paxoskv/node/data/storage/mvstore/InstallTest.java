package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StateInstall;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.chunk.SafeFileStore;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import dev.paxoskv.node.paxos.Recovered;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a crash during a state installation leaves the old state or the new state, each with its own log. */
@Tag("ci")
class InstallTest {
    private static final int STEPS = 30;
    private static final int APPLIED_STEPS = 20;

    /** The number of simulated power losses at each write, in addition to a crash that loses no writes. */
    private static final int POWER_LOSSES = 3;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final List<SimulatedDisk> images = new ArrayList<>();

    /** Installs a state before the end of the log (the rest of the log stays), at its end, and far beyond it. */
    @ParameterizedTest
    @CsvSource({"25, true", "25, false", "30, true", "45, false"})
    void crashAtAnyWriteLeavesOldOrNewState(int installedStep, boolean appendMeanwhile) {
        long oldSlot = Workload.firstSlot(APPLIED_STEPS + 1) - 1;
        long newSlot = Workload.firstSlot(installedStep + 1) - 1;
        try (NodeStorage storage = written(disk)) {
            Random random = new Random(installedStep);
            boolean[] appended = {!appendMeanwhile};
            disk.setHook((operation, file) -> {
                images.add(disk.copy());
                for (int i = 0; i < POWER_LOSSES; i++) {
                    images.add(disk.afterPowerLoss(random));
                }
                if (!appended[0] && operation == SimulatedDisk.Operation.FORCE) {
                    appended[0] = true;
                    storage.append(Workload.batch(STEPS + 1));
                }
            });
            try (StateInstall install = storage.install()) {
                Workload.install(newSlot, install);
            }
            disk.setHook((operation, file) -> {});
            images.add(disk.copy());
            assertThat(violationsIn(storage, installedStep, newSlot)).isEmpty();
        }
        int held = 0;
        for (SimulatedDisk image : images) {
            held += examine(image, oldSlot, newSlot, installedStep) ? 1 : 0;
        }
        assertThat(held).as("images with the new state, of %d", images.size()).isBetween(3, images.size() - 3);
        assertThat(examine(images.getLast(), oldSlot, newSlot, installedStep)).isTrue();
    }

    /** Returns whether the image holds the new state. It must hold the complete old state or the complete new state. */
    private static boolean examine(SimulatedDisk image, long oldSlot, long newSlot, int installedStep) {
        try (NodeStorage storage = open(image)) {
            long applied = Workload.applied(storage.state());
            boolean isNew = applied == newSlot;
            assertThat(applied).isIn(oldSlot, newSlot);
            assertThat(storage.log().firstSlot()).isEqualTo(isNew ? newSlot + 1 : 1);
            assertThat(violationsIn(storage, isNew ? installedStep : 0, applied))
                    .isEmpty();
            Recovered recovered = storage.recovered();
            assertThat(recovered.chosenUpTo()).isGreaterThanOrEqualTo(isNew ? newSlot : 0);
            storage.checkpoint(applied).join();
            assertThat(storage.log().lastSlot()).isGreaterThanOrEqualTo(Workload.firstSlot(STEPS + 1) - 1);
            return isNew;
        } finally {
            assertThat(generationsIn(image)).hasSize(1);
        }
    }

    private static List<String> violationsIn(NodeStorage storage, int installedStep, long applied) {
        Set<Integer> skipped = new HashSet<>();
        for (int step = STEPS + 1; step <= installedStep; step++) {
            skipped.add(step);
        }
        return Oracle.violations(storage, new Oracle.Acknowledged(STEPS, applied, 0, skipped));
    }

    /** These checkpoints also contain a part of the new state. */
    @Test
    void crashDuringAnInstallationLeavesACheckpointOfTheChangingState() {
        long oldSlot = Workload.firstSlot(APPLIED_STEPS + 1) - 1;
        long lastSlot = Workload.firstSlot(STEPS + 1) - 1;
        try (NodeStorage storage = written(disk);
                StateInstall install = storage.install()) {
            Random random = new Random(1);
            disk.setHook((_, _) -> images.addAll(List.of(disk.copy(), disk.afterPowerLoss(random))));
            install.state().expectRevisionOrder(0);
            for (long slot = oldSlot + 1; slot <= lastSlot; slot++) {
                install.state().add(new byte[] {(byte) slot}, Workload.version(slot, new byte[10_000]));
                Workload.apply(slot, storage.state());
                if (slot % 4 == 0) {
                    storage.checkpoint(slot).join();
                }
            }
            disk.setHook((_, _) -> {});
            assertThat(generationsIn(disk)).containsExactly(0L, 1L);
        }
        Set<Long> found = new HashSet<>();
        for (SimulatedDisk image : images) {
            try (NodeStorage storage = open(image)) {
                long applied = Workload.applied(storage.state());
                found.add(applied);
                assertThat(violationsIn(storage, 0, applied)).isEmpty();
                storage.checkpoint(applied).join();
            }
            assertThat(generationsIn(image)).containsExactly(0L);
        }
        assertThat(found).contains(oldSlot).hasSizeGreaterThan(3);
    }

    /** A chunk of the current state at the end of the file keeps it from shrinking. */
    @Test
    void theNextInstallationFitsIntoTheGapOfAnAbandonedOne() {
        written(disk).close();
        StorageOptions options = new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, 1, StorageListener.NONE);
        try (NodeStorage storage = DataDirectory.open(disk, () -> {}, options, SafeFileStore::new)) {
            long slot = storage.log().lastSlot();
            try (StateInstall install = storage.install()) {
                install.state().expectRevisionOrder(0);
                for (int revision = 1; revision <= 100; revision++) {
                    install.state().add(new byte[1], Workload.version(revision, new byte[100_000]));
                }
            }
            Workload.applyAll(storage);
            storage.checkpoint(slot).join();
            assertThat(storage.space().hasRoomInsideFiles()).isFalse();
            for (int i = 0; i < 3 * StoreFile.VERSIONS_TO_KEEP; i++) {
                storage.checkpoint(slot).join();
            }

            int size = disk.content(StoreFile.NAME).length;
            int revision = 0;
            try (StateInstall install = storage.install()) {
                install.state().expectRevisionOrder(0);
                while (storage.space().hasRoomInsideFiles()) {
                    install.state().add(new byte[1], Workload.version(++revision, new byte[100_000]));
                }
                storage.checkpoint(slot).join();
            }
            assertThat(revision).isGreaterThan(30);
            assertThat(disk.content(StoreFile.NAME).length).isLessThanOrEqualTo(size);
        }
    }

    @Test
    void aStartDeletesTheSnapshotThatAnOlderReleaseWasReceiving() throws IOException {
        written(disk).close();
        disk.open("incoming.snapshot", Disk.Access.CREATE).close();
        open(disk).close();

        assertThat(disk.list()).doesNotContain("incoming.snapshot");
    }

    /** The caller stops an installation whose last step would fill the volume. */
    @Test
    void anInstallationThatIsStoppedInItsLastStepLeavesTheOldState() {
        long oldSlot = Workload.firstSlot(APPLIED_STEPS + 1) - 1;
        RuntimeException full = new IllegalStateException("no space");
        try (NodeStorage storage = written(disk)) {
            try (StateInstall install = storage.install()) {
                for (int key = 1; key <= 100; key++) {
                    install.state().add(new byte[] {(byte) key}, Workload.version(key, new byte[999]));
                }
                long[] written = {0};
                IntConsumer halfFits = bytes -> {
                    written[0] += bytes;
                    if (written[0] > 50_000) {
                        throw full;
                    }
                };
                assertThatThrownBy(() -> install.complete(1_000, new TreeMap<>(), halfFits))
                        .isSameAs(full);
            }
            storage.scrub(_ -> {});
            assertThat(storage.stateDamage()).isEmpty();
            assertThat(violationsIn(storage, 0, oldSlot)).isEmpty();
            storage.checkpoint(oldSlot).join();
            assertThat(generationsIn(disk)).containsExactly(0L);
        }
        assertThat(examine(disk.copy(), oldSlot, 1_000, 0)).isFalse();
    }

    @Test
    void repeatedInstallationsLeaveOneState() {
        try (NodeStorage storage = written(disk)) {
            for (int step = STEPS; step < STEPS + 5; step++) {
                try (StateInstall install = storage.install()) {
                    Workload.install(Workload.firstSlot(step + 1) - 1, install);
                }
            }
        }
        try (NodeStorage reopened = open(disk)) {
            reopened.checkpoint(Workload.applied(reopened.state())).join(); // removes the replaced states
        }
        assertThat(generationsIn(disk)).containsExactly(5L);
    }

    private static List<Long> generationsIn(SimulatedDisk image) {
        try (StoreFile maps = StoreFile.open(image.copy(), StoreFile.NAME, Disk.Access.WRITE, 1, SafeFileStore::new)) {
            return maps.states().generations();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns a storage with all steps in the log, some of them applied. */
    private static NodeStorage written(SimulatedDisk on) {
        NodeStorage storage = open(on);
        storage.form(Workload.GENESIS);
        for (int step = 1; step <= STEPS; step++) {
            storage.append(Workload.batch(step));
            if (step == APPLIED_STEPS) {
                Workload.applyAll(storage);
                storage.checkpoint(storage.log().lastSlot()).join();
            }
        }
        return storage;
    }

    private static NodeStorage open(SimulatedDisk on) {
        AutoCloseable noLock = () -> {};
        StorageOptions options = new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, StorageListener.NONE);
        return DataDirectory.open(on, noLock, options, SafeFileStore::new);
    }
}
