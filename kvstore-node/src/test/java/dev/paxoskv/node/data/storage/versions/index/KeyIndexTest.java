package dev.paxoskv.node.data.storage.versions.index;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.statemachine.store.Version;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the costs of the index. {@code VersionStorePropertiesTest} tests its results. */
class KeyIndexTest {
    private static final byte[] FIRST_KEY = {};
    private static final int KEYS = 10_000;

    private final KeyIndex index = new KeyIndex(0);
    private long change;

    private void write(String key, boolean exists) {
        change++;
        byte[] bytes = key.getBytes(UTF_8);
        Version version = exists ? new Version(change, 0, change, 1, 0, new byte[0]) : Version.tombstone(change, 0);
        index.add(index.find(bytes), new StoredVersion(change, bytes, version), 300, 0);
    }

    /** The keys have 40 bytes, of which 16 are random. */
    private void writeAll(int keys, boolean exist) {
        Random random = new Random(1);
        for (int i = 0; i < keys; i++) {
            write("/registry/pods/team/web-" + Long.toHexString(random.nextLong() | Long.MIN_VALUE), exist);
        }
    }

    /** The number of entries that a range over all keys visits. */
    private int visitedAt(long lastChange) {
        int visited = 0;
        for (IndexReader.Entries entries = index.existing(FIRST_KEY, null, lastChange); entries.next(); ) {
            visited++;
        }
        return visited;
    }

    @Test
    void aRangeVisitsFewDeletedKeys() {
        writeAll(KEYS, true);
        long full = change;
        writeAll(KEYS, false);
        long empty = change;
        write("z", true);
        assertThat(visitedAt(change)).isLessThan(100);
        assertThat(visitedAt(empty)).isLessThan(100);
        assertThat(visitedAt(full)).isGreaterThanOrEqualTo(KEYS);
    }

    @Test
    void aKeyOfFortyBytesTakesLessThanSixty() {
        writeAll(10 * KEYS, true);
        assertThat(index.bytes()).isLessThan(60L * 10 * KEYS);
    }

    /** A member whose index is full must be able to delete everything in one command. */
    @Test
    void neitherALongCommandNorAReaderThatNeverEndsKeepsACopy() {
        writeAll(10 * KEYS, true);
        long full = index.bytes();
        IndexReader.Entries unfinished = index.shared().existing(FIRST_KEY, null, change);
        assertThat(unfinished.next()).isTrue();
        writeAll(10 * KEYS, false);
        assertThat(index.bytes()).as("with the pages of the last changes").isLessThan(full + (1 << 20));
        int seen = 1;
        while (unfinished.next()) {
            seen++;
        }
        assertThat(seen).isEqualTo(10 * KEYS);
    }

    @Test
    void theChangesOfABusyKeyAreSmallAndAreTrimmedInPieces() {
        String key = "k".repeat(1_000);
        for (int i = 0; i < KEYS; i++) {
            write(key, true);
        }
        assertThat(index.bytes()).isLessThan(12L * KEYS);
        byte[] bytes = key.getBytes(UTF_8);
        List<Long> removed = new ArrayList<>();
        index.trim(bytes, index.find(bytes), change, change, each -> removed.add(Changes.number(each)));
        assertThat(removed).startsWith(1L, 2L, 3L).hasSizeLessThan(100);
    }

    @Test
    void neitherATransactionNorItsRollbackKeepsACopyOfLongKeys() {
        List<String> keys = IntStream.range(1_000, 1_400)
                .mapToObj(i -> i + "k".repeat(20_000))
                .toList();
        keys.forEach(key -> write(key, true));
        long limit = index.bytes() + (1 << 20);
        long before = change;
        IndexReader reader = index.shared();
        index.mark();
        keys.forEach(key -> write(key, false));
        Iterator<String> backward = keys.reversed().iterator();
        index.rollback(() -> {
            assertThat(index.bytes()).isLessThan(limit);
            assertThat(reader.count(FIRST_KEY, "1010".getBytes(UTF_8), before)).isEqualTo(10);
            return backward.next().getBytes(UTF_8);
        });
        assertThat(backward).isExhausted();
        assertThat(index.size()).isEqualTo(keys.size());
        index.checkInvariants(each -> assertThat(each).isLessThanOrEqualTo(before));
    }

    @Test
    void aReaderKeepsTheCountsOfATransactionThatIsRolledBack() {
        CountHistory history = new CountHistory(0);
        history.mark();
        history.add(FIRST_KEY, Changes.of(1, 0, true));
        CountHistory.Position seen = history.shared();
        history.rollback();
        history.add(FIRST_KEY, Changes.of(1, 0, false));
        assertThat(seen.growthSince(0, FIRST_KEY, null, 10)).hasValue(1);
        assertThat(history.now().growthSince(0, FIRST_KEY, null, 10)).hasValue(-1);
    }
}
