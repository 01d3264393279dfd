package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.statemachine.store.DamagedStateException;
import dev.paxoskv.node.statemachine.store.LazyBytes;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Stores the blocks of a {@link VersionStore} by number, and small named entries. This is its interface to the disk. Nothing
 * is durable until the next checkpoint of the data directory.
 *
 * <p>One thread writes; {@link #get}, {@link #borrow}, {@link #isVerified} and {@link #damaged} are thread-safe. All methods that use blocks
 * throw a {@link DamagedStateException} if they find damage.
 */
public interface StateFile {

    /** Returns the content of a block, or null if there is none. Shared: do not modify it. */
    byte @Nullable [] get(long block);

    /** The same, but the file caches nothing, and the thread's next use of the file may overwrite the content. */
    default @Nullable ByteBuffer borrow(long block) {
        byte[] content = get(block);
        return content == null ? null : ByteBuffer.wrap(content);
    }

    /** Whether all blocks that the file has returned are known to be intact, so that a reader can skip their checksums. */
    default boolean isVerified() {
        return false;
    }

    /** Adds or replaces a block. The file keeps the array. */
    void put(long block, byte[] content);

    /** Removes a block; does nothing if there is none. */
    void remove(long block);

    /** Returns the number of the first block at or above a number, or null if there is none. */
    @Nullable Long next(long block);

    /** The number of blocks. The file counts them separately, so a difference shows that some are missing. */
    long size();

    /**
     * Records that a block is missing or damaged: the state must be replaced.
     *
     * @param what the damaged part
     * @return the exception to throw
     */
    DamagedStateException damaged(String what);

    /** Returns a named entry, or null if there is none. */
    byte @Nullable [] meta(String name);

    /** Adds or replaces a named entry. */
    void putMeta(String name, byte[] value);

    /** The same for an entry that the thread of the next checkpoint may encode. */
    default void putMeta(String name, LazyBytes value) {
        putMeta(name, value.get());
    }

    /**
     * Called after each block of a long change. The file may write unsaved data to disk, so that a command of any size needs
     * a limited amount of memory.
     */
    void limitMemory();
}
