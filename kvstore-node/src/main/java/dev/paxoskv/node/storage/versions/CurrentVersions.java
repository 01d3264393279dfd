package dev.paxoskv.node.storage.versions;

import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import dev.paxoskv.node.storage.versions.index.EntryCursor;
import dev.paxoskv.node.storage.versions.index.KeyEntry;
import org.jspecify.annotations.Nullable;

/** The versions after a change of all keys that existed then. Reads a block only when data is requested. */
class CurrentVersions implements VersionCursor {
    private final Blocks blocks;
    private final EntryCursor entries;
    private final long lastChange;
    private @Nullable KeyEntry entry;
    private Blocks.@Nullable Found found;

    CurrentVersions(Blocks blocks, EntryCursor entries, long lastChange) {
        this.blocks = blocks;
        this.entries = entries;
        this.lastChange = lastChange;
    }

    @Override
    public boolean next() {
        found = null;
        do {
            entry = entries.next();
        } while (entry != null && !KeyEntry.isLive(entry.at(lastChange)));
        return entry != null;
    }

    @Override
    public byte[] key() {
        return entry().key;
    }

    @Override
    public VersionInfo info() {
        return found().info();
    }

    @Override
    public Version version() {
        return found().version();
    }

    @Override
    public int valueBytes() {
        long change = entry().at(lastChange);
        if (KeyEntry.valueBytes(change) < KeyEntry.MOST_VALUE_BYTES) {
            return KeyEntry.valueBytes(change);
        }
        int newest = entry().newestValueBytes();
        return entry().newest() == change ? newest : info().valueBytes();
    }

    private Blocks.Found found() {
        Blocks.Found here = found;
        if (here == null) {
            here = blocks.find(entry(), KeyEntry.number(entry().at(lastChange)));
            found = here;
        }
        return here;
    }

    /** The entry of the current key. */
    final KeyEntry entry() {
        if (entry == null) {
            throw new IllegalStateException("the cursor is not on a version");
        }
        return entry;
    }
}
