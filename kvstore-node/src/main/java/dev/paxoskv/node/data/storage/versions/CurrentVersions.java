package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.data.storage.versions.index.Changes;
import dev.paxoskv.node.data.storage.versions.index.IndexReader;
import dev.paxoskv.node.data.storage.versions.index.KeyEntry;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The versions after a change of all keys that existed then. Reads a block only when data is requested. */
final class CurrentVersions implements VersionCursor {
    private final Values values;
    private final IndexReader index;
    private final IndexReader.Entries entries;
    private final long lastChange;
    private byte[] key = {};
    private @Nullable KeyEntry entry;
    private long change;
    private @Nullable Version version;

    CurrentVersions(Values values, IndexReader index, byte[] from, byte @Nullable [] to, long lastChange) {
        this.values = values;
        this.index = index;
        this.entries = index.existing(from, to, lastChange);
        this.lastChange = lastChange;
    }

    @Override
    public boolean next() {
        version = null;
        while (entries.next()) {
            key = entries.key();
            entry = entries.entry();
            change = index.changeAt(key, entry, lastChange);
            if (Changes.isLive(change)) {
                return true;
            }
        }
        entry = null;
        return false;
    }

    @Override
    public byte[] key() {
        entry();
        return key;
    }

    @Override
    public VersionInfo info() {
        return entry().number() == Changes.number(change)
                ? entry().info()
                : version().info();
    }

    @Override
    public Version version() {
        if (version == null) {
            version = values.version(entry(), Changes.number(change));
        }
        return version;
    }

    @Override
    public int valueBytes() {
        return Changes.valueBytes(change) < Changes.MOST_VALUE_BYTES ? Changes.valueBytes(change) : info().valueBytes();
    }

    @Override
    public void copyValue(byte[] target, int at) {
        int length = valueBytes();
        if (version != null || !values.tryCopy(entry(), Changes.number(change), ByteBuffer.wrap(target, at, length))) {
            VersionCursor.super.copyValue(target, at);
        }
    }

    private KeyEntry entry() {
        if (entry == null) {
            throw new IllegalStateException("the cursor is not on a version");
        }
        return entry;
    }
}
