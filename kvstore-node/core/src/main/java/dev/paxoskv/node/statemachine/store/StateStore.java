package dev.paxoskv.node.statemachine.store;

import org.jspecify.annotations.Nullable;

/**
 * The storage of the state machine, which storage engines implement.
 *
 * <p>One thread, the applier, calls every method. Its reads see all its writes. A cursor that was opened before a write
 * stays valid and does not show the write.
 *
 * <p>Nothing is durable until the engine's checkpoint, which saves all versions and the meta entries at one moment. The
 * applier calls {@code StateMachine.saveMeta()} just before it. A failure is an unchecked exception and fatal for the node.
 */
public interface StateStore extends StateView {

    /**
     * Adds a version, or a tombstone, as the newest version of a key. Versions are added in the order of their revisions
     * and, within a revision, of their sub-revisions.
     */
    void put(byte[] key, Version version);

    /** Begins a transaction, which ends with {@link #commit()} or {@link #rollback()}. */
    void mark();

    /** Keeps the versions that were added since {@link #mark()}. Does nothing without a transaction. */
    void commit();

    /** Removes all versions that were added since {@link #mark()}. */
    void rollback();

    /**
     * Frees the space of compacted versions, in small steps. Of the versions at or below the compacted revision of
     * {@link #publish}, the newest of each key remains. The exception is a tombstone of an earlier revision. Reads at
     * or above the compacted revision never depend on this.
     *
     * @param maxVersions the maximum number of versions to examine in this step
     * @return whether there is more to do now
     */
    boolean compact(int maxVersions);

    /** Returns a small named entry that is saved with the versions, or null if there is none. */
    byte @Nullable [] meta(String name);

    /** Puts a small named entry. */
    void putMeta(String name, byte[] value);

    /** The same for an entry that the thread of the next checkpoint may encode. */
    default void putMeta(String name, LazyBytes value) {
        putMeta(name, value.get());
    }

    /**
     * Returns an immutable view of the current state for readers on any thread. The applier calls this after every group of
     * commands, so the cost must not depend on the size of the state.
     *
     * @param compactRevision the lowest revision that can be read in the view
     */
    StateView publish(long compactRevision);

    /**
     * The same, but the view can also read from an older revision on. The changes in between do not count as data.
     *
     * @param keptRevision at most the compacted one, and not below that of an earlier view
     */
    default StateView publish(long compactRevision, long keptRevision) {
        return publish(keptRevision);
    }

    /** Returns a view of the current state that does not expire until it is closed. Until then, compaction cannot free space. */
    PinnedView pin();

    /** The number of entered and pinned views, for which compaction must keep old versions. Any thread may call it. */
    default long heldViews() {
        return 0;
    }
}
