package dev.paxoskv.node.data.storage.versions;

/**
 * The sizes for packing versions into blocks.
 *
 * @param blockBytes the approximate size of a full block
 * @param blockVersions the maximum number of versions in a block
 * @param runBlocks the number of neighboring blocks that compaction examines, and if necessary rewrites, together
 */
public record BlockSizes(int blockBytes, int blockVersions, int runBlocks) {
    /** The sizes for nodes. */
    public static final BlockSizes DEFAULT = new BlockSizes(8 << 10, 256, 64);

    /** Whether a block with so many versions and bytes takes no more. */
    boolean isFull(int versions, int bytes) {
        return versions == blockVersions || bytes >= blockBytes;
    }

    /** Whether a version is so large that the read of a small one should not load it. */
    boolean needsOwnBlock(int bytes) {
        return bytes >= blockBytes;
    }
}
