package dev.paxoskv.node.storage.versions;

import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import dev.paxoskv.node.storage.versions.index.Changes;
import dev.paxoskv.node.storage.versions.index.IndexReader;
import dev.paxoskv.node.storage.versions.index.KeyEntry;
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
        version = entry == null ? null : nextOf(entry);
        while (version == null && entries.next()) {
            key = entries.key();
            entry = entries.entry();
            limit = Arrays.equals(key, firstKey) ? firstKeyLimit : lastChange;
            version = nextOf(entry);
        }
        return version != null;
    }

    private @Nullable Version nextOf(KeyEntry current) {
        long change = Changes.number(index.changeAt(key, current, limit));
        if (change == 0) {
            return null;
        }
        Version cached = values.cached(current, change);
        Version found = cached == null ? values.blocks.find(change) : cached;
        if (found == null && index.find(key).hasChange(change)) {
            throw values.blocks.missing(change);
        }
        limit = found == null ? 0 : change - 1;
        return found;
    }

    @Override
    public byte[] key() {
        version();
        return key;
    }

    @Override
    public VersionInfo info() {
        return version().info();
    }

    @Override
    public Version version() {
        if (version == null) {
            throw new IllegalStateException("the cursor is not on a version");
        }
        return version;
    }
}
