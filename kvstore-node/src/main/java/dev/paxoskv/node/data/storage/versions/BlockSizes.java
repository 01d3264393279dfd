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
}
