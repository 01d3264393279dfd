package dev.paxoskv.node.storage.versions.index;

import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** All keys with the numbers of their stored changes. One thread, the applier, uses it; readers use frozen trees. */
public final class KeyIndex {
    /** The size of an entry, its key array and its share of the tree. */
    private static final int ENTRY_BYTES = 120;

    /** The size of a superseded change in its array. */
    public static final int CHANGE_BYTES = 12;

    /** The size of a deletion in a block, without the key. */
    private static final int DELETION_BYTES = 32;

    private final KeyTree tree = new KeyTree();
    private long versionCount;
    private long entryBytes;

    /** The size of the keys that exist. */
    private long keyBytes;

    /** The same before the transaction in progress. */
    private long markedKeyBytes;

    /** The size of the current values, and the same before the transaction in progress. */
    private long valueBytes;

    private long markedValueBytes;

    /** The tree before the transaction in progress; null if there is none. */
    private @Nullable TreeNode marked;

    /** The changes of the transaction in progress. */
    private final List<Undo> undos = new ArrayList<>();

    /**
     * The data for undoing a change.
     *
     * @param replaced the version before the change; null if the change created the entry
     */
    private record Undo(KeyEntry entry, @Nullable VersionInfo replaced) {}

    /** Returns the current tree, which never changes from now on. */
    public TreeNode freeze() {
        return tree.freeze();
    }

    /** The number of versions to which the index refers, tombstones included. */
    public long versionCount() {
        return versionCount;
    }

    /** The approximate memory use of the index. */
    public long bytes() {
        return entryBytes + versionCount * CHANGE_BYTES;
    }

    /** Returns the approximate memory use for versions of different keys, which have this total length. */
    public static long bytesOf(long versions, long keyBytes) {
        return versions * (ENTRY_BYTES + CHANGE_BYTES) + keyBytes;
    }

    /** The approximate size of the blocks and their heads that a deletion of all keys would write. */
    public long deletionBytes() {
        return 2 * (keyBytes + size() * DELETION_BYTES);
    }

    /** The approximate size of the current versions in the blocks and their heads. */
    public long currentBytes() {
        return deletionBytes() + valueBytes;
    }

    public @Nullable KeyEntry find(byte[] key) {
        return tree.root().find(key);
    }

    /** The number of keys that exist. */
    public long size() {
        return tree.root().count(Long.MAX_VALUE >>> 2);
    }

    /**
     * Adds the newest change of a key.
     *
     * @param entry the entry of the key, or null if it has none
     * @param info the version that the change wrote; a version of 0 means that it deleted the key
     * @return the entry of the key
     */
    public KeyEntry add(@Nullable KeyEntry entry, byte[] key, long change, VersionInfo info) {
        if (entry == null) {
            KeyEntry created = new KeyEntry(key);
            remember(created, null);
            created.add(change, info);
            insert(created);
            return created;
        }
        versionCount++;
        boolean existed = entry.isLive();
        remember(entry, entry.info());
        valueBytes += info.valueBytes() - entry.newestValueBytes();
        entry.add(change, info);
        if (existed != entry.isLive()) {
            tree.adjustCount(entry);
            keyBytes += existed ? -key.length : key.length;
        }
        return entry;
    }

    /** Adds the entry of a new key with all its changes. Other classes must not call it in a transaction. */
    public void insert(KeyEntry entry) {
        tree.insert(entry);
        valueBytes += entry.newestValueBytes();
        versionCount += entry.changeCount();
        entryBytes += ENTRY_BYTES + entry.key.length;
        keyBytes += entry.isLive() ? entry.key.length : 0;
    }

    private void remember(KeyEntry entry, @Nullable VersionInfo replaced) {
        if (marked != null) {
            undos.add(new Undo(entry, replaced));
        }
    }

    /** Begins a transaction, which ends with {@link #commit} or {@link #rollback}. */
    public void mark() {
        marked = tree.freeze();
        markedKeyBytes = keyBytes;
        markedValueBytes = valueBytes;
    }

    public void commit() {
        marked = null;
        undos.clear();
    }

    /**
     * Removes the changes of the transaction in progress. Reads no blocks.
     *
     * @param changed receives the entry of each change
     */
    public void rollback(Consumer<KeyEntry> changed) {
        for (Undo undo : undos.reversed()) {
            changed.accept(undo.entry);
            undo(undo);
        }
        keyBytes = markedKeyBytes;
        valueBytes = markedValueBytes;
        tree.restore(Objects.requireNonNull(marked, "no transaction"));
        commit();
    }

    /** Removes a change. An entry that it created stays unchanged: the marked tree does not contain it. */
    private void undo(Undo undo) {
        versionCount--;
        if (undo.replaced == null) {
            entryBytes -= ENTRY_BYTES + undo.entry.key.length;
        } else {
            undo.entry.removeNewest(undo.replaced);
        }
    }

    /**
     * Removes the changes of a key that no read at or above a change needs.
     *
     * @param horizon a change number
     * @param keptDeletions deletions after this change stay too
     * @param removed receives each removed change, encoded as in {@link KeyEntry}
     */
    public void trim(byte[] key, long horizon, long keptDeletions, LongConsumer removed) {
        KeyEntry entry = find(key);
        if (entry == null) {
            return;
        }
        int before = entry.changeCount();
        boolean empty = entry.trim(horizon, keptDeletions, removed);
        versionCount -= before - entry.changeCount();
        if (empty) {
            removed.accept(entry.newest());
            versionCount--;
            tree.remove(key);
            entryBytes -= ENTRY_BYTES + key.length;
        }
    }

    /** Counts everything again, asserts that the counters agree, and passes on the number of each stored change. */
    public void checkInvariants(LongConsumer changes) {
        assert marked == null : "a transaction is open";
        long versions = 0;
        long keys = 0;
        long liveBytes = 0;
        long allBytes = 0;
        EntryCursor entries = EntryCursor.ofAll(freeze(), new byte[0], null);
        for (KeyEntry entry = entries.next(); entry != null; entry = entries.next()) {
            assert entry.equals(find(entry.key)) : "a search misses a key of the tree";
            for (long change : entry.upTo(KeyEntry.number(entry.newest()))) {
                changes.accept(KeyEntry.number(change));
                versions++;
            }
            keys += entry.isLive() ? 1 : 0;
            liveBytes += entry.isLive() ? entry.key.length : 0;
            allBytes += ENTRY_BYTES + entry.key.length;
        }
        assert versions == versionCount : "the index counts " + versionCount + " of " + versions + " versions";
        assert keys == size() : "the index counts " + size() + " of " + keys + " keys";
        assert liveBytes == keyBytes && allBytes == entryBytes : "the index miscounts its memory";
    }
}
