package dev.paxoskv.node.data.storage.versions.index;

import dev.paxoskv.node.packed.Cursor;
import dev.paxoskv.node.packed.PackedMap;
import dev.paxoskv.node.packed.PackedView;
import dev.paxoskv.node.packed.Row;
import java.nio.ByteBuffer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The two kinds of rows in the map of the index.
 *
 * <pre>
 *   long name, long number of a change  ->  byte 1, so that the row never ends; a {@link ChangeList} that starts with it
 *   byte 1, key                         ->  its {@link KeyEntry}
 * </pre>
 *
 * The first kind holds the changes for which an entry has no room. They lie apart from the keys, so a busy key
 * slows down no range. Their name is the number of the change that began them, whose first byte is 0. A row goes
 * when none of its changes is after the first one of the entry.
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
        byte[] row = ofKey(key);
        byte[] packed = map.get(row);
        KeyEntry entry = new KeyEntry();
        entry.row = row;
        return packed == null ? entry : entry.read(packed, 0, packed.length);
    }

    private static byte[] ofChange(long name, long number) {
        return ByteBuffer.allocate(2 * Long.BYTES).putLong(name).putLong(number).array();
    }

    private static ChangeList list(byte[] value, int from, int to) {
        return new ChangeList(value, from + 1, to);
    }

    /** Returns a cursor over the rows of an entry, or null if it has none. */
    private static @Nullable Cursor rows(PackedView map, KeyEntry entry) {
        return entry.middle == 0 ? null : map.cursor(ofChange(entry.middle, 0), ofChange(entry.middle + 1, 0));
    }

    /** Keeps the newest change of an entry, which is about to get another one. Returns the key of a new row, or null. */
    static byte @Nullable [] supersede(PackedMap map, KeyEntry entry, Numbers out) {
        if (entry.newest() != entry.first) {
            entry.recent = entry.recent.plus(entry.newest(), out);
        }
        if (!entry.recent.isFull()) {
            return null;
        }
        entry.middle = entry.middle == 0 ? entry.number() : entry.middle;
        byte[] row = ofChange(entry.middle, Changes.number(entry.recent.first()));
        map.put(row, entry.recent.addTo(out.add(1)).take());
        entry.recent = ChangeList.EMPTY;
        return row;
    }

    /** Removes the changes of an entry up to a given one from its rows and its list. */
    static void removeUpTo(PackedMap map, KeyEntry entry, long change) {
        for (Cursor rows = rows(map, entry); rows != null && rows.next(); ) {
            if (!rows.value(IndexRows::list).after(change).isEmpty()) {
                return;
            }
            map.remove(rows.key(0));
        }
        entry.middle = 0;
        entry.recent = entry.recent.after(change);
    }

    /** Returns the changes of an entry after its first one, in order. At the end, it repeats the newest one. */
    static LongSupplier laterChanges(PackedView map, KeyEntry entry) {
        Cursor rows = rows(map, entry);
        return new LongSupplier() {
            private ChangeList list = ChangeList.EMPTY;
            private long change = entry.first;

            @Override
            public long getAsLong() {
                list = list.after(change);
                if (list.isEmpty()) {
                    list = (rows != null && rows.next() ? rows.value(IndexRows::list) : entry.recent).after(change);
                }
                change = list.isEmpty() ? entry.newest() : list.first();
                return change;
            }
        };
    }

    /** Returns the last change of an entry up to a number, or {@link Changes#NONE}. The entry must be from this map. */
    static long changeAt(PackedView map, KeyEntry entry, long lastChange) {
        long change = entry.changeAt(lastChange);
        Row row = entry.hasRowsAfter(change) ? map.floor(ofChange(entry.middle, lastChange)) : null;
        return row != null && ByteBuffer.wrap(row.key()).getLong() == entry.middle
                ? Math.max(change, list(row.value(), 0, row.value().length).lastUpTo(lastChange))
                : change;
    }

    static long countRows(PackedView map, KeyEntry entry) {
        return entry.middle == 0 ? 0 : map.count(ofChange(entry.middle, 0), ofChange(entry.middle + 1, 0));
    }
}
