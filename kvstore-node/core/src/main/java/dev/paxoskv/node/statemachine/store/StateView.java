package dev.paxoskv.node.statemachine.store;

import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The versions of all keys, for reading.
 *
 * <p>A view that {@link StateStore#publish} returned never changes. Any number of threads may read it. Byte arrays that
 * go in and out are shared: do not modify them. Keys are ordered by {@link Keys#ORDER}. A range goes from {@code from}
 * (inclusive) to {@code to} (exclusive); {@code to} is null for no end; a range with {@code from >= to} is empty.
 *
 * <p>Costs: {@link #get}, {@link #info}, {@link #count} and opening a cursor take logarithmic time, a cursor step constant
 * time on average. At an {@linkplain #at older revision}, {@link #count}
 * visits the keys that were created or deleted since, or walks the range.
 *
 * <p>A read error is an unchecked exception and fatal for the node, except {@link DamagedStateException}.
 */
public interface StateView {

    /** Returns the current version of a key, or null if the key does not exist. */
    @Nullable Version get(byte[] key);

    /** Returns the current version of a key without its value, or null if the key does not exist. */
    @Nullable VersionInfo info(byte[] key);

    /** Returns the keys that exist in a range, in ascending order. */
    VersionCursor range(byte[] from, byte @Nullable [] to);

    /** The number of keys that exist in a range. */
    long count(byte[] from, byte @Nullable [] to);

    /** The same, but empty instead of a long walk, which even the newest view can need while a long command runs. */
    default OptionalLong quickCount(byte[] from, byte @Nullable [] to) {
        return OptionalLong.of(count(from, to));
    }

    /** The number of keys that exist. */
    long size();

    /**
     * Returns the state after an older revision.
     *
     * @param revision at or above the compacted revision, and not above the revision of this view
     */
    StateView at(long revision);

    /**
     * Returns all stored versions of the keys in a range, including tombstones. The keys are in ascending order, and
     * the versions of a key go from the newest to the oldest. The cursor starts at the newest version of {@code from}
     * at or below {@code fromRevision}.
     */
    VersionCursor versions(byte[] from, long fromRevision, byte @Nullable [] to);

    /**
     * Returns the changes of all keys in order, including tombstones. Starts with the first change that is not before the
     * given one of a revision. The compacted revision and all later ones are complete. Earlier ones have gaps, and may
     * have {@linkplain VersionCursor#isCompacted compacted} versions.
     */
    VersionCursor changes(long fromRevision, int fromSubRevision);

    /** The same for a reader that passes each change once, and so should not displace what caches have for others. */
    default VersionCursor scanChanges(long fromRevision, int fromSubRevision) {
        return changes(fromRevision, fromSubRevision);
    }

    /**
     * The number of changes of all keys after a revision, tombstones included. The same on all members.
     *
     * @param revision at or above the compacted revision
     */
    long changesSince(long revision);

    /** The number of stored versions, tombstones included. */
    long versionCount();

    /**
     * Starts a read of several calls on any thread: the data of this view is kept until {@link #exit()}. A published view
     * expires some seconds after a newer view was published; until then every read succeeds.
     *
     * @return false if the view has expired: do not read it
     */
    default boolean enter() {
        return true;
    }

    /** Ends a read that {@link #enter()} started. */
    default void exit() {}
}
