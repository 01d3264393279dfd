package dev.paxoskv.node.data.recovery;

import dev.paxoskv.node.data.snapshot.SnapshotHeader;
import dev.paxoskv.node.data.snapshot.SnapshotSink;

/**
 * The source of a complete snapshot.
 *
 * @param <E> the exception of the source, in addition to {@link dev.paxoskv.node.data.snapshot.SnapshotException}
 */
@FunctionalInterface
public interface SnapshotOrigin<E extends Exception> {

    /** Writes a complete snapshot to a sink; fails if it is incomplete or damaged. */
    void readInto(SnapshotSink sink) throws E;

    /** May refuse a restore by throwing. Unlike a failure, that leaves an empty directory usable for a node. */
    default void check(SnapshotHeader header) {}
}
