package dev.paxoskv.node.data.storage.versions.index;

import dev.paxoskv.node.statemachine.store.Version;

/**
 * A version with its key and the number of the change that wrote it.
 *
 * @param change counts the changes of this data directory, from 1
 */
public record StoredVersion(long change, byte[] key, Version version) {

    /** The approximate size of a version without its key and value. */
    public static final int NUMBERS_BYTES = 24;

    /** The approximate size in a block. */
    public int size() {
        return NUMBERS_BYTES + key.length + version.value().length;
    }
}
