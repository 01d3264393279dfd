package dev.paxoskv.node.packed;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A position in a page of a B+tree. A page consists of
 *
 * <pre>
 *   long epoch in which it was written, int size of its rows, byte number of rows, byte level (0 for a leaf)
 *   for each row: length of the prefix shared with the previous key, length of the rest of the key, length of the value;
 *                 the rest of the key; the value
 * </pre>
 *
 * The lengths are three bytes, or else {@link #WIDE} and three ints. Above the leaves, a key is the lower limit for the keys below a
 * child, so the first one equals the page's key in its parent. A value there is a <em>link</em>: int address of the child, long
 * number of living rows below it, long time after which no row there has ended.
 */
final class Page {
    static final int SIZE = 8;
    static final int COUNT = 12;
    static final int LEVEL = 13;
    static final int HEADER_BYTES = 14;
    static final int WIDE = 0xff;
    static final int WIDE_BYTES = 1 + 3 * Integer.BYTES;
    static final byte[] NO_BYTES = {};

    private static final int LINK_ALIVE = 4;
    private static final int LINK_LAST_END = 12;
    private static final int LINK_BYTES = 20;

    int address;
    byte[] bytes = NO_BYTES;
    int start;
    int end;

    /** The start of the current row, or {@link #end}. The following fields describe this row. */
    int at;

    int shared;
    int restAt;
    int valueAt;
    int nextAt;

    /** After {@link #seek}: the start of the previous row or -1, and the length that the key shares with it. */
    int previousAt;

    int sharedWithPrevious;

    /** After {@link #seek}: the length that the key shares with the current row. */
    int sharedWithCurrent;

    /** Goes to a page, before its first row. */
    Page open(Slabs slabs, int page) {
        Slab slab = slabs.of(page);
        address = page;
        bytes = slab.bytes;
        start = slab.offset(page);
        nextAt = start + HEADER_BYTES;
        end = nextAt + Words.getInt(bytes, start + SIZE);
        return this;
    }

    /** Goes to the child of the current row. */
    void descend(Slabs slabs) {
        int above = level();
        open(slabs, child());
        assert level() == above - 1 : "a link leads to a page of another level";
    }

    /** Continues in a copy, before the current row. Only the rows can be read there. */
    void detach() {
        bytes = Arrays.copyOfRange(bytes, at, end);
        nextAt = 0;
        end = bytes.length;
    }

    long epoch() {
        return Words.getLong(bytes, start);
    }

    int count() {
        return bytes[start + COUNT];
    }

    int level() {
        return bytes[start + LEVEL];
    }

    boolean first() {
        return moveTo(start + HEADER_BYTES);
    }

    boolean next() {
        return moveTo(nextAt);
    }

    /** Goes to the row at a position. Returns false at the end. */
    boolean moveTo(int position) {
        at = position;
        if (position >= end) {
            nextAt = position;
            return false;
        }
        shared = bytes[position] & 0xff;
        if (shared == WIDE) {
            shared = Words.getInt(bytes, position + 1);
            restAt = position + WIDE_BYTES;
            valueAt = restAt + Words.getInt(bytes, position + 1 + Integer.BYTES);
            nextAt = valueAt + Words.getInt(bytes, position + 1 + 2 * Integer.BYTES);
            assert nextAt >= restAt : "a row has a negative size";
        } else {
            restAt = position + 3;
            valueAt = restAt + (bytes[position + 1] & 0xff);
            nextAt = valueAt + (bytes[position + 2] & 0xff);
        }
        return true;
    }

    /**
     * Goes to the first row that is not before a key, or to the end. Only a row that shares as much with its predecessor as the
     * key does needs a comparison: one that shares more is before the key, and one that shares less is after it.
     *
     * @return whether the row has this key
     */
    boolean seek(byte[] key) {
        int matched = 0;
        previousAt = -1;
        for (int position = start + HEADER_BYTES; moveTo(skip(position, key, matched)); position = nextAt) {
            int own = restAt;
            int common = shared;
            while (shared == matched && own < valueAt && common < key.length && bytes[own] == key[common]) {
                own++;
                common++;
            }
            if (shared < matched || (shared == matched && !isBefore(own, key, common))) {
                sharedWithPrevious = matched;
                sharedWithCurrent = common;
                return own == valueAt;
            }
            matched = shared == matched ? common : matched;
            previousAt = at;
        }
        sharedWithPrevious = matched;
        return false;
    }

    /** Whether the current row is before a key, given the positions at which they first differ or end. */
    private boolean isBefore(int own, byte[] key, int other) {
        return other < key.length && (own == valueAt || Byte.compareUnsigned(bytes[own], key[other]) < 0);
    }

    /**
     * Passes the short rows that their shared length and their next byte show to be before a key. Most of a search is spent here,
     * so both are one comparison, which the processor predicts for all rows but the last.
     */
    private int skip(int from, byte[] key, int matched) {
        byte[] page = bytes;
        int limit = (matched < key.length ? key[matched] & 0xff : 0) - (matched << Byte.SIZE);
        int last = end - 3;
        int previous = previousAt;
        int position = from;
        while (position < last) {
            int row = (int) Words.INTS.get(page, position);
            if ((row & 0xff) == WIDE || (row >>> 24) - ((row & 0xff) << Byte.SIZE) >= limit) {
                break;
            }
            previous = position;
            position += 3 + (row >>> 8 & 0xff) + (row >>> 16 & 0xff);
        }
        previousAt = previous;
        return position;
    }

    /** Goes to the last row that is not after a key. If there is none, goes to the first one and returns false. */
    boolean seekFloor(byte[] key) {
        return seek(key) || (previousAt >= 0 && moveTo(previousAt));
    }

    int keyLength() {
        return shared + valueAt - restAt;
    }

    /** Turns the key of the previous row into the current one. Returns the buffer, or a larger one. */
    byte[] completeKey(byte[] buffer) {
        byte[] key = buffer.length < keyLength() ? Arrays.copyOf(buffer, keyLength()) : buffer;
        System.arraycopy(bytes, restAt, key, shared, valueAt - restAt);
        return key;
    }

    byte[] value() {
        return Arrays.copyOfRange(bytes, valueAt, nextAt);
    }

    /** Returns the current row. */
    Row row() {
        int wanted = at;
        first();
        byte[] key = completeKey(NO_BYTES);
        while (at < wanted && next()) {
            key = completeKey(key);
        }
        return new Row(Arrays.copyOf(key, keyLength()), value());
    }

    /** Returns all rows, and goes to the end. */
    List<Row> rows() {
        List<Row> rows = new ArrayList<>(count() + 1);
        byte[] key = NO_BYTES;
        for (boolean more = first(); more; more = next()) {
            key = completeKey(Arrays.copyOf(key, keyLength()));
            rows.add(new Row(key, value()));
        }
        return rows;
    }

    int child() {
        return Words.getInt(bytes, valueAt);
    }

    static int childOf(Row link) {
        return Words.getInt(link.value(), 0);
    }

    /** Returns the number of living rows that the current row stands for. */
    long alive(Lifetimes lifetimes) {
        if (level() > 0) {
            return Words.getLong(bytes, valueAt + LINK_ALIVE);
        }
        return lifetimes.endOf(bytes, valueAt) == Lifetimes.ALIVE ? 1 : 0;
    }

    /** Returns a time after which none of the rows has ended that the current row stands for. */
    long lastEnd(Lifetimes lifetimes) {
        return level() > 0 ? Words.getLong(bytes, valueAt + LINK_LAST_END) : lifetimes.endOf(bytes, valueAt);
    }

    /** Returns a link to this page, and goes to the end. */
    byte[] link(Lifetimes lifetimes) {
        long alive = 0;
        long ended = 0;
        for (boolean more = first(); more; more = next()) {
            alive += alive(lifetimes);
            ended = Math.max(ended, lastEnd(lifetimes));
        }
        byte[] link = new byte[LINK_BYTES];
        updateLink(link, 0, address, alive, ended);
        return link;
    }

    static void updateLink(byte[] bytes, int at, int child, long moreAlive, long ended) {
        Words.putInt(bytes, at, child);
        Words.putLong(bytes, at + LINK_ALIVE, Words.getLong(bytes, at + LINK_ALIVE) + moreAlive);
        Words.putLong(bytes, at + LINK_LAST_END, Math.max(Words.getLong(bytes, at + LINK_LAST_END), ended));
    }
}
