package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.data.storage.versions.index.KeyIndex;
import dev.paxoskv.node.data.storage.versions.index.StoredVersion;
import dev.paxoskv.node.statemachine.store.BorrowedVersion;
import dev.paxoskv.node.statemachine.store.StateSink;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes a new state to an empty file, which a {@link VersionStore} can then open. Sorts the versions unless they arrive in
 * the order of their revisions. It builds no index, so its memory does not grow with the number of keys. Not thread-safe.
 */
public final class StateWriter implements StateSink {
    private final StateFile file;
    private final BlockFile blocks;
    private final BlockSizes sizes;
    private final VersionSorter sorter;
    private boolean inOrder;
    private long compactRevision = Long.MAX_VALUE;
    private byte @Nullable [] lastKey;
    private long lastChange;
    private long indexBytes;

    // the next block
    private final List<StoredVersion> versions = new ArrayList<>();
    private final List<ByteBuffer> values = new ArrayList<>();
    private int bytes;

    /**
     * Creates a writer. The first arguments are those of the store.
     *
     * @param temporary for the blocks of the sort
     */
    public StateWriter(StateFile file, StateFile heads, BlockSizes sizes, StateFile temporary) {
        this.file = file;
        this.blocks = new BlockFile(file, heads);
        this.sizes = sizes;
        this.sorter = new VersionSorter(temporary);
    }

    @Override
    public void expectRevisionOrder(long compacted) {
        inOrder = true;
        compactRevision = compacted;
    }

    @Override
    public void add(byte[] key, Version version) {
        count(key, version.info());
        if (inOrder) {
            append(key, version, ByteBuffer.wrap(version.value()));
        } else {
            sorter.add(key, version);
        }
    }

    /** Stores a {@link ReceivedBlock} as it is. Copies other values only once, unless the versions must be sorted. */
    @Override
    public void addAll(List<BorrowedVersion> borrowed) {
        if (!inOrder) {
            StateSink.super.addAll(borrowed);
            return;
        }
        if (borrowed instanceof ReceivedBlock block) {
            adopt(block);
            return;
        }
        for (BorrowedVersion each : borrowed) {
            count(each.key(), each.numbers().info());
            append(each.key(), each.numbers(), each.value());
        }
        endBlock();
    }

    private void adopt(ReceivedBlock received) {
        endBlock();
        byte[] block = received.copyAs(lastChange + 1);
        for (int i = 0; i < received.size(); i++) {
            count(BlockFormat.key(block, i), BlockFormat.info(block, i));
        }
        lastChange = BlockFormat.lastChange(block);
        write(block);
    }

    private void count(byte[] key, VersionInfo version) {
        boolean hasPredecessor = version.modRevision() > compactRevision && version.version() != 1;
        boolean isKnown = hasPredecessor || Arrays.equals(key, lastKey);
        indexBytes += isKnown ? KeyIndex.CHANGE_BYTES : KeyIndex.bytesOf(1, key.length);
        lastKey = key;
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
        return indexBytes;
    }

    /**
     * Writes the remaining versions.
     *
     * @param beforeWrite gets the size of each sorted version before it is written; may throw
     */
    public void finish(IntConsumer beforeWrite) {
        sorter.moveTo((key, version) -> {
            beforeWrite.accept(key.length + version.value().length);
            append(key, version, ByteBuffer.wrap(version.value()));
        });
        endBlock();
        VersionStore.saveLastChange(file, lastChange);
    }

    private void append(byte[] key, Version numbers, ByteBuffer value) {
        int size = StoredVersion.NUMBERS_BYTES + key.length + value.remaining();
        if (sizes.needsOwnBlock(size)) {
            endBlock();
        }
        lastChange++;
        versions.add(new StoredVersion(lastChange, key, numbers));
        values.add(value);
        bytes += size;
        if (sizes.isFull(versions.size(), bytes)) {
            endBlock();
        }
    }

    private void endBlock() {
        if (versions.isEmpty()) {
            return;
        }
        write(BlockFormat.encode(versions, values));
        versions.clear();
        values.clear();
        bytes = 0;
    }

    private void write(byte[] block) {
        blocks.put(block);
        indexBytes += Block.WORDS * Long.BYTES;
        blocks.limitMemory();
    }
}
