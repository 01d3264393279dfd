package dev.paxoskv.node.data.storage.versions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.storage.versions.index.KeyIndex;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests how much compaction leaves in the blocks and in the index, for random patterns of puts and deletes and mixes of sizes.
 * The system property {@code paxoskv.storage.patterns} sets the number of seeds.
 */
class CompactionSpaceTest {
    private static final long MINUTE = 60_000_000_000L;
    private static final int STEP_VERSIONS = 300;
    private static final int ROUNDS = 3;
    private static final int WRITES_PER_ROUND = 500;
    private static final int[] KEY_PADDING = {0, 0, 30, 1_000};
    private static final int[] VALUE_BYTES = {0, 10, 200, 1_000, 7_000, 20_000};

    private final CountingFile file = new CountingFile();

    /** The size of the value of each key that exists. */
    private final TreeMap<String, Integer> existing = new TreeMap<>();

    private long now;
    private long revision;
    private VersionStore store = open(file);

    private static final class CountingFile extends HeapStateFile {
        private long writtenBytes;

        @Override
        public void put(long block, byte[] content) {
            writtenBytes += content.length;
            super.put(block, content);
        }
    }

    /** A kind of client: the sizes that it writes, and how long its keys live. */
    private record Client(String prefix, int valueBytes, int deletePercent, int overwritePercent, int queueLength) {
        static Client random(int number, Random random) {
            return new Client(
                    number + "k".repeat(KEY_PADDING[random.nextInt(KEY_PADDING.length)]),
                    VALUE_BYTES[random.nextInt(VALUE_BYTES.length)],
                    List.of(0, 50, 95, 100).get(random.nextInt(4)),
                    List.of(0, 0, 30, 95).get(random.nextInt(4)),
                    List.of(0, 0, 5, 100).get(random.nextInt(4)));
        }
    }

    private VersionStore open(HeapStateFile on) {
        return new VersionStore(on, on.heads(), 0, BlockSizes.DEFAULT, () -> now);
    }

    private void put(String key, int valueBytes) {
        revision++;
        store.put(key.getBytes(UTF_8), new Version(revision, 0, revision, 1, 0, new byte[valueBytes]));
        existing.put(key, valueBytes);
    }

    private void delete(String key) {
        if (existing.remove(key) != null) {
            store.put(key.getBytes(UTF_8), Version.tombstone(++revision, 0));
        }
    }

    /** Compacts at a new revision that deletes nothing. Frees no space yet. */
    private void compactEverything() {
        put("last", 0);
        store.publish(revision);
        store.save();
        now += MINUTE;
    }

    private void freeSpace() {
        while (store.compact(STEP_VERSIONS)) {
            // the next step continues
        }
    }

    private long liveBytes() {
        return existing.entrySet().stream()
                .mapToLong(each -> 24L + each.getKey().length() + each.getValue())
                .sum();
    }

    private long liveIndexBytes() {
        return existing.keySet().stream()
                .mapToLong(key -> KeyIndex.bytesOf(1, key.length()))
                .sum();
    }

    /** The size of an index if its keys shared no prefixes. */
    private static long unpackedBytes(VersionStore of) {
        long bytes = 0;
        byte[] previous = {};
        for (VersionCursor all = of.versions(previous, Long.MAX_VALUE, null); all.next(); previous = all.key()) {
            bytes += Arrays.equals(previous, all.key()) ? KeyIndex.CHANGE_BYTES : KeyIndex.bytesOf(1, all.key().length);
        }
        return bytes;
    }

    /** Opens a copy of the file, as after a crash right after a checkpoint, and checks that it has the same keys. */
    private VersionStore checkRestart() {
        store.save();
        VersionStore restarted = open(file.copy());
        Map<String, Integer> found = new TreeMap<>();
        VersionCursor all = restarted.range(new byte[0], null);
        while (all.next()) {
            found.put(new String(all.key(), UTF_8), all.info().valueBytes());
        }
        assertThat(found).isEqualTo(existing);
        restarted.publish(0);
        return restarted;
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Long.getLong("paxoskv.storage.patterns", 12));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void blocksAndIndexStayWithinAFactorOfTheLiveData(long seed) {
        Random random = new Random(seed);
        List<Client> clients = new ArrayList<>();
        for (int i = random.nextInt(3); i >= 0; i--) {
            clients.add(Client.random(i, random));
        }
        for (int round = 0; round < ROUNDS; round++) {
            write(clients, random);
            compactEverything();
            if (random.nextInt(3) == 0) {
                interruptCompaction(random);
            }
            while (store.compact(STEP_VERSIONS)) {
                if (random.nextInt(3) == 0) {
                    checkRestart();
                }
            }
            VersionStore restarted = checkRestart();
            assertThat(file.bytes()).as("blocks of %s", clients).isLessThan(3 * liveBytes());
            assertThat(unpackedBytes(store)).as("index of %s", clients).isLessThan(2 * liveIndexBytes());
            assertThat(unpackedBytes(restarted)).as("after a start").isLessThan(3 * liveIndexBytes());
        }
        store.reclaim(true, Integer.MAX_VALUE);
        freeSpace();
        assertThat(unpackedBytes(store)).isEqualTo(liveIndexBytes());
        assertThat(checkRestart().versionCount()).isEqualTo(existing.size());
    }

    private void write(List<Client> clients, Random random) {
        TreeMap<Integer, List<String>> deletions = new TreeMap<>();
        for (int i = 0; i < WRITES_PER_ROUND; i++) {
            Client client = clients.get(random.nextInt(clients.size()));
            boolean overwrites = random.nextInt(100) < client.overwritePercent();
            String key = client.prefix() + (overwrites ? "-" + random.nextInt(20) : "/" + revision);
            put(key, client.valueBytes() + random.nextInt(client.valueBytes() / 4 + 1));
            if (random.nextInt(100) < client.deletePercent()) {
                deletions
                        .computeIfAbsent(i + client.queueLength(), _ -> new ArrayList<>())
                        .add(key);
            }
            deletions.getOrDefault(i, List.of()).forEach(this::delete);
        }
    }

    /** In the middle of the work, the node may restart, and clients delete more and compact again. */
    private void interruptCompaction(Random random) {
        for (int steps = random.nextInt(8); steps > 0; steps--) {
            store.compact(STEP_VERSIONS);
        }
        if (random.nextBoolean()) {
            store.save();
            store = open(file);
        }
        List.copyOf(existing.keySet()).stream()
                .filter(_ -> random.nextInt(4) > 0)
                .forEach(this::delete);
        compactEverything();
    }

    @Test
    void nothingRemainsOfKeysThatWereDeletedAtOnce() {
        for (int i = 0; i < 1_000; i++) {
            put("job/" + i, 100);
            delete("job/" + i);
        }
        compactEverything();
        freeSpace();
        assertThat(store.versionCount()).isOne();
        assertThat(checkRestart().versionCount()).isOne();
    }

    /** A member whose index is full rejects writes, so it publishes no view that could update the size. */
    @Test
    void theSizeOfTheIndexFallsWithoutAnotherWrite() {
        for (int i = 0; i < 1_000; i++) {
            put("key/" + i, 0);
        }
        List.copyOf(existing.keySet()).forEach(this::delete);
        compactEverything();
        assertThat(store.indexBytes()).isGreaterThan(10_000);
        freeSpace();
        assertThat(store.indexBytes()).isLessThan(200);
    }

    /** Writes 3 MB, and deletes one key in each block. */
    private void deleteFewKeys() {
        for (int i = 0; i < 3_000; i++) {
            put("key/" + i, 1_000);
        }
        for (int i = 0; i < 3_000; i += 8) {
            delete("key/" + i);
        }
        compactEverything();
        file.writtenBytes = 0;
    }

    @Test
    void aMemberWithSpaceCopiesNothingForFewDeadVersions() {
        deleteFewKeys();
        freeSpace();
        assertThat(file.writtenBytes).isZero();
    }

    @Test
    void aMemberWithoutSpaceFreesEverythingButCopiesLittleBetweenTwoCheckpoints() {
        deleteFewKeys();
        freeSpace();
        store.reclaim(true, 1_000_000);
        for (int checkpoints = 0; checkpoints < 5; checkpoints++) {
            file.writtenBytes = 0;
            freeSpace();
            assertThat(file.writtenBytes).isLessThan(1_020_000);
            checkRestart();
        }
        assertThat(checkRestart().versionCount()).isEqualTo(existing.size());
    }

    @Test
    void aMemberWithoutSpaceForCopiesMakesOnlyThoseThatFreeMuch() {
        deleteFewKeys();
        store.reclaim(true, 10_000);
        freeSpace();
        assertThat(file.writtenBytes).isZero();
    }
}
