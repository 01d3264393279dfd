package dev.paxoskv.node.packed;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the map with a TreeMap. The system property {@code paxoskv.packed.seeds} sets the number of seeds. */
@Tag("ci")
class PackedMapTest {
    private static final byte[] FIRST = {};

    /** The first byte of a value is the time of its end. */
    private static final Lifetimes FIRST_BYTE = (bytes, at) -> bytes[at];

    private final PackedMap map = new PackedMap(FIRST_BYTE, new OverwrittenPages());
    private final TreeMap<byte[], byte[]> model = new TreeMap<>(Arrays::compareUnsigned);
    private Random random = new Random(0);
    private int longestKey;

    private record Frozen(Snapshot snapshot, TreeMap<byte[], byte[]> model) {}

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("paxoskv.packed.seeds", 8));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void behavesLikeASortedMapWithSnapshots(long seed) {
        random = new Random(seed);
        longestKey = List.of(12, 300, 5_000, 66_000).get((int) (seed % 4));
        long emptyBytes = map.bytes();
        List<Frozen> frozen = new ArrayList<>();
        for (int round = 0; round < 60; round++) {
            int removePercent = round % 30 < 18 ? 15 : 90;
            change(removePercent);
            frozen.add(new Frozen(map.freeze(), new TreeMap<>(model)));
            shrinkCompletely();
            check(map, model);
            while (frozen.size() > random.nextInt(8)) {
                checkAndClose(frozen.remove(random.nextInt(frozen.size())));
            }
        }
        frozen.forEach(this::checkAndClose);
        model.keySet().forEach(map::remove);
        assertThat(usedBytes()).as("no page is lost").isEqualTo(emptyBytes);
    }

    private long usedBytes() {
        shrinkCompletely();
        return map.slabs.usedBytes();
    }

    private void shrinkCompletely() {
        for (int steps = 0; map.shrink(); steps++) {
            assertThat(steps).isLessThan(10_000);
        }
    }

    /** Many keys are prefixes of others, or differ late. */
    private byte[] key() {
        byte[] key = new byte[random.nextInt(random.nextInt(20) == 0 ? longestKey : 12)];
        for (int i = 0; i < Math.min(key.length, 10); i++) {
            key[key.length % 2 == 0 ? i : key.length - 1 - i] = (byte) (random.nextInt(4) - 1);
        }
        return key;
    }

    private void change(int removePercent) {
        boolean inOrder = random.nextBoolean();
        byte end = (byte) (random.nextBoolean() ? -1 : random.nextInt(10));
        byte[] key = key();
        for (int i = random.nextInt(1_000); i > 0; i--) {
            boolean removes = random.nextInt(100) < removePercent;
            byte[] next = inOrder ? model.higherKey(key) : removes ? model.ceilingKey(key()) : null;
            key = next == null ? key() : next;
            if (random.nextBoolean()) {
                assertThat(map.get(key)).isEqualTo(model.get(key));
            }
            if (removes) {
                assertThat(map.remove(key)).isEqualTo(model.remove(key) != null);
            } else {
                byte[] value = new byte[1 + random.nextInt(random.nextInt(20) == 0 ? 300 : 9)];
                random.nextBytes(value);
                value[0] = end;
                map.put(key, value);
                model.put(key, value);
            }
        }
    }

    private void checkAndClose(Frozen frozen) {
        check(frozen.snapshot, frozen.model);
        frozen.snapshot.close();
        assertThat(frozen.snapshot.retain()).isFalse();
    }

    private void check(PackedView view, NavigableMap<byte[], byte[]> expected) {
        checkRows(view.cursor(FIRST, null), expected, Cursor.ALL);
        assertThat(view.count(FIRST, null)).isEqualTo(alive(expected));
        byte[] from = key();
        byte[] to = key();
        SortedMap<byte[], byte[]> range = expected.subMap(from, Arrays.compareUnsigned(from, to) < 0 ? to : from);
        int time = random.nextInt(10);
        checkRows(new Cursor(view, from, to, time), range, time);
        assertThat(view.count(from, to)).isEqualTo(alive(range));
        for (int i = 0; i < 50; i++) {
            byte[] key = key();
            Row floor = view.floor(key);
            assertThat(view.get(key)).isEqualTo(expected.get(key));
            assertThat(floor == null ? null : floor.key()).isEqualTo(expected.floorKey(key));
        }
    }

    private static long alive(Map<byte[], byte[]> rows) {
        return rows.values().stream().filter(value -> value[0] < 0).count();
    }

    private static void checkRows(Cursor cursor, Map<byte[], byte[]> expected, long time) {
        List<ByteBuffer> wanted = new ArrayList<>();
        List<ByteBuffer> found = new ArrayList<>();
        expected.forEach((key, value) -> addIfAlive(wanted, key, value, time));
        while (cursor.next()) {
            addIfAlive(found, cursor.key(0), cursor.value(), time);
        }
        assertThat(found).isEqualTo(wanted);
        assertThat(cursor.next()).isFalse();
    }

    private static void addIfAlive(List<ByteBuffer> rows, byte[] key, byte[] value, long time) {
        if (value[0] < 0 || value[0] > time) {
            rows.add(ByteBuffer.wrap(key));
            rows.add(ByteBuffer.wrap(value));
        }
    }

    private static byte[] scattered(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number * 0x9E3779B1).array();
    }

    private void fill(int rows) {
        for (int i = 0; i < rows; i++) {
            map.put(scattered(i), new byte[100]);
        }
    }

    @Test
    void aSnapshotThatIsNeverClosedKeepsOneCopyAtMost() {
        fill(5_000);
        long bytes = usedBytes();
        Snapshot forever = map.freeze();
        for (int i = 0; i < 50_000; i++) {
            try (Snapshot _ = map.freeze()) {
                map.put(scattered(i % 5_000), new byte[100]);
            }
        }
        assertThat(usedBytes()).isEqualTo(2 * bytes);
        forever.close();
        assertThat(usedBytes()).isEqualTo(bytes);
    }

    @Test
    void memoryComesBackAfterScatteredRemovals() {
        fill(100_000);
        long full = map.bytes();
        for (int i = 10_000; i < 100_000; i++) {
            map.remove(scattered(i));
        }
        shrinkCompletely();
        assertThat(map.bytes()).isLessThan(full / 6);
        for (int i = 0; i < 10_000; i++) {
            assertThat(map.get(scattered(i))).hasSize(100);
        }
    }
}
