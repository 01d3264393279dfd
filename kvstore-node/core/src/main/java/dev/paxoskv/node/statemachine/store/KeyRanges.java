package dev.paxoskv.node.statemachine.store;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A set of keys, as ranges in order. Ranges that touch are merged. Immutable. */
public final class KeyRanges {
    private static final Comparator<KeyRange> BY_START = Comparator.comparing(KeyRange::from, Keys.ORDER);

    private final List<KeyRange> ranges;

    /** The union of ranges that are not empty. */
    public KeyRanges(Stream<KeyRange> parts) {
        List<KeyRange> merged = new ArrayList<>();
        parts.sorted(BY_START).forEachOrdered(next -> {
            boolean touches = !merged.isEmpty() && merged.getLast().touches(next);
            merged.add(touches ? merged.removeLast().union(next) : next);
        });
        ranges = List.copyOf(merged);
    }

    public static KeyRanges union(Collection<KeyRanges> sets) {
        return new KeyRanges(sets.stream().flatMap(set -> set.ranges.stream()));
    }

    /** The number of ranges. */
    public int size() {
        return ranges.size();
    }

    /** The range that contains a key; null if the key is not in the set. */
    public @Nullable KeyRange around(byte[] key) {
        int floor = floor(key);
        return floor >= 0 && Keys.isBefore(key, ranges.get(floor).to()) ? ranges.get(floor) : null;
    }

    /** The parts of a range that are in the set, in order. */
    public Stream<KeyRange> within(KeyRange range) {
        return ranges.subList(Math.max(0, floor(range.from())), ranges.size()).stream()
                .takeWhile(each -> Keys.isBefore(each.from(), range.to()))
                .map(range::intersection)
                .filter(part -> !part.isEmpty());
    }

    /** The index of the last range that does not start after a key; -1 if there is none. */
    private int floor(byte[] key) {
        int found = Collections.binarySearch(ranges, new KeyRange(key, null), BY_START);
        return found >= 0 ? found : -found - 2;
    }

    public List<KeyRange> toList() {
        return ranges;
    }
}
