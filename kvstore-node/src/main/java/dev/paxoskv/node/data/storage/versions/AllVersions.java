package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.data.storage.versions.index.Changes;
import dev.paxoskv.node.data.storage.versions.index.IndexReader;
import dev.paxoskv.node.data.storage.versions.index.KeyEntry;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** All stored versions of each key up to a change, from the newest to the oldest. Skips those that compaction removes meanwhile. */
final class AllVersions implements VersionCursor {
    private final Values values;
    private final IndexReader index;
    private final IndexReader.Entries entries;
    private final byte[] firstKey;
    private final long firstKeyLimit;
    private final long lastChange;
    private byte[] key = {};
    private @Nullable KeyEntry entry;
    private long change;
    private @Nullable Version version;

    /** The last change of the current key that is still to show. */
    private long limit;

    /**
     * Creates a cursor.
     *
     * @param firstKeyLimit the last change to show of the first key
     * @param lastChange the last change to show of all other keys
     */
    AllVersions(
            Values values, IndexReader index, byte[] from, byte @Nullable [] to, long firstKeyLimit, long lastChange) {
        this.values = values;
        this.index = index;
        this.entries = index.all(from, to);
        this.firstKey = from;
        this.firstKeyLimit = Math.min(firstKeyLimit, lastChange);
        this.lastChange = lastChange;
    }

    @Override
    public boolean next() {
        while (entry == null || !nextOf(entry)) {
            if (!entries.next()) {
                entry = null;
                return false;
            }
            key = entries.key();
            entry = entries.entry();
            limit = Arrays.equals(key, firstKey) ? firstKeyLimit : lastChange;
        }
        return true;
    }

    /** The current version of a key stays, and is read on demand. Others are read at once, to see that they are still there. */
    private boolean nextOf(KeyEntry here) {
        long found = index.changeAt(key, here, limit);
        boolean isCurrent = limit == lastChange && Changes.isLive(found);
        change = Changes.number(found);
        limit = change - 1;
        if (isCurrent || found == Changes.NONE) {
            version = null;
            return isCurrent;
        }
        version = values.blocks.find(change);
        if (version == null && index.find(key).hasChange(change)) {
            throw values.blocks.missing(change);
        }
        return version != null;
    }

    @Override
    public byte[] key() {
        entry();
        return key;
    }

    @Override
    public VersionInfo info() {
        return entry().number() == change && entry().isLive()
                ? entry().info()
                : version().info();
    }

    @Override
    public Version version() {
        if (version == null) {
            version = values.version(entry(), change);
        }
        return version;
    }

    private KeyEntry entry() {
        if (entry == null) {
            throw new IllegalStateException("the cursor is not on a version");
        }
        return entry;
    }
}
