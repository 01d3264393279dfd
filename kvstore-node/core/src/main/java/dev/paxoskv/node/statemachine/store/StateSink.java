package dev.paxoskv.node.statemachine.store;

import java.util.List;

/** Receives a complete state, for example from a snapshot. Only one thread may use it. */
public interface StateSink {

    /**
     * Promises that the versions arrive in the order of their revisions and sub-revisions, which may save work. Call it
     * before the first one.
     *
     * @param compactRevision each change after this revision follows the version that it replaced
     */
    default void expectRevisionOrder(long compactRevision) {}

    /** Adds a version or a tombstone. The order does not matter, unless it was promised. */
    void add(byte[] key, Version version);

    /** The same for versions whose values are valid only during this call. */
    default void addAll(List<BorrowedVersion> versions) {
        versions.forEach(each -> add(each.key(), each.copy()));
    }

    /** Puts a small named entry: see {@link StateStore#meta}. */
    void putMeta(String name, byte[] value);
}
