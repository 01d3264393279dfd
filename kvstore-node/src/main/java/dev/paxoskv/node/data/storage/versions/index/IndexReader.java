package dev.paxoskv.node.data.storage.versions.index;

import dev.paxoskv.node.packed.Cursor;
import dev.paxoskv.node.packed.PackedView;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads the index as it was after any change that is not compacted. The index has the changes of all such states, so each step
 * reads its latest state, and holds no memory afterwards. Changes are returned {@linkplain Changes encoded}.
 */
public abstract class IndexReader {
    /** Visiting this number of creations and deletions is cheap, also for a range with few keys. */
    private static final int SHORT_HISTORY = 1000;

    /** Runs one short step on the latest state. */
    abstract <T> T read(BiFunction<PackedView, CountHistory.Position, T> step);

    /** Returns the entry of a key, which has no changes if the index does not know the key. */
    public KeyEntry find(byte[] key) {
        return read((map, _) -> IndexRows.entry(map, key));
    }

    /** Returns the last change of a key up to a number, or {@link Changes#NONE}. */
    public long changeAt(byte[] key, long lastChange) {
        return read((map, _) -> IndexRows.changeAt(map, IndexRows.entry(map, key), lastChange));
    }

    /** The same, usually without a search, for a key whose entry was read after that change. */
    public long changeAt(byte[] key, KeyEntry entry, long lastChange) {
        long change = entry.changeAt(lastChange);
        return entry.hasRowsAfter(change) ? changeAt(key, lastChange) : change;
    }

    /** Returns the entries of all keys in a range; {@code to} is null for no end. */
    public Entries all(byte[] from, byte @Nullable [] to) {
        return existing(from, to, Cursor.ALL);
    }

    /** Returns the entries of the keys in a range that existed after a change, and of a few deleted or later ones. */
    public Entries existing(byte[] from, byte @Nullable [] to, long lastChange) {
        Cursor.Source latest = cursor -> read((map, _) -> map.fill(cursor));
        return new Entries(new Cursor(latest, IndexRows.ofKey(from), IndexRows.ofEnd(to), lastChange));
    }

    /** Returns the number of keys in a range that existed after a change. */
    public long count(byte[] from, byte @Nullable [] to, long lastChange) {
        return count(from, to, lastChange, Long.MAX_VALUE).orElseThrow();
    }

    /** The same, but empty if that needs a walk over many keys. */
    public OptionalLong quickCount(byte[] from, byte @Nullable [] to, long lastChange) {
        return count(from, to, lastChange, SHORT_HISTORY);
    }

    private OptionalLong count(byte[] from, byte @Nullable [] to, long lastChange, long mostWalked) {
        Count newer = read((map, counts) -> new Count(map.count(IndexRows.ofKey(from), IndexRows.ofEnd(to)), counts));
        OptionalLong growth = newer.history.growthSince(lastChange, from, to, newer.keys + SHORT_HISTORY);
        if (growth.isPresent()) {
            return OptionalLong.of(newer.keys - growth.getAsLong());
        }
        long count = 0;
        Entries entries = existing(from, to, lastChange);
        for (long walked = 0; entries.next(); walked++) {
            if (walked == mostWalked) {
                return OptionalLong.empty();
            }
            count += Changes.isLive(changeAt(entries.key(), entries.entry(), lastChange)) ? 1 : 0;
        }
        return OptionalLong.of(count);
    }

    private record Count(long keys, CountHistory.Position history) {}

    /** A cursor over keys in ascending order, which returns copies. */
    public static final class Entries {
        private final Cursor rows;
        private final Cursor.Decoder<KeyEntry> decoder = new KeyEntry()::read;

        private Entries(Cursor rows) {
            this.rows = rows;
        }

        public boolean next() {
            return rows.next();
        }

        public byte[] key() {
            return rows.key(IndexRows.KEY_PREFIX_BYTES);
        }

        /** The next call overwrites the result. */
        public KeyEntry entry() {
            return rows.value(decoder);
        }
    }
}
