package dev.paxoskv.node.data.storage;

/**
 * The space for a data directory on its volume. Thread-safe.
 *
 * <p>A write to a full volume does not fail. It uses the space of the reserve, and then waits until there is space;
 * {@link #isWaiting} reports this.
 */
public interface StorageSpace {

    /** The space of an engine that stores nothing on a volume. */
    StorageSpace UNLIMITED = new StorageSpace() {
        @Override
        public Usage usage() {
            return new Usage(Long.MAX_VALUE, 0, 0);
        }

        @Override
        public boolean isWaiting() {
            return false;
        }

        @Override
        public void reclaim(boolean urgent) {}

        @Override
        public void keepReserve(long bytes) {}

        @Override
        public void stopWaiting() {}
    };

    /**
     * The usage of the volume and the files, in bytes.
     *
     * @param free the free space on the volume
     * @param reusable the free space inside the engine's files, which the next checkpoints overwrite
     * @param reserve the size of the reserve; 0 if it was used
     */
    record Usage(long free, long reusable, long reserve) {}

    /** Returns the current usage of the volume. Fast; writes nothing. */
    Usage usage();

    /** Whether the reusable space has a gap that takes the next checkpoints, so that they need no free space. */
    default boolean hasRoomInsideFiles() {
        return false;
    }

    /** Whether a write is waiting for space. */
    boolean isWaiting();

    /** The approximate memory use of the index of all keys, in bytes. */
    default long indexBytes() {
        return 0;
    }

    /** The approximate space that the current keys and values take, in bytes. */
    default long currentBytes() {
        return 0;
    }

    /** The same with the history that is not compacted. */
    default long readableBytes() {
        return 0;
    }

    /** The space that a deletion of all keys would need, in bytes. */
    default long deletionBytes() {
        return 0;
    }

    /**
     * Sets whether saving space has priority over writing less: then blocks and files are compacted even if most of their
     * content is needed. Call it regularly: the space for copies is measured here.
     */
    void reclaim(boolean urgent);

    /**
     * Lets the next checkpoint free more space than usual, if a large part of the files is dead. That needs many writes, so
     * call it only while the disk has little else to do. Fast. Only one thread may call it.
     *
     * @return true if the caller must make a checkpoint now
     */
    default boolean defragment() {
        return false;
    }

    /**
     * Fills the reserve, if there is none and the volume has at least four times its size free. May take seconds; call it on
     * a thread that may wait for the disk.
     *
     * @param bytes the size of the reserve
     */
    void keepReserve(long bytes);

    /** The node is shutting down: writes without space fail from now on, including those that are waiting. */
    void stopWaiting();
}
