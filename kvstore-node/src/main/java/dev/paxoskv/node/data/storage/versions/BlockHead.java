package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.data.storage.versions.index.StoredVersion;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The head of a block: a block with the same versions, in which each value is replaced by its size (an int). */
final class BlockHead {
    private BlockHead() {}

    /** Returns the head of the block that {@link BlockFormat#encode(List, List)} makes. */
    static byte[] of(List<StoredVersion> versions, List<ByteBuffer> values) {
        List<ByteBuffer> sizes = new ArrayList<>(values.size());
        values.forEach(value -> sizes.add(ByteBuffer.allocate(Integer.BYTES).putInt(0, value.remaining())));
        return BlockFormat.encode(versions, sizes);
    }

    /** Returns the size of the value for a version of a head. */
    static int valueBytes(StoredVersion inHead) {
        return BlockFormat.intAt(inHead.version().value(), 0);
    }
}
