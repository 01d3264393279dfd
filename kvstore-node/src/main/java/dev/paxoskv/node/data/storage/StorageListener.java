package dev.paxoskv.node.data.storage;

/** Receives the events of the storage. Called after a successful operation, on its thread; must not block or throw. */
public interface StorageListener {

    /** Ignores all events. */
    StorageListener NONE = new StorageListener() {};

    /**
     * A batch is durable in the journal.
     *
     * @param records the number of records
     * @param bytes the number of written bytes
     * @param syncNanos the duration of writing and syncing, in nanoseconds
     */
    default void journaled(int records, long bytes, long syncNanos) {}

    /**
     * A checkpoint is durable.
     *
     * @param bytes the number of written bytes
     * @param nanos the duration in nanoseconds
     */
    default void checkpointed(long bytes, long nanos) {}

    /**
     * The directory was opened at an older checkpoint, because the newest one is incomplete or damaged. The journal replaces
     * the difference. This is normal after a power loss; otherwise check the disk.
     *
     * @param what the file, and the skipped checkpoint
     */
    default void fellBack(String what) {}

    /**
     * The log entry of a slot is damaged. Called on the thread that read it, once per slot until it is repaired. The log
     * remains usable: {@link LogReader#damaged}.
     */
    default void damaged(long slot) {}

    /**
     * The state is damaged and must be replaced. Called once for each damaged state, on the thread that found the damage.
     *
     * @param what the damaged part
     */
    default void stateDamaged(String what) {}

    /** A copy from another member has replaced the damaged state. */
    default void stateRepaired() {}

    /**
     * A part of a file is damaged.
     *
     * @param file the file
     * @param position the first byte of the part
     * @param log whether votes or metadata may be damaged, so that the node may not start again
     */
    default void fileDamaged(String file, long position, boolean log) {}
}
