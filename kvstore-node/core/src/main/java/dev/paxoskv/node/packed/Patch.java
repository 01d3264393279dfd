package dev.paxoskv.node.packed;

import java.util.Arrays;
import java.util.List;

/** A buffer for the rows that replace a part of a {@link Page}. */
final class Patch {
    byte[] bytes = new byte[256];
    int size;

    Patch clear() {
        size = 0;
        return this;
    }

    /** Adds all rows of a page. */
    Patch add(List<Row> rows) {
        byte[] previous = Page.NO_BYTES;
        for (Row row : rows) {
            add(row.key(), Math.max(0, Arrays.mismatch(previous, row.key())), row.value());
            previous = row.key();
        }
        return this;
    }

    void add(byte[] key, int shared, byte[] value) {
        addLengths(shared, key.length - shared, value.length);
        addBytes(key, shared, key.length);
        addBytes(value, 0, value.length);
    }

    /**
     * Adds the current row of a page, which gets another predecessor.
     *
     * @param shared the length that it shares with the new predecessor
     * @param prefix a key that starts with the bytes that it shares with the old one
     */
    void addMoved(Page row, int shared, byte[] prefix) {
        addLengths(shared, row.keyLength() - shared, row.nextAt - row.valueAt);
        addBytes(prefix, Math.min(shared, row.shared), row.shared);
        addBytes(row.bytes, row.restAt + Math.max(0, shared - row.shared), row.nextAt);
    }

    /** Adds the rows after the current one of a page. */
    void addFollowing(Page page) {
        reserve(page.end - page.nextAt);
        addBytes(page.bytes, page.nextAt, page.end);
    }

    private void reserve(int more) {
        int needed = size + more;
        if (needed > bytes.length) {
            bytes = Arrays.copyOf(bytes, needed + needed / 2);
        }
    }

    private void addLengths(int shared, int rest, int value) {
        reserve(Page.WIDE_BYTES + rest + value);
        if (Math.max(shared, Math.max(rest, value)) < Page.WIDE) {
            bytes[size++] = (byte) shared;
            bytes[size++] = (byte) rest;
            bytes[size++] = (byte) value;
        } else {
            bytes[size] = (byte) Page.WIDE;
            Words.putInt(bytes, size + 1, shared);
            Words.putInt(bytes, size + 1 + Integer.BYTES, rest);
            Words.putInt(bytes, size + 1 + 2 * Integer.BYTES, value);
            size += Page.WIDE_BYTES;
        }
    }

    private void addBytes(byte[] source, int from, int to) {
        if (from < to) {
            System.arraycopy(source, from, bytes, size, to - from);
            size += to - from;
        }
    }
}
