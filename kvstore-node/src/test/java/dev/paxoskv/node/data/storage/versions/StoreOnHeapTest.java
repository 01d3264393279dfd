package dev.paxoskv.node.data.storage.versions;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.statemachine.store.PinnedView;
import dev.paxoskv.node.statemachine.store.StateView;
import dev.paxoskv.node.statemachine.store.Version;
import org.junit.jupiter.api.Test;

/** The store of the engine {@code memory} keeps no more on the heap than readers need. No test makes a checkpoint. */
class StoreOnHeapTest {
    private static final int KEYS = 2_000;
    private static final int VALUE_BYTES = 1_000;
    private static final long ROOMY = Long.MAX_VALUE;

    private final HeapStateFile file = new CompactHeapFile();
    private long now;
    private long revision;

    private VersionStore filled(long scarceBytes) {
        VersionStore store = VersionStore.onHeap(file, scarceBytes, () -> now);
        putEvery(1, store);
        return store;
    }

    private void putEvery(int step, VersionStore store) {
        for (int i = 0; i < KEYS; i += step) {
            revision++;
            store.put(key(i), new Version(revision, 0, i + 1, 1, 0, new byte[VALUE_BYTES]));
        }
    }

    private static byte[] key(int number) {
        return ("key" + number).getBytes(US_ASCII);
    }

    private void compactAfter(long nanos, VersionStore store) {
        now += nanos;
        for (int steps = 0; store.compact(128); steps++) {
            assertThat(steps).isLessThan(KEYS);
        }
    }

    @Test
    void keepsNoCopiesOfItsBlocks() {
        VersionStore store = filled(ROOMY);
        for (int i = 0; i < KEYS; i++) {
            assertThat(store.get(key(i))).isNotNull();
        }
        assertThat(store.cacheBytes()).isZero();
        assertThat(file.heads().bytes()).isZero();
    }

    @Test
    void aRollbackOverManyBlocksRestoresTheState() {
        VersionStore store = filled(ROOMY);
        Version first = store.get(key(0));
        store.mark();
        putEvery(1, store);
        store.rollback();
        assertThat(store.get(key(0))).isEqualTo(first);
        assertThat(store.versionCount()).isEqualTo(KEYS);
        store.checkInvariants();
    }

    /** A tenth is too little for the usual compaction to rewrite a block. */
    @Test
    void compactionFreesEveryDeadVersion() {
        VersionStore store = filled(ROOMY);
        long needed = file.bytes();
        putEvery(10, store);
        store.publish(revision);
        compactAfter(OpenViews.LIFE_NANOS, store);
        assertThat(file.bytes()).isLessThan(needed * 101 / 100);
        store.checkInvariants();
    }

    @Test
    void compactionFreesDeletedKeys() {
        VersionStore store = filled(ROOMY);
        for (int i = 0; i < KEYS; i++) {
            revision++;
            store.put(key(i), Version.tombstone(revision, 0));
        }
        store.publish(revision);
        compactAfter(OpenViews.LIFE_NANOS, store);
        assertThat(store.versionCount()).isEqualTo(1);
        assertThat(file.bytes()).isLessThan(VALUE_BYTES);
    }

    @Test
    void aViewHasItsUsualLifeWhileMemoryIsNotScarce() {
        VersionStore store = filled(3L * KEYS * VALUE_BYTES);
        StateView old = store.publish(0);
        putEvery(1, store);
        store.publish(revision);
        compactAfter(OpenViews.LIFE_NANOS - 1, store);
        assertThat(old.enter()).isTrue();
    }

    @Test
    void aViewFromBeforeACompactionExpiresEarlyWhileMemoryIsScarce() {
        VersionStore store = filled((long) KEYS * VALUE_BYTES);
        StateView old = store.publish(0);
        putEvery(1, store);
        store.publish(revision);
        compactAfter(OpenViews.SHORT_LIFE_NANOS - 1, store);
        assertThat(store.versionCount()).isEqualTo(2 * KEYS);
        compactAfter(1, store);
        assertThat(store.versionCount()).isEqualTo(KEYS);
        assertThat(old.enter()).isFalse();
    }

    @Test
    void aViewThatDelaysNoCompactionDoesNotExpireEarly() {
        VersionStore store = filled(0);
        StateView old = store.publish(0);
        now += OpenViews.SHORT_LIFE_NANOS;
        store.publish(0);
        compactAfter(OpenViews.LIFE_NANOS - 1, store);
        assertThat(old.enter()).isTrue();
    }

    @Test
    void aHeldViewAndASnapshotKeepTheirVersionsWhileMemoryIsScarce() {
        VersionStore store = filled(0);
        StateView held = store.publish(0);
        Version first = held.get(key(0));
        assertThat(held.enter()).isTrue();
        try (PinnedView snapshot = store.pin()) {
            putEvery(1, store);
            store.publish(revision);
            compactAfter(OpenViews.LIFE_NANOS, store);
            assertThat(snapshot.view().get(key(0))).isEqualTo(first);
        }
        compactAfter(OpenViews.LIFE_NANOS, store);
        assertThat(held.get(key(0))).isEqualTo(first);
        held.exit();
        compactAfter(0, store);
        assertThat(store.versionCount()).isEqualTo(KEYS);
    }
}
