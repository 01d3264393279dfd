package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.data.storage.versions.index.StoredVersion;
import dev.paxoskv.node.statemachine.store.Version;
import java.nio.ByteBuffer;
import java.util.List;

/** The head of a block: a block with the same versions, in which each value is replaced by its size (an int). */
final class BlockHead {
    private BlockHead() {}

    /** Returns the head of the block that contains these versions. */
    static byte[] of(List<StoredVersion> versions) {
        return BlockFormat.encode(versions.stream().map(BlockHead::withoutValue).toList());
    }

    private static StoredVersion withoutValue(StoredVersion stored) {
        Version version = stored.version();
        byte[] size = ByteBuffer.allocate(Integer.BYTES)
                .putInt(version.value().length)
                .array();
        return new StoredVersion(
                stored.change(),
                stored.key(),
                new Version(
                        version.modRevision(),
                        version.subRevision(),
                        version.createRevision(),
                        version.version(),
                        version.lease(),
                        size));
    }

    /** Returns the size of the value for a version of a head. */
    static int valueBytes(StoredVersion inHead) {
        return BlockFormat.intAt(inHead.version().value(), 0);
    }
}
