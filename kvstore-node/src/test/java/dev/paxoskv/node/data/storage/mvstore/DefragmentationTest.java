package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.mvstore.chunk.SafeFileStore;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import dev.paxoskv.node.statemachine.store.Version;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the space of deleted values becomes free without further writes, and that the member then comes to rest. */
class DefragmentationTest {
    private static final int KEYS = 200;
    private static final int VALUE_BYTES = 100_000;

    /** Half of such a chunk is more than a checkpoint usually copies. */
    private static final int KEYS_PER_CHUNK = 12;

    private static final int FAR_TOO_MANY = 200;

    private final SimulatedDisk disk = new SimulatedDisk();
    private long now;
    private long revision;

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 10, KEYS})
    void freesTheSpaceOfDeletedValues(int keepsOneOf) throws IOException {
        IntPredicate kept = key -> key % keepsOneOf == 0;
        try (NodeStorage storage = filled()) {
            delete(storage, kept.negate());

            assertThat(defragment(storage)).isBetween(1, FAR_TOO_MANY - 1);

            long live = storage.state().size() * VALUE_BYTES;
            assertThat(usedBytes(storage)).isBetween(live, live * 5 / 4 + 1_000_000);
            checkpoint(storage);
            assertThat(storage.space().defragment()).isFalse();
        }
        try (NodeStorage reopened = open()) {
            for (int key = 0; key < KEYS; key++) {
                Version found = reopened.state().get(key(key));
                assertThat(Arrays.equals(found == null ? null : found.value(), kept.test(key) ? value(key) : null))
                        .as("key %d", key)
                        .isTrue();
            }
        }
    }

    @Test
    void aFewDeletionsAreWorthCopiesOnlyWithoutSpace() throws IOException {
        try (NodeStorage storage = filled()) {
            delete(storage, key -> key % 6 == 0);
            assertThat(defragment(storage)).isZero();
            long before = usedBytes(storage);

            storage.space().reclaim(true);
            checkpoint(storage);

            assertThat(defragment(storage)).isBetween(1, FAR_TOO_MANY - 1);
            assertThat(usedBytes(storage)).isLessThan(before - 10 * VALUE_BYTES);
        }
    }

    @Test
    void deadSpaceThatCannotBeFreedStartsNoSecondRound() {
        Defragmentation defragmentation = new Defragmentation();
        Defragmentation.Chunks stuck = new Defragmentation.Chunks(1_000, 1_000, 0);
        int steps = 0;
        for (int i = 0; i < FAR_TOO_MANY; i++) {
            boolean step = defragmentation.request();
            assertThat(defragmentation.request())
                    .as("before the step is complete")
                    .isFalse();
            defragmentation.checkpointed(step, false, stuck, 100);
            steps += step ? 1 : 0;
        }
        assertThat(steps).isBetween(1, 10);

        defragmentation.checkpointed(false, false, new Defragmentation.Chunks(500, 1_500, 0), 100);
        assertThat(defragmentation.request()).isTrue();
    }

    private NodeStorage open() {
        StorageOptions options =
                new StorageOptions(StorageOptions.MIN_SEGMENT_BYTES, 1, 1, StorageListener.NONE, () -> now);
        return DataDirectory.open(disk, () -> {}, options, SafeFileStore::new);
    }

    private NodeStorage filled() {
        NodeStorage storage = open();
        storage.form(Workload.GENESIS);
        for (int key = 0; key < KEYS; key++) {
            storage.state().put(key(key), Workload.version(++revision, value(key)));
            if (key % KEYS_PER_CHUNK == KEYS_PER_CHUNK - 1) {
                checkpoint(storage);
            }
        }
        return storage;
    }

    /** The first checkpoint allows the compaction, and the second one writes its result. */
    private void delete(NodeStorage storage, IntPredicate deleted) {
        for (int key = 0; key < KEYS; key++) {
            if (deleted.test(key)) {
                storage.state().put(key(key), Version.tombstone(++revision, 0));
            }
        }
        checkpoint(storage);
        checkpoint(storage);
    }

    /** Returns the number of checkpoints that the storage asked for. */
    private int defragment(NodeStorage storage) {
        int checkpoints = 0;
        while (checkpoints < FAR_TOO_MANY && storage.space().defragment()) {
            checkpoint(storage);
            checkpoints++;
        }
        return checkpoints;
    }

    private void checkpoint(NodeStorage storage) {
        storage.state().publish(revision);
        now += Duration.ofMinutes(1).toNanos(); // all older views expire
        while (storage.state().compact(100)) {
            // the next step frees more
        }
        storage.checkpoint(0).join();
    }

    private long usedBytes(NodeStorage storage) throws IOException {
        try (Disk.File file = disk.open(StoreFile.NAME, Disk.Access.READ)) {
            return file.size() - storage.space().usage().reusable();
        }
    }

    private static byte[] key(int number) {
        return new byte[] {(byte) number};
    }

    private static byte[] value(int key) {
        byte[] value = new byte[VALUE_BYTES];
        Arrays.fill(value, (byte) key);
        return value;
    }
}
