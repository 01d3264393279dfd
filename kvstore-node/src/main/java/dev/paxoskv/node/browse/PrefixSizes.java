package dev.paxoskv.node.browse;

import dev.paxoskv.node.statemachine.Quota;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Finds what takes the most space below a prefix. The index counts the keys of a range at once, but has no sums of sizes. So if
 * there are many keys, this class reads runs of keys that are spread evenly over each group, and extrapolates. It reads no values.
 */
public final class PrefixSizes {
    /** Up to this number of keys, the sizes are exact. */
    static final int EXACT_KEYS = 100_000;

    /** The limit for the groups that are looked at. A single key is one step. */
    private static final int MAX_STEPS = 200_000;

    private static final int STEPS_OF_FOLDER = 10;
    private static final int LEAST_SAMPLE = 8;
    private static final int RUN = 1024;

    /** Keys that only differ after this number of bytes are not told apart when a run is placed. */
    private static final int MAX_DEPTH = 256;

    private static final Comparator<Group> BY_BYTES =
            Comparator.comparingLong(group -> group.size().bytes());

    private final ReadView view;
    private final long allKeys;

    /** A number of keys, and the size of these keys and their current values. */
    public record Size(long keys, long bytes, boolean estimated) {
        private static final Size NONE = new Size(0, 0, false);

        private Size plus(Size other) {
            return new Size(keys + other.keys, bytes + other.bytes, estimated || other.estimated);
        }
    }

    /** A folder or a key with its size. */
    public record Group(Place place, Size size) {}

    /**
     * The result.
     *
     * @param largest the largest first
     * @param complete false if there are too many groups: the later ones are then only in the total
     */
    public record Report(long revision, Size total, List<Group> largest, boolean complete, List<Quota> quotas) {}

    private PrefixSizes(ReadView view, long allKeys) {
        this.view = view;
        this.allKeys = allKeys;
    }

    /** Returns at most {@code limit} groups. */
    public static Report read(ReadView view, Grouping grouping, int limit) {
        try (ReadView.Hold _ = view.hold()) {
            return new PrefixSizes(view, ReadableKeys.count(view, KeyRange.ofPrefix(grouping.prefix())))
                    .read(grouping, limit);
        }
    }

    private Report read(Grouping grouping, int limit) {
        KeyRange all = KeyRange.ofPrefix(grouping.prefix());
        ReadableKeys walk = new ReadableKeys(view, all);
        PriorityQueue<Group> largest = new PriorityQueue<>(BY_BYTES);
        Size total = Size.NONE;
        VersionCursor at = walk.next();
        for (int steps = 0; at != null && steps < MAX_STEPS; at = walk.next()) {
            Place place = grouping.groupOf(at.key());
            Size size = place.prefix() ? size(place.range()) : new Size(1, bytes(at), false);
            if (place.prefix()) {
                walk.skipTo(place.range().to());
            }
            steps += place.prefix() ? STEPS_OF_FOLDER : 1;
            total = total.plus(size);
            largest.add(new Group(place, size));
            if (largest.size() > limit) {
                largest.remove();
            }
        }
        if (at != null) {
            total = total.plus(size(new KeyRange(at.key(), all.to())));
        }
        return new Report(
                view.revision(),
                total,
                largest.stream().sorted(BY_BYTES.reversed()).toList(),
                at == null,
                view.readableQuotas());
    }

    private Size size(KeyRange range) {
        return view.authorization().readable(range).stream()
                .map(this::sizeOfReadable)
                .reduce(Size.NONE, Size::plus);
    }

    private Size sizeOfReadable(KeyRange range) {
        long keys = view.count(range.from(), range.to());
        long sample = Math.max(LEAST_SAMPLE, keys * EXACT_KEYS / Math.max(1, allKeys));
        if (sample >= keys) {
            return run(range, keys);
        }
        long runs = Math.ceilDiv(sample, RUN);
        Size seen = Size.NONE;
        for (long i = 0; i < runs; i++) {
            seen = seen.plus(run(from(range, keys * i / runs), sample / runs));
        }
        return new Size(keys, Math.round((double) seen.bytes() * keys / seen.keys()), true);
    }

    private Size run(KeyRange range, long limit) {
        VersionCursor cursor = view.cursor(range.from(), range.to());
        long keys = 0;
        long bytes = 0;
        for (; keys < limit && cursor.next(); keys++) {
            bytes += bytes(cursor);
        }
        return new Size(keys, bytes, false);
    }

    private static long bytes(VersionCursor at) {
        return (long) at.key().length + at.info().valueBytes();
    }

    /** The range without about its first keys. Finds the start byte by byte, with a binary search over counts. */
    private KeyRange from(KeyRange range, long skipped) {
        byte[] start = {};
        while (start.length < MAX_DEPTH && skipped - countBefore(range, start) > RUN / 4) {
            start = Keys.successor(start);
            int last = start.length - 1;
            for (int bit = 0x80; bit > 0; bit >>= 1) {
                start[last] = (byte) (start[last] | bit);
                if (countBefore(range, start) > skipped) {
                    start[last] = (byte) (start[last] & ~bit);
                }
            }
        }
        return range.intersection(new KeyRange(start, null));
    }

    private long countBefore(KeyRange range, byte[] key) {
        KeyRange before = range.intersection(new KeyRange(range.from(), key));
        return before.isEmpty() ? 0 : view.count(before.from(), before.to());
    }
}
