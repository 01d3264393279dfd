package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.store.VersionCursor;
import dev.paxoskv.node.statemachine.store.VersionInfo;

/** How a protocol encodes the entries of a range, so that each value can go from the store straight into the answer. */
public interface EntryEncoding {
    /** Returns what an entry adds to the size of the answer. */
    int size(byte[] key, VersionInfo info);

    /** Writes the entry at a cursor into an array that has room for it. It has no value if {@code info} says so. */
    void write(VersionCursor entry, VersionInfo info, byte[] target, int at);
}
