package dev.paxoskv.node.data.storage.versions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.statemachine.store.DamagedStateException;
import dev.paxoskv.node.statemachine.store.StateView;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how many bytes the store reads, and cases that random commands do not reach. Each change has its own revision. */
@Tag("ci")
class VersionStoreTest {
    private static final long MINUTE = 60_000_000_000L;
    private static final byte[] FIRST_KEY = {};
    private static final int STEP_VERSIONS = 2_000;
    private static final int MIB = 1 << 20;
    private static final int READ_KEYS = 500;

    private final MeasuredFile file = new MeasuredFile();
    private long now;
    private long revision;
    private VersionStore store;

    /** Counts what the store reads. */
    private static final class MeasuredFile extends HeapStateFile {
        private int reads;
        private long bytesRead;
        private @Nullable Runnable beforeNextRead;

        @Override
        public byte @Nullable [] get(long block) {
            Runnable hook = beforeNextRead;
            beforeNextRead = null;
            if (hook != null) {
                hook.run();
            }
            byte[] content = super.get(block);
            reads++;
            bytesRead += content == null ? 0 : content.length;
            return content;
        }
    }

    @BeforeEach
    void open() {
        store = new VersionStore(file, file.heads(), 0, BlockSizes.DEFAULT, () -> now);
    }

    private void put(String key, byte[] value) {
        revision++;
        store.put(bytes(key), new Version(revision, 0, revision, 1, 0, value));
    }

    private void delete(byte[] key) {
        revision++;
        store.put(key, Version.tombstone(revision, 0));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Allows compaction to remove all versions that are not current. */
    private StateView allowCompaction() {
        store.publish(revision);
        store.save();
        now += MINUTE;
        return store.publish(revision);
    }

    private void finishCompaction() {
        while (store.compact(STEP_VERSIONS)) {
            // the next step continues
        }
    }

    /** Compaction moves versions into one block that are more than 2^31 changes apart. */
    @Test
    void sizesComeFromTheIndexAndSurviveARollbackAndAStart() {
        put("a", new byte[MIB]);
        put("a", new byte[20_000]);
        put("b", new byte[7]);
        put("c", new byte[MIB]);
        delete(bytes("c"));
        store.mark();
        put("b", new byte[MIB]);
        store.rollback();
        store.publish(0);
        assertThat(store.currentBytes() - store.deletionBytes()).isEqualTo(20_007);
        store.save();
        open();

        VersionCursor keys = store.publish(0).range(FIRST_KEY, null);
        file.reads = 0;
        assertThat(store.currentBytes() - store.deletionBytes()).isEqualTo(20_007);
        assertThat(keys.next()).isTrue();
        assertThat(keys.valueBytes()).isEqualTo(20_000);
        assertThat(file.reads).isZero();
        put("a", new byte[1]);
        assertThat(keys.valueBytes()).isEqualTo(20_000);
    }

    @Test
    void compactionWorksAfterBillionsOfChanges() {
        for (String key : List.of("a", "b", "c", "d")) {
            put(key, bytes("old"));
        }
        store.save();
        file.putMeta(
                "versions",
                ByteBuffer.allocate(Long.BYTES).putLong(3_000_000_000L).array());
        open();
        put("e", bytes("new"));
        for (int i = 0; i < 300; i++) {
            put("b", bytes("new"));
            put("c", bytes("new"));
            put("d", bytes("new"));
        }
        allowCompaction();
        finishCompaction();
        assertThat(store.versionCount()).isEqualTo(5);
        checkAfterBillionsOfChanges();
        open();
        checkAfterBillionsOfChanges();
    }

    private void checkAfterBillionsOfChanges() {
        assertThat(store.size()).isEqualTo(5);
        assertThat(value("a")).isEqualTo(bytes("old"));
        for (String key : List.of("b", "c", "d", "e")) {
            assertThat(value(key)).as(key).isEqualTo(bytes("new"));
        }
    }

    private byte @Nullable [] value(String key) {
        Version version = store.get(bytes(key));
        return version == null ? null : version.value();
    }

    /** A node can only repair damaged values when it runs. */
    @Test
    void aStartNeedsNoValues() {
        put("a", bytes("1"));
        store.save();
        file.put(1, new byte[100]); // damages the only block
        open();
        store.publish(revision);
        assertThatThrownBy(() -> value("a")).isInstanceOf(DamagedStateException.class);
    }

    /** A long list holds its view, and enters it again for each page. */
    @Test
    void anOldViewCanBeEnteredUntilItsLastReaderLeaves() {
        put("a", bytes("1"));
        StateView old = store.publish(0);
        assertThat(old.enter()).isTrue();
        put("a", bytes("2"));
        allowCompaction();
        finishCompaction();

        assertThat(old.enter()).isTrue();
        assertThat(old.get(bytes("a"))).extracting(Version::value).isEqualTo(bytes("1"));
        old.exit();
        old.exit();
        assertThat(old.enter()).isFalse();
    }

    /** A missing entry must not look like a key that does not exist. */
    @Test
    void readersOfADiscardedIndexFail() {
        for (int i = 0; i < 1_000; i++) {
            put(key(i), new byte[1]);
        }
        StateView view = store.publish(0);
        VersionCursor begun = view.range(FIRST_KEY, null);
        assertThat(begun.next()).isTrue();

        store.discardIndex();

        assertThatThrownBy(() -> {
                    for (int i = 1; begun.next(); i++) {
                        assertThat(begun.key()).isEqualTo(bytes(key(i)));
                    }
                })
                .isInstanceOf(DamagedStateException.class);
        assertThatThrownBy(() -> view.get(bytes(key(5)))).isInstanceOf(DamagedStateException.class);
        assertThatThrownBy(() -> view.count(bytes(key(5)), null)).isInstanceOf(DamagedStateException.class);
        assertThat(view.size()).isEqualTo(1_000);
        assertThat(view.changes(1, 0).next()).isTrue();
    }

    @Test
    void rollbackReadsNoBlocksOfTheDeletedKeys() {
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < 10_000; i++) {
            keys.add("key-" + i);
        }
        Collections.shuffle(keys, new Random(1));
        keys.forEach(key -> put(key, bytes(key)));
        file.reads = 0;
        store.mark();
        VersionCursor all = store.range(FIRST_KEY, null);
        while (all.next()) {
            delete(all.key());
        }
        assertThat(store.size()).isZero();
        store.rollback();
        assertThat(file.reads).isLessThan(5);
        assertThat(store.size()).isEqualTo(10_000);
        for (int i = 0; i < keys.size(); i++) {
            assertThat(store.info(bytes(keys.get(i))))
                    .isEqualTo(new VersionInfo(i + 1, i + 1, 1, 0, keys.get(i).length()));
        }
    }

    @Test
    void aQuickCountDoesNotWalkDuringALongDelete() {
        for (int i = 0; i < 5_000; i++) {
            put(key(i), new byte[0]);
        }
        put("~", new byte[0]);
        StateView view = store.publish(0);
        assertThat(view.quickCount(FIRST_KEY, null)).hasValue(5_001);
        for (VersionCursor all = store.range(FIRST_KEY, null); all.next(); ) {
            delete(all.key());
        }
        assertThat(view.quickCount(FIRST_KEY, null)).isEmpty();
        assertThat(view.quickCount(bytes("~"), null)).hasValue(1);
        assertThat(view.count(FIRST_KEY, null)).isEqualTo(5_001);
    }

    @Test
    void aCompactionAtAnEmptyRevisionFreesTheDeletionsBeforeIt() {
        for (int i = 0; i < 900; i++) {
            put(key(i), new byte[0]);
        }
        revision++;
        for (int i = 0; i < 900; i++) {
            store.put(bytes(key(i)), Version.tombstone(revision, i));
        }
        allowCompaction();
        finishCompaction();
        assertThat(store.versionCount()).isEqualTo(900);
        revision++;
        allowCompaction();
        finishCompaction();
        assertThat(store.versionCount()).isOne();
        put("later", new byte[0]);
        assertThat(store.at(revision - 1).count(FIRST_KEY, null)).isZero();
        store.save();
        open();
        assertThat(store.size()).isOne();
    }

    /** A later command can write the file to the disk before the next checkpoint, and a crash can follow. */
    @Test
    void rollbackKeepsTheVersionsOfTheLastCheckpointInTheFile() {
        put("a", bytes("1"));
        store.save();
        store.mark();
        for (int i = 0; i < BlockSizes.DEFAULT.blockVersions(); i++) {
            put("b", bytes("2"));
        }
        store.rollback();
        open();
        assertThat(value("a")).isEqualTo(bytes("1"));
        assertThat(value("b")).isNull();
    }

    /** There are so many creations and deletions that the store forgets the oldest ones. */
    @Test
    void countsTheKeysOfEachRevision() {
        Random random = new Random(1);
        TreeSet<String> existing = new TreeSet<>();
        TreeMap<Long, TreeSet<String>> expected = new TreeMap<>();
        for (int round = 0; round < 200; round++) {
            TreeSet<String> before = new TreeSet<>(existing);
            long revisionBefore = revision;
            store.mark();
            changeSome(existing, random);
            if (random.nextInt(4) == 0) {
                store.rollback();
                revision = revisionBefore;
                existing = before;
            } else {
                store.commit();
            }
            expected.put(revision, new TreeSet<>(existing));
        }
        StateView view = store.publish(0);
        expected.forEach((at, keys) -> {
            String from = key(random.nextInt(10_000));
            String to = key(random.nextInt(10_000));
            int count = from.compareTo(to) < 0 ? keys.subSet(from, to).size() : 0;
            assertThat(view.at(at).count(bytes(from), bytes(to)))
                    .as("at %d", at)
                    .isEqualTo(count);
            assertThat(view.at(at).size()).as("at %d", at).isEqualTo(keys.size());
        });
    }

    /** Creates or deletes all keys of a random range. */
    private void changeSome(Set<String> existing, Random random) {
        int from = random.nextInt(10_000);
        boolean create = random.nextBoolean();
        for (int i = from; i < Math.min(10_000, from + 3_000); i++) {
            if (create && existing.add(key(i))) {
                put(key(i), new byte[1]);
            } else if (!create && existing.remove(key(i))) {
                delete(bytes(key(i)));
            }
        }
    }

    private static String key(int number) {
        return String.format("%04d", number);
    }

    /** Conditions on ranges use this. */
    @Test
    void theWriterReadsNoBlocksForVersionsWithoutValues() {
        for (int i = 0; i < 1_000; i++) {
            put("key-" + i, new byte[100]);
        }
        file.reads = 0;
        VersionCursor all = store.range(FIRST_KEY, null);
        put("key-0", new byte[1]); // the cursor does not show this
        long bytes = 0;
        while (all.next()) {
            bytes += all.info().valueBytes();
        }
        assertThat(bytes).isEqualTo(100_000);
        assertThat(file.reads).isLessThan(5);
    }

    /** Reads fill the cache of blocks. Later, writes need a part of its memory for the newest versions. */
    @Test
    void theCacheOfBlocksShrinksWhenNewVersionsNeedItsMemory() {
        for (int i = 0; i < READ_KEYS; i++) {
            put("read-" + i, new byte[4_000]);
        }
        store.save();
        store = new VersionStore(file, file.heads(), 4 * MIB, BlockSizes.DEFAULT, () -> now);
        assertThat(blocksLoadedByReads()).isGreaterThan(100);
        assertThat(blocksLoadedByReads()).isZero();
        for (int i = 0; i < 2 * READ_KEYS; i++) {
            put("written-" + i, new byte[4_000]);
        }
        assertThat(blocksLoadedByReads()).isGreaterThan(50);
    }

    @Test
    void compactionLeavesTheCacheOfBlocksToReaders() {
        for (int i = 0; i < READ_KEYS; i++) {
            put("read-" + i, new byte[4_000]);
        }
        for (int i = 0; i < 10 * READ_KEYS; i++) {
            put("overwritten", new byte[4_000]);
        }
        store.save();
        store = new VersionStore(file, file.heads(), 4 * MIB, BlockSizes.DEFAULT, () -> now);
        assertThat(blocksLoadedByReads()).isGreaterThan(100);
        allowCompaction();
        finishCompaction();
        assertThat(store.versionCount()).isEqualTo(READ_KEYS + 1);
        assertThat(blocksLoadedByReads()).isLessThan(5);
    }

    private int blocksLoadedByReads() {
        file.reads = 0;
        for (int i = 0; i < READ_KEYS; i++) {
            assertThat(value("read-" + i)).hasSize(4_000);
        }
        return file.reads;
    }

    @Test
    void oneCompactionStepReadsFewBytes() {
        int keys = 200;
        int valueBytes = 100_000;
        for (int i = 0; i < 2 * keys; i++) {
            put("key-" + i % keys, new byte[valueBytes]);
        }
        allowCompaction();
        boolean more = true;
        while (more) {
            file.bytesRead = 0;
            more = store.compact(STEP_VERSIONS);
            assertThat(file.bytesRead).isLessThan(5 * MIB);
        }
        assertThat(file.bytes()).isBetween((long) keys * valueBytes, (long) keys * valueBytes + MIB);
    }

    /**
     * Compaction splits a block while a reader is about to read it. The first part has the same number as the block, but not
     * the change that the reader needs.
     */
    @Test
    void aReaderFindsChangesWhileCompactionSplitsTheirBlock() {
        StateView view = prepareSplit();
        VersionCursor changes = view.changes(revision, 0);
        splitBlockDuringNextRead();
        assertThat(changes.next()).isTrue();
        assertThat(changes.info().modRevision()).isEqualTo(revision);
        assertThat(file.size()).as("blocks after the split").isEqualTo(4);
    }

    @Test
    void aReadAtAnOlderRevisionFindsItsLastChangeWhileCompactionSplitsTheBlock() {
        StateView view = prepareSplit();
        splitBlockDuringNextRead();
        assertThat(view.at(revision).get(bytes("twice"))).isNotNull();
        assertThat(file.size()).as("blocks after the split").isEqualTo(4);
    }

    private void splitBlockDuringNextRead() {
        file.beforeNextRead = this::finishCompaction;
    }

    /** Writes a block of almost 16 KiB with one superseded version, and so many others that compaction rewrites it. */
    private StateView prepareSplit() {
        for (int i = 0; i < BlockSizes.DEFAULT.blockVersions(); i++) {
            put("often", new byte[1]);
        }
        put("full", new byte[10_000]);
        put("small", new byte[100]);
        put("twice", new byte[1]);
        put("medium", new byte[7_900]);
        put("twice", new byte[8_000]);
        return allowCompaction();
    }

    @Test
    void aCursorContinuesInABlockThatCompactionHasMergedWithItsLastOne() {
        for (int i = 0; i < 20; i++) {
            put("dead", new byte[7_000]);
            put("k" + i, new byte[1_500]);
        }
        VersionCursor changes = allowCompaction().changes(2, 0);
        assertThat(changes.next()).isTrue();
        assertThat(changes.key()).isEqualTo(bytes("k0"));

        finishCompaction();

        assertThat(changes.next()).isTrue();
        assertThat(changes.key()).isEqualTo(bytes("k1"));
    }
}
