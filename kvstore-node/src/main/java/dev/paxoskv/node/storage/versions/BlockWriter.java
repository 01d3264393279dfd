package dev.paxoskv.node.storage.versions;

import dev.paxoskv.node.statemachine.Version;

/**
 * Writes the versions of a new state to an empty file, which a {@link VersionStore} can then open. It builds no index, so its
 * memory does not grow with the number of keys. Not thread-safe.
 */
public final class BlockWriter {
    private final StateFile file;
    private final Blocks blocks;
    private long lastChange;

    /** Creates a writer. The arguments are those of the store. */
    public BlockWriter(StateFile file, StateFile heads, BlockSizes sizes) {
        this.file = file;
        this.blocks = new Blocks(new BlockFile(file, heads), new BlockCache(() -> 0), sizes);
    }

    /** Adds a version. Versions must be added in the order of their revisions and sub-revisions. */
    public void add(byte[] key, Version version) {
        lastChange++;
        blocks.append(new StoredVersion(lastChange, key, version));
    }

    /** Writes the last versions. */
    public void finish() {
        blocks.save();
        VersionStore.saveLastChange(file, lastChange);
    }
}
