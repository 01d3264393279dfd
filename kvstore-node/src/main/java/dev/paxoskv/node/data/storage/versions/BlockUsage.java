package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.data.storage.versions.index.Changes;
import dev.paxoskv.node.data.storage.versions.index.KeyIndex;
import dev.paxoskv.node.data.storage.versions.index.StoredVersion;

/**
 * The size of the versions in a block, and of the <em>dead</em> ones among them: those to which the index no longer refers.
 * Only the writer changes it, and the dead versions only by compaction.
 */
final class BlockUsage {
    /** The number of longs for the usage of one block: one for all versions, and one for the dead ones. */
    static final int WORDS = 2;

    static final int MOST_VERSIONS = Short.MAX_VALUE;

    private static final int SIZE_BITS = 24;
    private static final int MOST_SIZE = (1 << SIZE_BITS) - 1;

    private int versions;
    private int keyBytes;
    private int valueBytes;
    private int deadVersions;
    private int deadKeyBytes;
    private int deadValueBytes;

    void pack(long[] words, int at) {
        assert keyBytes <= MOST_SIZE && valueBytes <= MOST_SIZE && versions <= MOST_VERSIONS : "a block is too large";
        words[at] = ((long) versions << SIZE_BITS | keyBytes) << SIZE_BITS | valueBytes;
        words[at + 1] = ((long) deadVersions << SIZE_BITS | deadKeyBytes) << SIZE_BITS | deadValueBytes;
    }

    static BlockUsage unpack(long[] words, int at) {
        BlockUsage usage = new BlockUsage();
        usage.versions = field(words[at], 2);
        usage.keyBytes = field(words[at], 1);
        usage.valueBytes = field(words[at], 0);
        usage.deadVersions = field(words[at + 1], 2);
        usage.deadKeyBytes = field(words[at + 1], 1);
        usage.deadValueBytes = field(words[at + 1], 0);
        return usage;
    }

    private static int field(long word, int index) {
        return (int) (word >>> (index * SIZE_BITS)) & MOST_SIZE;
    }

    /** Counts a version to which the index refers. */
    void add(int keyLength, int valueLength) {
        versions++;
        keyBytes += keyLength;
        valueBytes += Math.min(valueLength, Changes.MOST_VALUE_BYTES);
    }

    /** Counts a version of the block as dead. */
    void release(int keyLength, int valueLength) {
        assert hasLive() : "a version is released twice";
        deadVersions++;
        deadKeyBytes += keyLength;
        deadValueBytes += Math.min(valueLength, Changes.MOST_VALUE_BYTES);
    }

    /** Takes over the dead versions of another block, which this one contains too. */
    void releaseAll(BlockUsage other) {
        deadVersions += other.deadVersions;
        deadKeyBytes += other.deadKeyBytes;
        deadValueBytes += other.deadValueBytes;
    }

    /** Adds all counts of another block. */
    void addAll(BlockUsage other) {
        versions += other.versions;
        keyBytes += other.keyBytes;
        valueBytes += other.valueBytes;
        releaseAll(other);
    }

    boolean hasDead() {
        return deadVersions > 0;
    }

    int liveVersions() {
        return versions - deadVersions;
    }

    boolean hasLive() {
        return deadVersions < versions;
    }

    /** The approximate number of bytes that a rewrite copies. */
    long liveBytes() {
        return bytes() - deadBytes();
    }

    /**
     * Whether at least a third is dead: of the bytes on disk, or of the memory that a start needs to index the versions.
     *
     * <p>It must be less than half. A dead value can keep a deletion of its key alive, which is never larger than the value
     * with its key. So if less than a third is dead, such deletions are less than another third, and reads need the rest.
     */
    boolean isWasteful() {
        long indexBytes = KeyIndex.bytesOf(versions, keyBytes);
        long deadIndexBytes = KeyIndex.bytesOf(deadVersions, deadKeyBytes);
        return hasDead() && (3 * deadBytes() >= bytes() || 3 * deadIndexBytes >= indexBytes);
    }

    private long bytes() {
        return (long) versions * StoredVersion.NUMBERS_BYTES + keyBytes + valueBytes;
    }

    private long deadBytes() {
        return (long) deadVersions * StoredVersion.NUMBERS_BYTES + deadKeyBytes + deadValueBytes;
    }
}
