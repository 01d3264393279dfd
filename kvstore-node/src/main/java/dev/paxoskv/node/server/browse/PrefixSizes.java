package dev.paxoskv.node.server.browse;

import dev.paxoskv.node.statemachine.Quota;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Finds what takes the most space below a prefix. It visits each key in the index, which is in memory, and reads no values. A
 * sample would be faster, but its error has no useful limit, because one value can be larger than a hundred thousand others.
 */
public final class PrefixSizes {
    private static final Comparator<Group> BY_BYTES =
            Comparator.comparingLong(group -> group.size().bytes());

    /** A number of keys, and the size of these keys and their current values. */
    public record Size(long keys, long bytes) {}

    /** A folder or a key with its size. */
    public record Group(Place place, Size size) {}

    /** The result, with the largest group first. */
    public record Report(long revision, Size total, List<Group> largest, List<Quota> quotas) {}

    private PrefixSizes() {}

    /**
     * Returns at most {@code limit} groups.
     *
     * @param beforeKey its exception ends the read
     */
    public static Report read(ReadView view, Grouping grouping, int limit, Runnable beforeKey) {
        try (ReadView.Hold _ = view.hold()) {
            ReadableKeys walk = new ReadableKeys(view, KeyRange.ofPrefix(grouping.prefix()));
            PriorityQueue<Group> largest = new PriorityQueue<>(BY_BYTES);
            Size total = new Size(0, 0);
            VersionCursor at = walk.next();
            while (at != null) {
                Place place = grouping.groupOf(at.key());
                byte[] end = place.range().to();
                long keys = 0;
                long bytes = 0;
                for (; at != null && Keys.isBefore(at.key(), end); at = walk.next()) {
                    beforeKey.run();
                    keys++;
                    bytes += at.key().length + at.valueBytes();
                }
                total = new Size(total.keys() + keys, total.bytes() + bytes);
                largest.add(new Group(place, new Size(keys, bytes)));
                if (largest.size() > limit) {
                    largest.remove();
                }
            }
            return new Report(
                    view.revision(),
                    total,
                    largest.stream().sorted(BY_BYTES.reversed()).toList(),
                    view.readableQuotas());
        }
    }
}
