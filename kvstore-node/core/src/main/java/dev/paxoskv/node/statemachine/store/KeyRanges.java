package dev.paxoskv.node.statemachine.store;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** A set of keys, as ranges. Ranges that touch are merged, so a range that several of them cover together is contained. Immutable. */
public final class KeyRanges {
    private final NavigableMap<byte[], KeyRange> byStart = new TreeMap<>(Keys.ORDER);

    /** The union of ranges that are not empty. */
    public KeyRanges(List<KeyRange> ranges) {
        KeyRange last = null;
        for (KeyRange next : ranges.stream()
                .sorted(Comparator.comparing(KeyRange::from, Keys.ORDER))
                .toList()) {
            last = last != null && last.touches(next) ? last.union(next) : next;
            byStart.put(last.from(), last);
        }
    }

    /** Whether all keys of a range are in the set. An empty range counts as its first key. */
    public boolean contains(KeyRange range) {
        Map.Entry<byte[], KeyRange> candidate = byStart.floorEntry(range.from());
        return candidate != null && candidate.getValue().contains(range);
    }

    /**
     * Whether all of some keys are in the set. Looks up one key for each range, however many keys there are.
     *
     * @param ceiling returns the first of them that is not before a key
     */
    public boolean containsAll(Function<byte[], Optional<byte[]>> ceiling) {
        byte[] next = ceiling.apply(new byte[0]).orElse(null);
        while (next != null) {
            Map.Entry<byte[], KeyRange> candidate = byStart.floorEntry(next);
            if (candidate == null || !Keys.isBefore(next, candidate.getValue().to())) {
                return false;
            }
            byte[] end = candidate.getValue().to();
            next = end == null ? null : ceiling.apply(end).orElse(null);
        }
        return true;
    }

    /** The parts of a range that are in the set, in order. */
    public List<KeyRange> within(KeyRange range) {
        byte[] floor = byStart.floorKey(range.from());
        return byStart.tailMap(floor == null ? range.from() : floor, true).values().stream()
                .takeWhile(each -> Keys.isBefore(each.from(), range.to()))
                .map(range::intersection)
                .filter(part -> !part.isEmpty())
                .toList();
    }
}
