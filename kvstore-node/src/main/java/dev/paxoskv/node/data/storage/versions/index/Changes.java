package dev.paxoskv.node.data.storage.versions.index;

/** Encodes a change in a long: its number, the size of its value, and whether it deleted the key. Keeps their order. */
public final class Changes {
    /** The result for a key without a change. */
    public static final long NONE = 0;

    /** The bits for the size and the deletion. That leaves 49 bits for the number. */
    private static final int DETAIL_BITS = 14;

    /** A larger value counts as this size. It is a block by itself, so compaction does not need its size. */
    public static final int MOST_VALUE_BYTES = (1 << (DETAIL_BITS - 1)) - 1;

    private Changes() {}

    static long of(long number, int valueBytes, boolean live) {
        return of(number, 2L * Math.min(valueBytes, MOST_VALUE_BYTES) + (live ? 0 : 1));
    }

    static long of(long number, long details) {
        return number << DETAIL_BITS | details;
    }

    public static long number(long change) {
        return change >>> DETAIL_BITS;
    }

    /** Returns all but the number. */
    static long details(long change) {
        return change & ((1 << DETAIL_BITS) - 1);
    }

    /** Returns the size of the value, but at most {@link #MOST_VALUE_BYTES}. */
    public static int valueBytes(long change) {
        return (int) details(change) >>> 1;
    }

    /** Returns whether a change created or replaced a value. False for {@link #NONE}. */
    public static boolean isLive(long change) {
        return change != NONE && (change & 1) == 0;
    }
}
