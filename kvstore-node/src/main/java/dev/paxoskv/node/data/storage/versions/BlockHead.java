package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.data.storage.versions.index.StoredVersion;

/** The head of a block: a block with the same versions, in which each value is replaced by its size (an int). */
final class BlockHead {
    private BlockHead() {}

    static byte[] of(byte[] block) {
        return BlockFormat.withSizesForValues(block);
    }

    /** Returns the size of the value for a version of a head. */
    static int valueBytes(StoredVersion inHead) {
        return BlockFormat.intAt(inHead.version().value(), 0);
    }
}
