package dev.paxoskv.node.packed;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Visits the rows of a range in order. It copies one leaf at a time, and searches for the next one by its key. So it holds no
 * space of the map, and the map may change between its steps. Not thread-safe.
 */
public final class Cursor {
    /** The time before all others: nothing is skipped. */
    public static final long ALL = -1;

    private final Source source;
    private final byte @Nullable [] to;
    private final long time;
    private byte[] from;
    private Page leaf = new Page();
    private byte[] key = Page.NO_BYTES;
    private boolean ended;

    /** Where the leaves come from. */
    @FunctionalInterface
    public interface Source {
        /** Gives a cursor its next leaf, with {@link PackedView#fill}. Returns false if there is none. */
        boolean fill(Cursor cursor);
    }

    /**
     * Creates a cursor before the first row.
     *
     * @param to the exclusive end, or null for none
     * @param time the cursor may skip leaves in which all rows had {@linkplain Lifetimes ended} at this time
     */
    public Cursor(Source source, byte[] from, byte @Nullable [] to, long time) {
        this.source = source;
        this.from = from;
        this.to = to;
        this.time = time;
    }

    byte[] from() {
        return from;
    }

    long time() {
        return time;
    }

    /** Continues in a leaf, unless all its rows are before the position. */
    boolean take(Page next) {
        next.seek(from);
        if (next.at == next.end) {
            return false;
        }
        key = Arrays.copyOf(from, next.keyLength()); // it has the prefix that the row shares with its predecessor
        next.detach();
        leaf = next;
        return true;
    }

    /** Moves to the next row. Returns false at the end, and for all later calls. */
    public boolean next() {
        ended = ended || !(leaf.next() || (source.fill(this) && leaf.next()));
        if (!ended) {
            key = leaf.completeKey(key);
            int length = leaf.keyLength();
            if (leaf.nextAt == leaf.end) {
                from = Arrays.copyOf(key, length + 1);
                from[length] = 0;
            }
            ended = to != null && Arrays.compareUnsigned(key, 0, length, to, 0, to.length) >= 0;
        }
        return !ended;
    }

    /** Returns a copy of the current key, without its first bytes. */
    public byte[] key(int skipped) {
        return Arrays.copyOfRange(key, skipped, leaf.keyLength());
    }

    /** Returns what a function makes of the current value. It may keep the bytes, but not modify them. */
    public <T> T value(Decoder<T> decoder) {
        return decoder.decode(leaf.bytes, leaf.valueAt, leaf.nextAt);
    }

    /** Reads a part of an array. */
    @FunctionalInterface
    public interface Decoder<T> {
        T decode(byte[] bytes, int from, int to);
    }

    /** Returns a copy of the current value. */
    public byte[] value() {
        return leaf.value();
    }
}
