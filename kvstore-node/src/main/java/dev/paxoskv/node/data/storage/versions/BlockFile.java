package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.data.storage.versions.index.StoredVersion;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The blocks of a state on disk, each with its {@linkplain BlockHead head}. A start builds the index from the heads, so it
 * reads no values.
 *
 * <p>One thread writes; {@link #get} and {@link #damaged} are thread-safe.
 */
final class BlockFile {
    private final StateFile blocks;
    private final StateFile heads;

    BlockFile(StateFile blocks, StateFile heads) {
        this.blocks = blocks;
        this.heads = heads;
    }

    /**
     * Returns the content of a block, or null if there is none. Shared: do not modify it.
     *
     * @throws DamagedStateException if it is damaged
     */
    byte @Nullable [] get(long block) {
        byte[] content = blocks.get(block);
        if (content != null && !BlockFormat.isIntact(content, block, blocks.isVerified())) {
            throw damaged("the block of changes from " + block + " on is damaged");
        }
        return content;
    }

    /** Returns the versions of a block. */
    List<StoredVersion> read(long block) {
        byte[] content = get(block);
        if (content == null) {
            throw damaged("the block of changes from " + block + " on is missing");
        }
        return BlockFormat.decode(content);
    }

    /** Returns the head of a block. */
    byte[] head(long block) {
        byte[] head = heads.get(block);
        if (head == null || !BlockFormat.isIntact(head, block, heads.isVerified()) || BlockFormat.count(head) == 0) {
            throw damaged("the head of the block of changes from " + block + " on is missing or damaged");
        }
        return head;
    }

    /** Adds or replaces the block of these versions. Returns its size. */
    int put(List<StoredVersion> versions) {
        long block = versions.getFirst().change();
        byte[] content = BlockFormat.encode(versions);
        blocks.put(block, content);
        heads.put(block, BlockHead.of(versions));
        return content.length;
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
