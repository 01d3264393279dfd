package dev.paxoskv.node.data.storage.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.statemachine.store.BorrowedVersion;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StateWriterTest {
    private static final int VERSIONS = 4_000;

    /** Two changes have the same revision. */
    private static Version version(int change) {
        Random random = new Random(change);
        byte[] value = new byte[random.nextInt(40) == 0 ? random.nextInt(1 << 20) : random.nextInt(2_000)];
        random.nextBytes(value);
        return new Version(1 + change / 2, change % 2, 1 + change / 2, 1, 0, value);
    }

    private static byte[] key(int change) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(change).array();
    }

    /** The versions fill several runs, and small and large values are mixed. */
    @Test
    void sortsByRevision() {
        List<Integer> changes = new ArrayList<>();
        for (int change = 0; change < VERSIONS; change++) {
            changes.add(change);
        }
        Collections.shuffle(changes, new Random(1));
        HeapStateFile temporary = new HeapStateFile();
        HeapStateFile file = new HeapStateFile();
        StateWriter writer = new StateWriter(file, file.heads(), BlockSizes.DEFAULT, temporary);
        changes.forEach(change -> writer.add(key(change), version(change)));
        assertThat(temporary.bytes()).isGreaterThan(30 << 20);

        writer.finish(_ -> {});
        VersionStore store = new VersionStore(file, file.heads(), 0, BlockSizes.DEFAULT, System::nanoTime);
        store.publish(0);
        assertThat(writer.indexBytes()).isBetween(store.indexBytes(), 4 * store.indexBytes());
        assertThat(temporary.size()).isZero();
        VersionCursor sorted = store.changes(0, 0);
        for (int change = 0; change < VERSIONS; change++) {
            assertThat(sorted.next()).isTrue();
            assertThat(sorted.key()).isEqualTo(key(change));
            assertThat(sorted.version()).isEqualTo(version(change));
        }
        assertThat(sorted.next()).isFalse();
    }

    /** The caller reuses the array of the values after each call. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsNoBorrowedValue(boolean inOrder) {
        HeapStateFile file = new HeapStateFile();
        StateWriter writer = new StateWriter(file, file.heads(), BlockSizes.DEFAULT, new HeapStateFile());
        if (inOrder) {
            writer.expectRevisionOrder(0);
        }
        ByteBuffer frame = ByteBuffer.allocate(10 << 20);
        for (int first = 0; first < 500; first += 10) {
            List<BorrowedVersion> versions = new ArrayList<>();
            for (int change = first; change < first + 10; change++) {
                Version whole = version(change);
                Version numbers = new Version(
                        whole.modRevision(), whole.subRevision(), whole.createRevision(), 1, 0, new byte[0]);
                versions.add(
                        new BorrowedVersion(key(change), numbers, frame.slice(frame.position(), whole.value().length)));
                frame.put(whole.value());
            }
            writer.addAll(versions);
            frame.put(0, new byte[frame.position()]).clear();
        }
        writer.finish(_ -> {});

        VersionStore store = new VersionStore(file, file.heads(), 0, BlockSizes.DEFAULT, System::nanoTime);
        store.publish(0);
        for (int change = 0; change < 500; change++) {
            assertThat(store.get(key(change))).isEqualTo(version(change));
        }
    }

    @Test
    void needsNoTemporaryBlocksForVersionsInOrder() {
        HeapStateFile temporary = new HeapStateFile();
        HeapStateFile file = new HeapStateFile();
        StateWriter writer = new StateWriter(file, file.heads(), BlockSizes.DEFAULT, temporary);
        writer.expectRevisionOrder(10);
        int keys = 10;
        for (int revision = 1; revision <= 300; revision++) {
            long version = 5L + (revision - 1) / keys; // the earlier ones are compacted
            writer.add(key(revision % keys), new Version(revision, 0, 1, version, 0, new byte[100_000]));
            assertThat(temporary.size()).isZero();
        }
        writer.finish(_ -> {});

        VersionStore store = new VersionStore(file, file.heads(), 0, BlockSizes.DEFAULT, System::nanoTime);
        store.publish(0);
        assertThat(store.size()).isEqualTo(keys);
        assertThat(store.versionCount()).isEqualTo(300);
        assertThat(writer.indexBytes()).isBetween(store.indexBytes(), 3 * store.indexBytes());
    }
}
