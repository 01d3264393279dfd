package dev.paxoskv.node.packed;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Compares two homes for the same packed leaves: slots in large arrays, and one array each, which needs no code to reuse space.
 * Keys have 40 bytes, of which 16 are random, and values the 16 bytes of a usual index entry. This is not a test. It needs only
 * the JDK, so that it also builds as a native executable.
 *
 * <p>Arguments: {@code slabs} or {@code arrays}, and the number of keys.
 */
final class LayoutBenchmark {
    private static final byte[] PREFIX = "/registry/pods/team/web-".getBytes(UTF_8);
    private static final int OPERATIONS = 500_000;

    private LayoutBenchmark() {}

    private interface Layout {
        void put(byte[] key, byte[] value);

        byte @Nullable [] get(byte[] key);
    }

    /** Takes a snapshot after each 64 changes, as a busy applier does. */
    private static final class InSlabs implements Layout {
        private final PackedMap map = new PackedMap();
        private Snapshot shared = map.freeze();
        private int changes;

        @Override
        public void put(byte[] key, byte[] value) {
            map.put(key, value);
            if (++changes % 64 == 0) {
                shared.close();
                map.shrink();
                shared = map.freeze();
            }
        }

        @Override
        public byte @Nullable [] get(byte[] key) {
            return map.get(key);
        }
    }

    /** Copies a leaf for each change. It has neither counts nor snapshots of the levels above, which favors it. */
    private static final class InArrays implements Layout {
        private final NavigableMap<byte[], byte[]> leaves = new TreeMap<>(Arrays::compareUnsigned);
        private final Patch patch = new Patch();

        InArrays() {
            store(Page.NO_BYTES, List.of());
        }

        private static Page open(byte[] leaf) {
            Page page = new Page();
            page.bytes = leaf;
            page.end = leaf.length;
            return page;
        }

        private void store(byte[] limit, List<Row> rows) {
            patch.clear().add(rows);
            leaves.put(
                    limit,
                    ByteBuffer.allocate(Page.HEADER_BYTES + patch.size)
                            .put(Page.COUNT, (byte) rows.size())
                            .put(Page.HEADER_BYTES, patch.bytes, 0, patch.size)
                            .array());
        }

        @Override
        public void put(byte[] key, byte[] value) {
            Map.Entry<byte[], byte[]> leaf = Objects.requireNonNull(leaves.floorEntry(key));
            Page page = open(leaf.getValue());
            boolean replaces = page.seek(key);
            patch.clear().add(key, page.sharedWithPrevious, value);
            if (!replaces && page.at < page.end) {
                patch.addMoved(page, page.sharedWithCurrent, key);
            }
            byte[] copy = ByteBuffer.allocate(page.at + patch.size + page.end - page.nextAt)
                    .put(page.bytes, 0, page.at)
                    .put(patch.bytes, 0, patch.size)
                    .put(page.bytes, page.nextAt, page.end - page.nextAt)
                    .array();
            copy[Page.COUNT] = (byte) (page.count() + (replaces ? 0 : 1));
            leaves.put(leaf.getKey(), copy);
            if (copy[Page.COUNT] > PackedMap.MOST_ROWS) {
                List<Row> rows = open(copy).rows();
                int half = rows.size() / 2;
                store(leaf.getKey(), rows.subList(0, half));
                store(rows.get(half).key(), rows.subList(half, rows.size()));
            }
        }

        @Override
        public byte @Nullable [] get(byte[] key) {
            Page page = open(Objects.requireNonNull(leaves.floorEntry(key)).getValue());
            return page.seek(key) ? page.value() : null;
        }
    }

    private static byte[] key(long number) {
        byte[] key = Arrays.copyOf(PREFIX, 40);
        long bits = number * 0x9E3779B97F4A7C15L;
        bits = (bits ^ (bits >>> 31)) * 0x9E3779B97F4A7C15L;
        for (int i = PREFIX.length; i < key.length; i++, bits <<= 4) {
            key[i] = (byte) ('a' + (bits >>> 60));
        }
        return key;
    }

    private static long nanosOfEach(int times, IntConsumer work) {
        long start = System.nanoTime();
        for (int i = 0; i < times; i++) {
            work.accept(i);
        }
        return (System.nanoTime() - start) / times;
    }

    private static long liveBytes() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    public static void main(String[] arguments) {
        int keys = Integer.parseInt(arguments[1]);
        long empty = liveBytes();
        Layout layout = arguments[0].equals("slabs") ? new InSlabs() : new InArrays();
        Random random = new Random(1);
        long insert = nanosOfEach(keys, i -> layout.put(key(i), new byte[16]));
        long update = nanosOfEach(OPERATIONS, _ -> layout.put(key(random.nextInt(keys)), new byte[16]));
        long collection = nanosOfEach(1, _ -> System.gc());
        long bytes = (liveBytes() - empty) / keys;
        long get = nanosOfEach(OPERATIONS, _ -> Objects.requireNonNull(layout.get(key(random.nextInt(keys)))));
        System.out.println(
                arguments[0] + ", " + keys + " keys: insert " + insert + " ns, update " + update + " ns, get " + get
                        + " ns, " + bytes + " bytes a key, full collection " + collection / 1_000_000 + " ms");
    }
}
