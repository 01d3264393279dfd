package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.data.storage.versions.index.KeyIndex;
import dev.paxoskv.node.data.storage.versions.index.StoredVersion;
import dev.paxoskv.node.statemachine.store.StateSink;
import dev.paxoskv.node.statemachine.store.Version;
import java.util.Arrays;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes a new state to an empty file, which a {@link VersionStore} can then open. Sorts the versions unless they arrive in
 * the order of their revisions. It builds no index, so its memory does not grow with the number of keys. Not thread-safe.
 */
public final class StateWriter implements StateSink {
    private final StateFile file;
    private final Blocks blocks;
    private final VersionSorter sorter;
    private boolean inOrder;
    private long compactRevision = Long.MAX_VALUE;
    private byte @Nullable [] lastKey;
    private long lastChange;
    private long indexBytes;

    /**
     * Creates a writer. The first arguments are those of the store.
     *
     * @param temporary for the blocks of the sort
     */
    public StateWriter(StateFile file, StateFile heads, BlockSizes sizes, StateFile temporary) {
        this.file = file;
        this.blocks = new Blocks(new BlockFile(file, heads), new BlockCache(() -> 0), sizes);
        this.sorter = new VersionSorter(temporary);
    }

    @Override
    public void expectRevisionOrder(long compacted) {
        inOrder = true;
        compactRevision = compacted;
    }

    @Override
    public void add(byte[] key, Version version) {
        boolean hasPredecessor = version.modRevision() > compactRevision && version.version() != 1;
        boolean isKnown = hasPredecessor || Arrays.equals(key, lastKey);
        indexBytes += isKnown ? KeyIndex.CHANGE_BYTES : KeyIndex.bytesOf(1, key.length);
        lastKey = key;
        if (inOrder) {
            append(key, version);
        } else {
            sorter.add(key, version);
        }
    }

    @Override
    public void putMeta(String name, byte[] value) {
        file.putMeta(name, value);
    }

    /**
     * A high estimate of {@link VersionStore#indexBytes} of these versions. A key counts again for each version that may be
     * its first one.
     */
    public long indexBytes() {
        return indexBytes + blocks.directory().bytes();
    }

    /**
     * Writes the remaining versions.
     *
     * @param beforeWrite gets the size of each sorted version before it is written; may throw
     */
    public void finish(IntConsumer beforeWrite) {
        sorter.moveTo((key, version) -> {
            beforeWrite.accept(key.length + version.value().length);
            append(key, version);
        });
        blocks.save();
        VersionStore.saveLastChange(file, lastChange);
    }

    private void append(byte[] key, Version version) {
        lastChange++;
        blocks.append(new StoredVersion(lastChange, key, version));
    }
}
