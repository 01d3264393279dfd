package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.statemachine.store.BorrowedVersion;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * A {@linkplain BlockFormat block} of another store, as a part of a larger array. A {@link StateWriter} stores it as it is. For
 * other receivers it is a list, which decodes each version on demand.
 */
public final class ReceivedBlock extends AbstractList<BorrowedVersion> implements RandomAccess {
    private final byte[] array;
    private final int from;
    private final int to;

    private ReceivedBlock(byte[] array, int from, int to) {
        this.array = array;
        this.from = from;
        this.to = to;
    }

    /**
     * Checks the structure of the remaining bytes of a buffer. The caller has verified their checksum.
     *
     * @throws IllegalArgumentException if they are not a block
     */
    @SuppressWarnings("ByteBufferBackingArray") // with its offset
    public static ReceivedBlock of(ByteBuffer bytes) {
        int from = bytes.arrayOffset() + bytes.position();
        ReceivedBlock block = new ReceivedBlock(bytes.array(), from, from + bytes.remaining());
        if (!BlockFormat.hasValidTable(block.array, block.from, block.to)) {
            throw new IllegalArgumentException("an invalid table of versions");
        }
        try {
            for (int i = 0; i < block.size(); i++) {
                block.reader(i).afterKey().skipNumbers();
            }
        } catch (BufferUnderflowException truncated) {
            throw new IllegalArgumentException("a truncated version", truncated);
        }
        return block;
    }

    @Override
    public int size() {
        return BlockFormat.count(array, from);
    }

    @Override
    public BorrowedVersion get(int index) {
        return reader(Objects.checkIndex(index, size())).borrowed();
    }

    /** The revision of a version. */
    public long modRevision(int index) {
        return reader(index).afterKey().modRevision();
    }

    /** The position of a version among the changes of its revision. */
    public int subRevision(int index) {
        return reader(index).afterKey().subRevision();
    }

    /** Returns a copy that starts with another change. */
    byte[] copyAs(long firstChange) {
        byte[] copy = Arrays.copyOfRange(array, from, to);
        BlockFormat.renumber(copy, firstChange);
        return copy;
    }

    private VersionReader reader(int index) {
        return BlockFormat.at(array, from, to, index);
    }
}
