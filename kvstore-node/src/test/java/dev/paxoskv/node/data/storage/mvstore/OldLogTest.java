package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.chunk.SafeFileStore;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import dev.paxoskv.node.paxos.model.AcceptedEntry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the log of an older version of PaxosKV, whose entries stay in a map until they are truncated or replaced. */
class OldLogTest {
    private static final int STEPS = 60;
    private static final int APPLIED_STEPS = 40;

    private final SimulatedDisk disk = new SimulatedDisk();
    private long applied;

    @BeforeEach
    void write() throws IOException {
        try (NodeStorage storage = open(disk)) {
            storage.form(Workload.GENESIS);
            for (int step = 1; step <= STEPS; step++) {
                storage.append(Workload.batch(step));
                if (step == APPLIED_STEPS) {
                    Workload.applyAll(storage);
                    applied = storage.log().lastSlot();
                    storage.checkpoint(applied).join();
                }
            }
        }
        LogInMap.restore(disk, Set.of());
    }

    @Test
    void entriesStayReadableUntilTheyAreTruncated() throws IOException {
        try (NodeStorage storage = open(disk)) {
            assertThat(Oracle.violations(storage, STEPS, applied)).isEmpty();
            storage.append(Workload.batch(STEPS + 1));
        }
        assertThat(entriesInMap()).isPositive();
        try (NodeStorage storage = open(disk)) {
            assertThat(Oracle.violations(storage, STEPS + 1, applied)).isEmpty();
            storage.truncate(applied);
            for (int checkpoint = 0; checkpoint < 3; checkpoint++) {
                storage.checkpoint(applied).join();
            }
        }
        assertThat(entriesInMap()).isZero();
        try (NodeStorage storage = open(disk)) {
            assertThat(storage.log().firstSlot()).isEqualTo(applied + 1);
            assertThat(Oracle.violations(storage, STEPS + 1, applied)).isEmpty();
        }
    }

    private long entriesInMap() throws IOException {
        try (StoreFile maps = StoreFile.open(disk.copy(), StoreFile.NAME, Disk.Access.WRITE, 1, SafeFileStore::new)) {
            return maps.log().sizeAsLong();
        }
    }

    /** The journal has the only copy of a replaced entry. */
    @Test
    void aReplacedEntryIsRemovedFromTheMap() throws IOException {
        try (NodeStorage storage = open(disk)) {
            storage.checkpoint(applied).join(); // removes those that the journal has too
        }
        long before = entriesInMap();
        try (NodeStorage storage = open(disk)) {
            storage.append(Workload.batch(2));
            storage.checkpoint(applied).join();
        }
        long replaced = Workload.firstSlot(3) - Workload.firstSlot(2);
        assertThat(entriesInMap()).isEqualTo(before - replaced);
        try (NodeStorage storage = open(disk)) {
            assertThat(storage.log().read(1, 10 << 20, applied)).hasSize((int) applied);
        }
    }

    @Test
    void anInterruptionOfTheFirstStartLosesNothing() {
        Random random = new Random(4);
        List<SimulatedDisk> images = new ArrayList<>();
        disk.setHook((operation, file) -> {
            images.add(disk.afterKill());
            images.add(disk.afterPowerLoss(random));
        });
        open(disk).close();
        disk.setHook((operation, file) -> {});

        assertThat(images).hasSizeGreaterThan(10);
        for (SimulatedDisk image : images) {
            try (NodeStorage storage = open(image)) {
                assertThat(Oracle.violations(storage, STEPS, applied)).isEmpty();
            }
        }
    }

    @Test
    void offlineToolsReadItUnchanged() {
        List<AcceptedEntry> entries = new ArrayList<>();
        List<String> writes = new ArrayList<>();
        disk.setHook((operation, file) -> writes.add(operation + " " + file));
        try (MvOfflineLog log = DataDirectory.openOffline(disk, () -> {})) {
            assertThat(log.forEachUpToGap(entries::add)).isZero();
            assertThat(log.recovered().chosenUpTo()).isEqualTo(log.chosenUpTo());
            assertThat(log.stateDamage()).isEmpty();
        }
        assertThat(writes).isEmpty();
        assertThat(entries).hasSize((int) Workload.firstSlot(STEPS + 1) - 1);
    }

    private static NodeStorage open(SimulatedDisk on) {
        StorageOptions options = new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, StorageListener.NONE);
        return DataDirectory.open(on, () -> {}, options, SafeFileStore::new);
    }
}
