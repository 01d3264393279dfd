package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StateInstall;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.chunk.SafeFileStore;
import dev.paxoskv.node.simulation.Tier;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that nothing is lost if the newest checkpoint is damaged, after any sequence of operations. */
@Tag("ci")
class CheckpointFallbackTest {
    private static final int OPERATIONS = 120;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final Set<Integer> skipped = new HashSet<>();
    private NodeStorage storage = open(disk);
    private int step;
    private long applied;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Tier.size(2, 6));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void thePreviousCheckpointAndTheJournalHaveAllData(long seed) {
        Random random = new Random(seed);
        storage.form(Workload.GENESIS);
        append(1);
        checkpoint();
        checkpoint();
        for (int operation = 1; operation <= OPERATIONS; operation++) {
            switch (random.nextInt(48)) {
                case 0 -> install(1 + random.nextInt(4));
                case 1, 2, 3, 4, 5, 6, 7, 8 -> checkpoint();
                case 9, 10, 11, 12 -> storage.truncate(applied - Math.min(applied, random.nextInt(10)));
                case 13, 14, 15, 16 -> restart();
                case 17, 18, 19, 20, 21, 22, 23, 24 -> repeatVotes(random);
                default -> append(4);
            }
            requireAllDataWithoutNewestCheckpoint("seed " + seed + ", operation " + operation);
        }
        storage.close();
    }

    private void append(int steps) {
        for (int i = 0; i < steps; i++) {
            storage.append(Workload.batch(++step));
        }
    }

    /** Moves entries to later positions of the journal. */
    private void repeatVotes(Random random) {
        for (int i = 0; i < 10; i++) {
            storage.append(Workload.votesAgain(Math.max(1, step - random.nextInt(40))));
        }
    }

    private void checkpoint() {
        Workload.applyAll(storage);
        applied = storage.log().lastSlot();
        storage.checkpoint(applied).join();
    }

    private void restart() {
        storage.close();
        storage = open(disk);
    }

    private void install(int stepsAhead) {
        checkpoint();
        applied = Workload.firstSlot(step + stepsAhead + 1) - 1;
        try (StateInstall install = storage.install()) {
            Workload.install(applied, install);
        }
        for (int i = 0; i < stepsAhead; i++) {
            skipped.add(++step);
        }
    }

    private void requireAllDataWithoutNewestCheckpoint(String where) {
        SimulatedDisk damaged = disk.copy();
        damaged.damage(StoreFile.NAME, DamageTest.offsetOfNewestChunk(damaged) + 700);
        try (NodeStorage opened = open(damaged)) {
            assertThat(Oracle.violations(opened, new Oracle.Acknowledged(step, 0, 0, skipped)))
                    .as(where)
                    .isEmpty();
        }
    }

    private static NodeStorage open(SimulatedDisk on) {
        StorageOptions options = new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, StorageListener.NONE);
        return DataDirectory.open(on, () -> {}, options, SafeFileStore::new);
    }
}
