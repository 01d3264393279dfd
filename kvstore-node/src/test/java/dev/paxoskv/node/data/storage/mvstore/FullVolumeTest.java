package dev.paxoskv.node.data.storage.mvstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.data.storage.StorageException;
import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.StorageOptions;
import dev.paxoskv.node.data.storage.StorageSpace.Usage;
import dev.paxoskv.node.data.storage.mvstore.chunk.SafeFileStore;
import dev.paxoskv.node.data.storage.mvstore.disk.SpaceReserve;
import dev.paxoskv.node.statemachine.store.StateStore;
import dev.paxoskv.node.statemachine.store.Version;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a full volume. Writes wait instead of failing, acknowledged data is kept, and the directory can be reopened. */
@Timeout(300)
@Tag("ci")
class FullVolumeTest {
    private static final int SEGMENT_BYTES = StorageOptions.MIN_SEGMENT_BYTES;
    private static final int MANY_STEPS = 2_000;

    private final SimulatedDisk disk = new SimulatedDisk();
    private final AtomicInteger acknowledged = new AtomicInteger();
    private long now;

    private NodeStorage open(SimulatedDisk on) {
        StorageOptions options = new StorageOptions(SEGMENT_BYTES, 1, 8, StorageListener.NONE, () -> now);
        return DataDirectory.open(on, () -> {}, options, SafeFileStore::new);
    }

    private NodeStorage formed(SimulatedDisk on) {
        NodeStorage storage = open(on);
        storage.form(Workload.GENESIS);
        return storage;
    }

    /** Appends in the background until this many steps are durable. */
    private CompletableFuture<Void> append(NodeStorage storage, int steps) {
        return CompletableFuture.runAsync(() -> {
            while (acknowledged.get() < steps) {
                storage.append(Workload.batch(acknowledged.get() + 1));
                acknowledged.incrementAndGet();
            }
        });
    }

    private static void awaitFull(NodeStorage storage) {
        while (!storage.space().isWaiting()) {
            Await.nextCheck();
        }
    }

    private static void fill(SimulatedDisk volume) {
        leave(0, volume);
    }

    /** Shrinks the volume so that only this many bytes are free. */
    private static void leave(long free, SimulatedDisk volume) {
        volume.setCapacity(Long.MAX_VALUE);
        volume.setCapacity(Long.MAX_VALUE - volume.freeBytes() + free);
    }

    private void assertKeepsAcknowledgedData(SimulatedDisk on) {
        try (NodeStorage again = open(on)) {
            assertThat(Oracle.violations(again, acknowledged.get(), 0)).isEmpty();
        }
    }

    @Test
    void appendWaitsUntilThereIsSpace() {
        try (NodeStorage storage = formed(disk)) {
            disk.setCapacity(20 * SEGMENT_BYTES);
            CompletableFuture<Void> appending = append(storage, MANY_STEPS);
            awaitFull(storage);
            assertThat(acknowledged.get()).isPositive().isLessThan(MANY_STEPS);

            disk.setCapacity(Long.MAX_VALUE);
            appending.join();
        }
        assertKeepsAcknowledgedData(disk);
    }

    /** Uses a real file system if the test can mount one. The storage must tell a full volume from a broken disk. */
    @Test
    void detectsFullRealVolume(@TempDir Path directory) throws IOException, InterruptedException {
        assumeTrue(
                mounted("mount", "-t", "tmpfs", "-o", "size=1m", "tmpfs", directory.toString()), "can mount a tmpfs");
        try {
            StorageOptions options = new StorageOptions(SEGMENT_BYTES, 1, StorageListener.NONE);
            try (NodeStorage storage = new MvStoreEngine().open(directory, options)) {
                storage.form(Workload.GENESIS);
                CompletableFuture<Void> appending = append(storage, MANY_STEPS);
                awaitFull(storage);
                assertThat(mounted("mount", "-o", "remount,size=64m", directory.toString()))
                        .isTrue();
                appending.join();
            }
            assertKeepsAcknowledgedData(SimulatedDisk.of(directory));
        } finally {
            mounted("umount", directory.toString());
        }
    }

    private static boolean mounted(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).inheritIO().start().waitFor() == 0;
    }

    @Test
    void checkpointWaitsUntilThereIsSpace() {
        try (NodeStorage storage = formed(disk)) {
            append(storage, 50).join();
            Workload.applyAll(storage);
            fill(disk);
            CompletableFuture<Void> checkpoint =
                    storage.checkpoint(storage.log().lastSlot());
            awaitFull(storage);
            assertThat(checkpoint).isNotDone();
            assertThat(storage.log().read(1, 10_000, 10)).isNotEmpty();

            disk.setCapacity(Long.MAX_VALUE);
            checkpoint.join();
        }
        try (NodeStorage again = open(disk)) {
            assertThat(Oracle.violations(again, 50, Workload.firstSlot(51) - 1)).isEmpty();
        }
    }

    /** Compaction needs space for copies before it frees any. It must not use up the last free space. */
    @Test
    void compactionLeavesSpaceOnANearlyFullVolume() {
        try (NodeStorage storage = formed(disk)) {
            for (int steps = 20; steps <= 800; steps += 20) {
                append(storage, steps).join();
                Workload.applyAll(storage);
                storage.checkpoint(storage.log().lastSlot()).join();
            }
            long last = storage.log().lastSlot();
            storage.truncate(last / 3);
            storage.space().reclaim(true);
            leave(1 << 20, disk);
            try {
                for (int i = 0; i < 40; i++) {
                    assertThat(storage.checkpoint(last)).succeedsWithin(Duration.ofMinutes(1));
                }
            } finally {
                disk.setCapacity(Long.MAX_VALUE); // a waiting checkpoint would block close()
            }
        }
    }

    /** Each checkpoint wrote more than compaction usually copies. */
    @Test
    void deletionsFreeSpaceOnANearlyFullVolume() {
        try (NodeStorage storage = formed(disk)) {
            StateStore state = storage.state();
            long revision = 0;
            for (int key = 0; key < 80; key++) {
                state.put(key(key), Workload.version(++revision, new byte[100_000]));
                if (key % 8 == 7) {
                    publishAndSave(storage, revision);
                }
            }
            for (int key = 0; key < 80; key += 2) {
                state.put(key(key), Version.tombstone(++revision, 0));
            }
            publishAndSave(storage, revision);
            storage.space().reclaim(true);
            leave(2_500_000, disk);
            try {
                for (int i = 0; i < 80; i++) {
                    publishAndSave(storage, revision);
                }
                Usage after = storage.space().usage();
                assertThat(after.free() + after.reusable()).isGreaterThan(5_500_000);
            } finally {
                disk.setCapacity(Long.MAX_VALUE); // a waiting checkpoint would block close()
            }
        }
    }

    /** So few keys are deleted that a member with space keeps their blocks. */
    @Test
    void aMemberWithoutSpaceFreesAllDeletedKeys() {
        try (NodeStorage storage = formed(disk)) {
            StateStore state = storage.state();
            long revision = 0;
            for (int key = 0; key < 100; key++) {
                state.put(key(key), Workload.version(++revision, new byte[100]));
            }
            state.put(key(7), Version.tombstone(++revision, 0));
            state.put(key(100), Workload.version(++revision, new byte[100]));
            publishAndSave(storage, revision);
            publishAndSave(storage, revision);
            assertThat(state.versionCount()).isEqualTo(101);
            leave(32 << 20, disk);

            storage.space().reclaim(true);
            publishAndSave(storage, revision);

            assertThat(state.versionCount()).isEqualTo(100);
        }
        try (NodeStorage reopened = open(disk)) {
            assertThat(reopened.state().versionCount()).isEqualTo(100);
            assertThat(reopened.state().get(key(7))).isNull();
        }
    }

    private static byte[] key(int number) {
        return new byte[] {(byte) number};
    }

    /** Compacts the state too. */
    private void publishAndSave(NodeStorage storage, long revision) {
        storage.state().publish(revision);
        now += Duration.ofMinutes(1).toNanos(); // all older views expire
        while (storage.state().compact(100)) {
            // the next step frees more
        }
        assertThat(storage.checkpoint(0)).succeedsWithin(Duration.ofMinutes(1));
    }

    @Test
    void usesReserveBeforeWritesWait() {
        try (NodeStorage storage = formed(disk)) {
            storage.space().keepReserve(4 * SEGMENT_BYTES);
            assertThat(storage.space().usage().reserve()).isEqualTo(4 * SEGMENT_BYTES);
            fill(disk);

            int segmentsFull = 0;
            while (storage.space().usage().reserve() > 0) {
                append(storage, acknowledged.get() + 1).join();
                segmentsFull++;
            }
            assertThat(segmentsFull).isPositive();
            assertThat(disk.freeBytes()).isPositive();
            assertThat(storage.space().isWaiting()).isFalse();

            storage.space().keepReserve(4 * SEGMENT_BYTES);
            assertThat(storage.space().usage().reserve())
                    .as("reserve on a full volume")
                    .isZero();
            disk.setCapacity(Long.MAX_VALUE);
            storage.space().keepReserve(4 * SEGMENT_BYTES);
            assertThat(storage.space().usage().reserve()).isPositive();
        }
        assertKeepsAcknowledgedData(disk);
    }

    /** An operator who needs space may delete the file. */
    @Test
    void writesWaitForSpaceIfTheReserveIsMissing() throws IOException {
        try (NodeStorage storage = formed(disk)) {
            storage.space().keepReserve(4 * SEGMENT_BYTES);
            disk.delete(SpaceReserve.FILE);
            fill(disk);
            CompletableFuture<Void> appending = append(storage, MANY_STEPS);
            awaitFull(storage);

            disk.setCapacity(Long.MAX_VALUE);
            appending.join();
        }
        assertKeepsAcknowledgedData(disk);
    }

    @Test
    void shutdownDoesNotWaitForSpace() {
        NodeStorage storage = formed(disk);
        disk.setCapacity(20 * SEGMENT_BYTES);
        CompletableFuture<Void> appending = append(storage, MANY_STEPS);
        awaitFull(storage);
        storage.space().stopWaiting();

        assertThatThrownBy(appending::join)
                .isInstanceOf(CompletionException.class)
                .cause()
                .isInstanceOf(StorageException.class)
                .hasMessageContaining("No space left on device");
        storage.close();
        assertKeepsAcknowledgedData(disk);
    }

    /** After a power loss while a write waits, the directory opens although the volume is full. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void aRestartNeedsNoSpace(long seed) {
        NodeStorage storage = formed(disk);
        disk.setCapacity(20 * SEGMENT_BYTES);
        CompletableFuture<Void> appending = append(storage, MANY_STEPS);
        awaitFull(storage);
        int durable = acknowledged.get();
        SimulatedDisk image = disk.afterPowerLoss(new SplittableRandom(seed));
        storage.space().stopWaiting();
        assertThat(appending).failsWithin(Duration.ofMinutes(1));
        storage.close();

        fill(image);
        try (NodeStorage again = open(image)) {
            assertThat(Oracle.violations(again, durable, 0)).isEmpty();
        }
        assertThat(image.freeBytes()).isNotNegative();
    }
}
