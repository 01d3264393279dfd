package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.data.storage.versions.index.StoredVersion;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The blocks of a state on disk, each with its {@linkplain BlockHead head}. A start builds the index from the heads, so it
 * reads no values.
 *
 * <p>One thread writes; {@link #borrow}, {@link #get} and {@link #damaged} are thread-safe.
 */
final class BlockFile {
    private final StateFile blocks;
    private final StateFile heads;

    BlockFile(StateFile blocks, StateFile heads) {
        this.blocks = blocks;
        this.heads = heads;
    }

    /**
     * Returns the content of a block, or null if there is none. See {@link StateFile#borrow}.
     *
     * @throws DamagedStateException if it is damaged
     */
    @Nullable ByteBuffer borrow(long block) {
        ByteBuffer content = blocks.borrow(block);
        if (content != null) {
            requireIntact(content, block);
        }
        return content;
    }

    /** The same in an array that stays valid. Shared: do not modify it. */
    @SuppressWarnings("ByteBufferBackingArray") // only if the block fills it
    byte @Nullable [] get(long block) {
        ByteBuffer content = borrow(block);
        if (content == null) {
            return null;
        }
        byte[] array = content.array();
        int from = content.arrayOffset();
        return array.length == content.limit() ? array : Arrays.copyOfRange(array, from, from + content.limit());
    }

    private void requireIntact(ByteBuffer content, long block) {
        if (!BlockFormat.isIntact(content, block, blocks.isVerified())) {
            throw damaged("the block of changes from " + block + " on is damaged");
        }
    }

    /** Returns the versions of a block that the writer is about to change, which needs the same page of the file. */
    List<StoredVersion> read(long block) {
        byte[] content = blocks.get(block);
        if (content == null) {
            throw damaged("the block of changes from " + block + " on is missing");
        }
        requireIntact(ByteBuffer.wrap(content), block);
        return BlockFormat.decode(content);
    }

    /** Returns the head of a block. */
    byte[] head(long block) {
        byte[] head = heads.get(block);
        if (head == null
                || !BlockFormat.isIntact(ByteBuffer.wrap(head), block, heads.isVerified())
                || BlockFormat.count(head) == 0) {
            throw damaged("the head of the block of changes from " + block + " on is missing or damaged");
        }
        return head;
    }

    /** Adds or replaces the block of these versions. Returns its size. */
    int put(List<StoredVersion> versions) {
        byte[] content = BlockFormat.encode(versions);
        put(content);
        return content.length;
    }

    /** Adds or replaces a block. The file keeps the array. */
    void put(byte[] content) {
        long block = BlockFormat.change(content, 0);
        blocks.put(block, content);
        heads.put(block, BlockHead.of(content));
    }

    void remove(long block) {
        blocks.remove(block);
        heads.remove(block);
    }

    /** Returns the number of the first block at or above a number, or null if there is none. */
    @Nullable Long next(long block) {
        return heads.next(block);
    }

    /** The number of blocks. The heads are counted separately, so a difference shows that some are missing. */
    long size() {
        return blocks.size();
    }

    /** Records that the state must be replaced, and returns the exception to throw. */
    DamagedStateException damaged(String what) {
        return blocks.damaged(what);
    }

    /** Called after each block of a long change. */
    void limitMemory() {
        blocks.limitMemory();
    }
}
