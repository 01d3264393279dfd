package dev.paxoskv.node.storage.versions.index;

import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.util.Arrays;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A key in the index: the numbers of its changes, and the current version without its value.
 *
 * <p>One thread writes. Any thread may call {@link #at} and {@link #upTo}; they return changes up to a number that the
 * writer has published. The writer stores a superseded change in {@link #older} before it stores the new one in
 * {@link #newest}. So a reader that finds a newest change above its limit finds all earlier ones in the array.
 */
public final class KeyEntry {
    /** The result for a key without a change. */
    static final long NONE = 0;

    /** An encoded change has this many bits for the size of its value. That leaves 49 bits for its number. */
    private static final int VALUE_BITS = 13;

    /** A larger value counts as this size. It is a block by itself, so compaction does not need its size. */
    public static final int MOST_VALUE_BYTES = (1 << VALUE_BITS) - 1;

    private static final long[] NO_CHANGES = {};
    private static final int FIRST_CAPACITY = 1;

    public final byte[] key;

    /** The newest change, encoded with {@link #encode}. */
    private volatile long newest;

    /** The superseded changes in ascending order. Unused elements at the end are {@link Long#MAX_VALUE}. */
    private volatile long[] older = NO_CHANGES;

    /** The newest version if it is in memory. */
    private @Nullable CachedVersion cached;

    private int olderCount;

    /** The number of values that were removed from this entry, but are still in a block. */
    private int buried;

    private long modRevision;
    private long createRevision;
    private long version;
    private long lease;
    private int valueBytes;

    KeyEntry(byte[] key) {
        this.key = key;
    }

    /** Encodes a change: its number, the size of its value, and whether it deleted the key. Preserves the order of changes. */
    private static long encode(long change, VersionInfo written) {
        long sized = change << VALUE_BITS | Math.min(written.valueBytes(), MOST_VALUE_BYTES);
        return sized << 1 | (written.version() == 0 ? 1 : 0);
    }

    /** Returns the number of an encoded change. */
    public static long number(long encoded) {
        return encoded >>> (VALUE_BITS + 1);
    }

    /** Returns the size of the value of an encoded change, but at most {@link #MOST_VALUE_BYTES}. */
    public static int valueBytes(long encoded) {
        return (int) (encoded >>> 1) & MOST_VALUE_BYTES;
    }

    /** Returns whether an encoded change created or replaced a value. False for {@link #NONE}. */
    public static boolean isLive(long encoded) {
        return encoded != NONE && (encoded & 1) == 0;
    }

    /** Whether the key exists. Writer only. */
    public boolean isLive() {
        return isLive(newest);
    }

    /** The newest change if it deleted the key, else {@link #NONE}. Writer only. */
    long deletion() {
        return isLive() ? NONE : number(newest);
    }

    /** The newest version without its value. Its version is 0 if the key was deleted. Writer only. */
    public VersionInfo info() {
        return new VersionInfo(modRevision, createRevision, version, lease, valueBytes);
    }

    /** The size of the newest value. Other threads than the writer may see it before its change. */
    public int newestValueBytes() {
        return valueBytes;
    }

    /** The newest change, encoded. */
    public long newest() {
        return newest;
    }

    /** Returns the version that a change wrote, if it is in memory. Thread-safe. */
    public @Nullable StoredVersion kept(long change) {
        CachedVersion newestVersion = cached;
        return newestVersion == null || newestVersion.version.change() != change ? null : newestVersion.use();
    }

    /** The newest version for the cache, which sets and removes it. */
    @Nullable CachedVersion cached() {
        return cached;
    }

    void cache(@Nullable CachedVersion newestVersion) {
        cached = newestVersion;
    }

    /** Whether the version in memory was read since the last call. */
    boolean takeUsed() {
        CachedVersion newestVersion = cached;
        return newestVersion != null && newestVersion.takeUsed();
    }

    /** Returns the last change up to a change number, encoded, or {@link #NONE}. */
    public long at(long lastChange) {
        long current = newest;
        if (number(current) <= lastChange) {
            return current;
        }
        long[] changes = older;
        int index = firstAbove(changes, lastChange) - 1;
        return index < 0 ? NONE : changes[index];
    }

    /** Returns the changes up to a change number in ascending order, encoded. */
    public long[] upTo(long lastChange) {
        long current = newest;
        long[] changes = older;
        int count = firstAbove(changes, lastChange);
        if (number(current) > lastChange || (count > 0 && changes[count - 1] == current)) {
            return Arrays.copyOf(changes, count);
        }
        long[] all = Arrays.copyOf(changes, count + 1);
        all[count] = current;
        return all;
    }

    /** Returns the index of the first change above a change number. */
    private static int firstAbove(long[] changes, long lastChange) {
        int from = 0;
        int to = changes.length;
        while (from < to) {
            int middle = (from + to) >>> 1;
            if (number(changes[middle]) <= lastChange) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return from;
    }

    /** Adds a change, the newest of all. A version of 0 deletes the key. */
    public void add(long change, VersionInfo added) {
        long superseded = newest;
        if (superseded != NONE) {
            supersede(superseded);
        }
        describe(added);
        newest = encode(change, added);
    }

    private void supersede(long superseded) {
        long[] changes = older;
        if (olderCount == changes.length) {
            long[] larger = Arrays.copyOf(changes, Math.max(FIRST_CAPACITY, 2 * olderCount));
            Arrays.fill(larger, olderCount, larger.length, Long.MAX_VALUE);
            larger[olderCount++] = superseded;
            older = larger;
        } else {
            changes[olderCount++] = superseded;
        }
    }

    private void describe(VersionInfo current) {
        modRevision = current.modRevision();
        createRevision = current.createRevision();
        version = current.version();
        lease = current.lease();
        valueBytes = current.valueBytes();
    }

    /**
     * Removes the newest change, which must not be the only one. The previous one also remains in the array, for concurrent
     * readers.
     *
     * @param previousVersion the version that the previous change wrote
     */
    void removeNewest(VersionInfo previousVersion) {
        olderCount--;
        describe(previousVersion);
        newest = older[olderCount];
    }

    /** Whether a change of this key is stored. */
    public boolean hasChange(long change) {
        return number(at(change)) == change;
    }

    /** The number of changes that are stored for this key. */
    int changeCount() {
        return olderCount + 1;
    }

    /**
     * Removes the changes that no read at or above a horizon needs. Of the changes up to the horizon, the last one remains.
     * If it deleted the key, it remains only as long as blocks contain values of the key that the index has removed. A
     * start finds those values again, and the deletion must hide them.
     *
     * @param horizon a change number
     * @param keptDeletions deletions after this change remain too
     * @param removed receives each removed change, encoded
     * @return whether the key has no changes left
     */
    boolean trim(long horizon, long keptDeletions, LongConsumer removed) {
        long[] changes = older;
        boolean allUpToHorizon = number(newest) <= horizon;
        int covered = allUpToHorizon ? olderCount : firstAbove(changes, horizon);
        int unneeded = allUpToHorizon ? covered : Math.max(0, covered - 1);
        for (int i = 0; i < unneeded; i++) {
            buried += isLive(changes[i]) ? 1 : 0;
        }
        if (buried == 0
                && unneeded < covered
                && !isLive(changes[unneeded])
                && number(changes[unneeded]) <= keptDeletions) {
            unneeded = covered;
        }
        if (unneeded > 0) {
            for (int i = 0; i < unneeded; i++) {
                removed.accept(changes[i]);
            }
            olderCount -= unneeded;
            older = olderCount == 0 ? NO_CHANGES : Arrays.copyOfRange(changes, unneeded, unneeded + olderCount);
        }
        return allUpToHorizon && !isLive() && buried == 0 && number(newest) <= keptDeletions;
    }

    /** Records that a block no longer contains a value that the index had removed. Returns whether it was the last one. */
    public boolean dropBuried() {
        buried--;
        return buried == 0;
    }
}
