package dev.paxoskv.node.data.storage.versions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.statemachine.store.StateView;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the store with a plain map of all versions, with open views, rollbacks, compaction, restarts and caches of all sizes.
 * The system property {@code paxoskv.packed.seeds} sets the number of seeds.
 */
@Tag("ci")
class VersionStorePropertiesTest {
    private static final long MINUTE = 60_000_000_000L;
    private static final byte[] FIRST_KEY = {};
    private static final BlockSizes SIZES = new BlockSizes(1 << 10, 16, 8);

    private final HeapStateFile file = new HeapStateFile();
    private final NavigableMap<String, NavigableMap<Long, Version>> model = new TreeMap<>();
    private final List<Open> open = new ArrayList<>();
    private Random random = new Random(0);
    private long now;
    private long revision;
    private long compacted;
    private VersionStore store = start(0);

    /** A view, and a cursor over all its keys that has made its first step. */
    private record Open(StateView view, long revision, long compacted, VersionCursor begun) {}

    private VersionStore start(int cacheBytes) {
        return new VersionStore(file, file.heads(), cacheBytes, SIZES, () -> now);
    }

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("paxoskv.packed.seeds", 6));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachViewShowsItsRevisions(long seed) {
        random = new Random(seed);
        int cacheBytes = List.of(0, 1 << 16, 1 << 22).get((int) (seed % 3));
        store = start(cacheBytes);
        for (int round = 1; round <= 50; round++) {
            writeOrRollBack();
            compacted = random.nextInt(4) == 0 ? random.nextLong(compacted, revision + 1) : compacted;
            openView();
            store.save();
            now += MINUTE;
            for (int steps = random.nextInt(200); steps > 0 && store.compact(50); steps--) {
                assertThat(store.cacheBytes()).isLessThanOrEqualTo(cacheBytes + cacheBytes / 4);
            }
            store.checkInvariants();
            boolean restarts = round % 17 == 0;
            while (open.size() > (restarts ? 0 : random.nextInt(6))) {
                checkAndClose(open.remove(random.nextInt(open.size())));
            }
            if (restarts) {
                long deletionBytes = store.deletionBytes();
                store = start(cacheBytes);
                openView();
                assertThat(store.deletionBytes()).isEqualTo(deletionBytes);
            }
        }
    }

    private String key() {
        int number = random.nextInt(List.of(3, 100, 4_000).get(random.nextInt(3)));
        return number + "x".repeat(number % 97 == 0 ? 400 : 0);
    }

    private void writeOrRollBack() {
        long before = revision;
        int kind = random.nextInt(4);
        if (kind < 2) {
            store.mark();
        }
        boolean sweeps = random.nextInt(5) == 0;
        String key = key();
        for (int i = random.nextInt(1_200); i > 0; i--) {
            key = sweeps ? Objects.requireNonNullElse(model.higherKey(key), "0") : key();
            write(key, sweeps || random.nextInt(4) == 0);
        }
        check(store, revision);
        if (kind == 0) {
            store.rollback();
            revision = before;
            model.values().forEach(versions -> versions.tailMap(before, false).clear());
        }
        store.commit();
    }

    private void write(String key, boolean deletes) {
        Version old = expected(key, revision);
        if (old != null || !deletes) {
            revision++;
            byte[] value = new byte[random.nextInt(random.nextInt(300) == 0 ? 40_000 : 80)];
            random.nextBytes(value);
            long lease = random.nextBoolean() ? 0 : random.nextLong();
            Version version = deletes
                    ? Version.tombstone(revision, 0)
                    : new Version(
                            revision,
                            random.nextInt(200),
                            old == null ? revision : old.createRevision(),
                            old == null ? 1 : old.version() + 1,
                            lease,
                            value);
            store.put(key.getBytes(UTF_8), version);
            model.computeIfAbsent(key, _ -> new TreeMap<>()).put(revision, version);
        }
    }

    private @Nullable Version expected(String key, long at) {
        Map.Entry<Long, Version> found =
                model.getOrDefault(key, new TreeMap<>()).floorEntry(at);
        return found == null || found.getValue().isTombstone() ? null : found.getValue();
    }

    private List<Object> expectedFrom(String from, long at) {
        List<Object> all = new ArrayList<>();
        for (String key : model.tailMap(from).keySet()) {
            Version version = expected(key, at);
            if (version != null) {
                all.add(List.of(key, version.info(), version.value().length, version));
            }
        }
        return all;
    }

    private static List<Object> rest(VersionCursor cursor) {
        List<Object> all = new ArrayList<>();
        while (cursor.next()) {
            all.add(List.of(new String(cursor.key(), UTF_8), cursor.info(), cursor.valueBytes(), cursor.version()));
        }
        return all;
    }

    private void openView() {
        StateView view = store.publish(compacted);
        assertThat(view.enter()).isTrue();
        VersionCursor begun = view.range(FIRST_KEY, null);
        begun.next();
        open.add(new Open(view, revision, compacted, begun));
    }

    private void checkAndClose(Open held) {
        assertThat(rest(held.begun))
                .isEqualTo(expectedFrom("", held.revision).stream().skip(1).toList());
        check(held.view, held.revision);
        long older = random.nextBoolean() ? held.compacted : random.nextLong(held.compacted, held.revision + 1);
        check(held.view.at(older), older);
        String key = key();
        List<Version> history = new ArrayList<>();
        VersionCursor versions = held.view.versions(key.getBytes(UTF_8), Long.MAX_VALUE, (key + '\0').getBytes(UTF_8));
        while (versions.next() && versions.info().modRevision() > held.compacted) {
            history.add(versions.version());
        }
        assertThat(history.reversed())
                .isEqualTo(List.copyOf(model.getOrDefault(key, new TreeMap<>())
                        .subMap(held.compacted + 1, held.revision + 1)
                        .values()));
        held.view.exit();
    }

    private void check(StateView view, long at) {
        String from = key();
        List<Object> expected = expectedFrom(from, at);
        assertThat(rest(view.range(from.getBytes(UTF_8), null))).isEqualTo(expected);
        assertThat(view.count(from.getBytes(UTF_8), null)).isEqualTo(expected.size());
        assertThat(view.count(FIRST_KEY, from.getBytes(UTF_8))).isEqualTo(view.size() - expected.size());
        for (int i = 0; i < 20; i++) {
            String key = key();
            assertThat(view.get(key.getBytes(UTF_8))).isEqualTo(expected(key, at));
        }
    }
}
