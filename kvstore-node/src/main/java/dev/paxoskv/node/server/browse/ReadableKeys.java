package dev.paxoskv.node.server.browse;

import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Walks over the keys of a range that the reader of a view may read. Needs a hold of the view. */
final class ReadableKeys {
    private final ReadView view;
    private final List<KeyRange> parts;
    private int part;
    private byte[] start;
    private @Nullable VersionCursor cursor;

    ReadableKeys(ReadView view, KeyRange range) {
        this.view = view;
        parts = view.authorization().readable(range);
        start = range.from();
    }

    /** Counts without visiting the keys. */
    static long count(ReadView view, KeyRange range) {
        return view.authorization().readable(range).stream()
                .mapToLong(part -> view.count(part.from(), part.to()))
                .sum();
    }

    /** The shortest start of a page that has the next key and not the previous one. A whole key may not fit into a URI. */
    static byte[] between(byte[] previous, byte[] next) {
        return Arrays.copyOf(next, Arrays.mismatch(previous, next) + 1);
    }

    /** Returns a cursor at the next key; null at the end. */
    @Nullable VersionCursor next() {
        for (; part < parts.size(); part++) {
            if (cursor == null) {
                KeyRange rest = parts.get(part).intersection(new KeyRange(start, null));
                cursor = rest.isEmpty() ? VersionCursor.EMPTY : view.cursor(rest.from(), rest.to());
            }
            if (cursor.next()) {
                return cursor;
            }
            cursor = null;
        }
        return null;
    }

    /** Continues at a later key; null ends the walk. */
    void skipTo(byte @Nullable [] key) {
        cursor = null;
        if (key == null) {
            part = parts.size();
        } else {
            start = key;
        }
    }
}
