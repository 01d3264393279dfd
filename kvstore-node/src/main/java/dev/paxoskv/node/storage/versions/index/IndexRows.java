package dev.paxoskv.node.storage.versions.index;

import dev.paxoskv.node.packed.Cursor;
import dev.paxoskv.node.packed.PackedView;
import dev.paxoskv.node.packed.Row;
import java.nio.ByteBuffer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The two kinds of rows in the map of the index.
 *
 * <pre>
 *   long name, long number of a change  ->  a set lowest bit, so that the row never ends, and the details of the change
 *   byte 1, key                         ->  its {@link KeyEntry}
 * </pre>
 *
 * The first kind holds the changes of a key between its first and its newest one. They lie apart from the keys, so a busy key
 * slows down no range. Their name is the number of the change that began them, whose first byte is 0.
 */
final class IndexRows {
    static final int KEY_PREFIX_BYTES = 1;

    private IndexRows() {}

    static byte[] ofKey(byte[] key) {
        byte[] row = new byte[KEY_PREFIX_BYTES + key.length];
        row[0] = 1;
        System.arraycopy(key, 0, row, KEY_PREFIX_BYTES, key.length);
        return row;
    }

    static byte @Nullable [] ofEnd(byte @Nullable [] to) {
        return to == null ? null : ofKey(to);
    }

    /** Returns the entry of a key, which has no changes if the index does not know the key. */
    static KeyEntry entry(PackedView map, byte[] key) {
        byte[] packed = map.get(ofKey(key));
        return packed == null ? new KeyEntry() : new KeyEntry(packed);
    }

    static byte[] ofChange(long name, long number) {
        return ByteBuffer.allocate(2 * Long.BYTES).putLong(name).putLong(number).array();
    }

    static byte[] valueOf(long change, Numbers out) {
        return out.add(Changes.details(change) << 1 | 1).take();
    }

    private static long change(byte[] key, byte[] value) {
        return Changes.of(ByteBuffer.wrap(key).getLong(Long.BYTES), new Numbers(value, 0).next() >>> 1);
    }

    /** Returns the changes of an entry after its first one, in order. At the end, it repeats the newest one. */
    static LongSupplier laterChanges(PackedView map, KeyEntry entry) {
        if (entry.middle == 0) {
            return entry::newest;
        }
        Cursor rows = map.cursor(ofChange(entry.middle, 0), ofChange(entry.middle + 1, 0));
        return () -> rows.next() ? change(rows.key(0), rows.value()) : entry.newest();
    }

    /** Returns the last change of an entry up to a number, or {@link Changes#NONE}. The entry must be from this map. */
    static long changeAt(PackedView map, KeyEntry entry, long lastChange) {
        Row row = needsRows(entry, lastChange) ? map.floor(ofChange(entry.middle, lastChange)) : null;
        return row != null && ByteBuffer.wrap(row.key()).getLong() == entry.middle
                ? change(row.key(), row.value())
                : ownChangeAt(entry, lastChange);
    }

    static boolean needsRows(KeyEntry entry, long lastChange) {
        return entry.middle != 0 && entry.middle <= lastChange && lastChange < entry.number();
    }

    /** Like {@link #changeAt}, but only among the two changes in the entry. */
    static long ownChangeAt(KeyEntry entry, long lastChange) {
        if (entry.number() <= lastChange) {
            return entry.newest();
        }
        return Changes.number(entry.first) <= lastChange ? entry.first : Changes.NONE;
    }
}
