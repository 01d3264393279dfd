package dev.paxoskv.node.storage.versions;

import dev.paxoskv.node.statemachine.Version;

/**
 * A version with its key and the number of the change that wrote it.
 *
 * @param change counts the changes of this data directory, from 1
 */
record StoredVersion(long change, byte[] key, Version version) {

    /** The approximate size of a version without its key and value. */
    static final int NUMBERS_BYTES = 24;

    /** The approximate size in a block. */
    int size() {
        return NUMBERS_BYTES + key.length + version.value().length;
    }
}
