package dev.paxoskv.node.data.storage.versions.index;

import dev.paxoskv.node.packed.PackedMap;
import dev.paxoskv.node.packed.PackedView;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** All keys with the numbers of their stored changes. One thread, the applier, uses it; others read {@link #shared()}. */
public final class KeyIndex extends IndexReader {
    /** The usual maximum for a superseded change. */
    public static final int CHANGE_BYTES = 12;

    /** The same for an entry, without its key. */
    private static final int ENTRY_BYTES = 64;

    /** The size of a deletion in a block, without the key. */
    private static final int DELETION_BYTES = 32;

    /** The shared state keeps the pages that changed since, so a long command replaces it after this many changes. */
    private static final int MOST_UNSHARED = 512;

    /** Long keys have large pages, so a change counts once more for each of these. */
    private static final int KEY_BYTES_OF_CHANGE = 128;

    /** One call of {@link #trim} removes at most this many changes. */
    private static final int MOST_TRIMMED = 64;

    private final SharedIndex shared = new SharedIndex();
    private final Numbers out = new Numbers(new byte[KeyEntry.MOST_BYTES], 0);
    private final CountHistory counts;
    private @Nullable PackedMap map = new PackedMap(KeyEntry::endOf);
    private Totals totals = new Totals(0, 0, 0, 0);

    /** The totals before the transaction in progress; null if there is none. */
    private @Nullable Totals marked;

    /** One element for each change of that transaction. A snapshot in their place could keep a copy of all keys. */
    private List<Undo> undos = List.of();

    private boolean isShared;
    private int unshared;

    /** The packed entry that a change has replaced, and the key of the row that it has added; each is null for none. */
    private record Undo(byte @Nullable [] entry, byte @Nullable [] row) {}

    /** The stored changes, the keys that exist, and the sizes of these keys and their values. */
    private record Totals(long versions, long keys, long keyBytes, long valueBytes) {
        Totals plus(int moreVersions, long moreKeys, byte[] key, int moreValueBytes) {
            return new Totals(
                    versions + moreVersions,
                    keys + moreKeys,
                    keyBytes + moreKeys * key.length,
                    valueBytes + moreValueBytes);
        }
    }

    /** Creates an empty index, into which a start loads the changes up to a number. */
    public KeyIndex(long lastLoaded) {
        counts = new CountHistory(lastLoaded);
    }

    private PackedMap map() {
        if (map == null) {
            throw new DamagedStateException("the index is discarded");
        }
        return map;
    }

    @Override
    <T> T read(BiFunction<PackedView, CountHistory.Position, T> step) {
        return step.apply(map(), counts.now());
    }

    @Override
    public KeyEntry find(byte[] key) {
        return IndexRows.entry(map(), key);
    }

    /** Returns the reader for other threads, which sees all changes so far from now on. */
    public IndexReader shared() {
        if (map != null && (unshared > 0 || !isShared)) {
            shared.set(new SharedIndex.State(map.freeze(), counts.shared()));
            isShared = true;
            unshared = 0;
        }
        return shared;
    }

    /** Frees the memory. All later reads of keys throw a {@link DamagedStateException}. */
    public void discard() {
        map = null;
        shared.set(null);
    }

    /** The number of versions to which the index refers, tombstones included. */
    public long versionCount() {
        return totals.versions;
    }

    /** The number of keys that exist. */
    public long size() {
        return totals.keys;
    }

    /** The memory use of the index. */
    public long bytes() {
        return map == null ? 0 : map.bytes();
    }

    /** Estimates the memory for versions of different keys, which have this total length and share no prefixes. */
    public static long bytesOf(long versions, long keyBytes) {
        return versions * ENTRY_BYTES + keyBytes + keyBytes / 4;
    }

    /** The approximate size of the blocks and their heads that a deletion of all keys would write. */
    public long deletionBytes() {
        return 2 * (totals.keyBytes + size() * DELETION_BYTES);
    }

    /** The approximate size of the current versions in the blocks and their heads. */
    public long currentBytes() {
        return deletionBytes() + totals.valueBytes;
    }

    /**
     * Adds the newest change of a key.
     *
     * @param entry what {@link #find} has just returned for the key
     * @param stored the change; its value does not matter
     * @param place where the cache has the value
     */
    public void add(KeyEntry entry, StoredVersion stored, int valueBytes, int place) {
        assert entry.number() < stored.change() : "the index is ahead of the blocks";
        long superseded = entry.newest();
        byte[] replaced = marked == null || superseded == Changes.NONE ? null : entry.pack(out);
        byte[] row = IndexRows.supersede(map(), entry, out);
        if (marked != null) {
            undos.add(new Undo(replaced, row));
        }
        int bytesBefore = entry.valueBytes();
        entry.describe(stored.change(), stored.version(), valueBytes, place);
        int moreKeys = (entry.isLive() ? 1 : 0) - (Changes.isLive(superseded) ? 1 : 0);
        totals = totals.plus(1, moreKeys, stored.key(), entry.valueBytes() - bytesBefore);
        if (moreKeys != 0) {
            counts.add(stored.key(), entry.newest());
        }
        store(entry);
        changed(stored.key());
    }

    private void store(KeyEntry entry) {
        map().put(Objects.requireNonNull(entry.row, "the entry is not from a search"), entry.pack(out));
    }

    /** A key and its rows agree again. */
    private void changed(byte[] key) {
        unshared += 1 + key.length / KEY_BYTES_OF_CHANGE;
        if (unshared >= MOST_UNSHARED) {
            shrink();
        }
    }

    /** Gives back a part of the unused memory, and lets readers see all changes. Returns whether there may be more. */
    public boolean shrink() {
        boolean more = map != null && map.shrink();
        unshared += more ? 1 : 0;
        if (isShared) {
            shared();
        }
        unshared = 0;
        return more;
    }

    /** Begins a transaction, which ends with {@link #commit} or {@link #rollback}. */
    public void mark() {
        marked = totals;
        undos = new ArrayList<>();
        counts.mark();
    }

    public void commit() {
        marked = null;
        undos = List.of();
    }

    /**
     * Removes the changes of the transaction in progress. Readers may have seen them, but their views end before them.
     *
     * @param keys returns the key of each of these changes, from the last to the first
     */
    public void rollback(Supplier<byte[]> keys) {
        totals = Objects.requireNonNull(marked, "no transaction");
        counts.suspend();
        undos.reversed().forEach(undo -> undo(keys.get(), undo));
        counts.rollback();
        unshared++; // the next view needs the history
        commit();
    }

    private void undo(byte[] key, Undo undo) {
        if (undo.row != null) {
            map().remove(undo.row);
        }
        if (undo.entry == null) {
            map().remove(IndexRows.ofKey(key));
        } else {
            map().put(IndexRows.ofKey(key), undo.entry);
        }
        changed(key);
    }

    /**
     * Removes the oldest changes of a key that no read at or above a horizon needs. Of the changes up to the horizon, the last one
     * remains. If it deleted the key, it remains only as long as blocks contain values of the key that the index has removed. A
     * start finds those values again, and the deletion must hide them.
     *
     * <p>It removes a limited number, but calls for each change of the key in turn remove all.
     *
     * @param entry what {@link #find} has just returned for the key
     * @param horizon a change number
     * @param keptDeletions deletions after this change remain too
     * @param removed receives each removed change, {@linkplain Changes encoded}
     */
    public void trim(byte[] key, KeyEntry entry, long horizon, long keptDeletions, LongConsumer removed) {
        LongSupplier later = IndexRows.laterChanges(map(), entry);
        long next = later.getAsLong();
        int count = 0;
        for (; count < MOST_TRIMMED && isUnneeded(entry, next, horizon, keptDeletions); count++) {
            removed.accept(entry.first);
            entry.buried += Changes.isLive(entry.first) ? 1 : 0;
            entry.first = next == entry.first ? Changes.NONE : next;
            next = later.getAsLong();
        }
        if (count > 0) {
            totals = totals.plus(-count, 0, key, 0);
            IndexRows.removeUpTo(map(), entry, entry.first == Changes.NONE ? entry.newest() : entry.first);
            if (entry.first == Changes.NONE) {
                map().remove(IndexRows.ofKey(key));
            } else {
                store(entry);
            }
            changed(key);
        }
    }

    /** Whether the first change of an entry can go. The next one equals it if it is the only one. */
    private static boolean isUnneeded(KeyEntry entry, long next, long horizon, long keptDeletions) {
        boolean superseded = next != entry.first && Changes.number(next) <= horizon;
        boolean hidesNothing = !Changes.isLive(entry.first)
                && entry.buried == 0
                && Changes.number(entry.first) <= Math.min(horizon, keptDeletions);
        return entry.first != Changes.NONE && (superseded || hidesNothing);
    }

    /**
     * Records that a block no longer contains a value that the index had removed.
     *
     * @param entry what {@link #find} has just returned for the key
     * @return whether the first change is now a deletion that hides nothing
     */
    public boolean dropBuried(byte[] key, KeyEntry entry) {
        assert entry.buried > 0 : "a block has a value of which the index knows nothing";
        entry.buried--;
        store(entry);
        changed(key);
        return entry.buried == 0 && !Changes.isLive(entry.first);
    }

    /** Counts everything again, asserts that the counters agree, and passes on the number of each stored change. */
    public void checkInvariants(LongConsumer changes) {
        assert marked == null : "a transaction is open";
        Totals found = new Totals(0, 0, 0, 0);
        long rows = 0;
        for (Entries entries = all(new byte[0], null); entries.next(); ) {
            KeyEntry entry = entries.entry();
            assert find(entries.key()).number() == entry.number() : "a search misses a key of the tree";
            LongSupplier later = IndexRows.laterChanges(map(), entry);
            int versions = 1;
            for (long change = entry.first; change != entry.newest(); change = later.getAsLong()) {
                changes.accept(Changes.number(change));
                versions++;
            }
            changes.accept(entry.number());
            rows += IndexRows.countRows(map(), entry);
            found = found.plus(versions, entry.isLive() ? 1 : 0, entries.key(), entry.valueBytes());
        }
        assert found.equals(totals) : "the index counts " + totals + ", but has " + found;
        assert map().count() == found.keys + rows : "the index has rows of no key";
    }
}
