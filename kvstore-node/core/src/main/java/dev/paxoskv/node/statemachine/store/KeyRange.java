package dev.paxoskv.node.statemachine.store;

import org.jspecify.annotations.Nullable;

/**
 * The keys that a request's {@code key} and {@code range_end} name.
 *
 * @param from the first key
 * @param to the end, exclusive; null for no end
 */
public record KeyRange(byte[] from, byte @Nullable [] to) {

    /** Returns whether an end stands for a single key. Check this first, because a single key needs no range. */
    public static boolean isSingle(byte[] rangeEnd) {
        return rangeEnd.length == 0;
    }

    /** An empty end stands for a single key, and a single zero byte for all keys from the first one on. */
    public static KeyRange of(byte[] key, byte[] rangeEnd) {
        if (isSingle(rangeEnd)) {
            return new KeyRange(key, Keys.successor(key));
        }
        boolean endless = rangeEnd.length == 1 && rangeEnd[0] == 0;
        return new KeyRange(key, endless ? null : rangeEnd);
    }

    /** All keys that start with a prefix. */
    public static KeyRange ofPrefix(byte[] prefix) {
        return of(prefix, Keys.prefixEnd(prefix));
    }

    /** The keys that are in both ranges. */
    public KeyRange intersection(KeyRange other) {
        return new KeyRange(
                Keys.compare(from, other.from) > 0 ? from : other.from,
                to != null && Keys.isBefore(to, other.to) ? to : other.to);
    }

    public boolean isEmpty() {
        return !Keys.isBefore(from, to);
    }

    /** Whether this range contains the first key of a range that does not start before it, or ends there. */
    public boolean touches(KeyRange next) {
        return to == null || Keys.compare(next.from, to) <= 0;
    }

    /** The range from the start of this one to the later end, if they {@linkplain #touches touch}. */
    public KeyRange union(KeyRange next) {
        return new KeyRange(from, next.to != null && Keys.isBefore(next.to, to) ? to : next.to);
    }
}
