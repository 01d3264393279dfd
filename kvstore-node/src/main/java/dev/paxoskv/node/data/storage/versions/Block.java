package dev.paxoskv.node.data.storage.versions;

/**
 * The metadata of a block: a window on some numbers in an array of the {@link BlockDirectory}. Changes through it are lost once
 * the directory is replaced.
 */
final class Block {
    static final int FIRST_CHANGE = 0;
    static final int FIRST_REVISION = 1;
    private static final int BYTES = 2;
    private static final int TICKET = 3;
    private static final int USAGE = 4;

    /** The number of longs for a block. */
    static final int WORDS = USAGE + BlockUsage.WORDS;

    private final long[] words;
    private final int at;

    Block(long[] words, int at) {
        this.words = words;
        this.at = at;
    }

    /** Creates a block that is in no directory yet. */
    Block(long firstChange, long firstRevision, int bytes, BlockUsage usage) {
        this(new long[WORDS], 0);
        words[FIRST_CHANGE] = firstChange;
        words[FIRST_REVISION] = firstRevision;
        words[BYTES] = bytes;
        usage.pack(words, USAGE);
    }

    void copyTo(long[] target, int index) {
        System.arraycopy(words, at, target, index * WORDS, WORDS);
    }

    /** The change that wrote the first version: the number of the block. */
    long firstChange() {
        return words[at + FIRST_CHANGE];
    }

    /** The size of the content. */
    long bytes() {
        return words[at + BYTES];
    }

    /** Returns a copy of how much of it the index still refers to. */
    BlockUsage usage() {
        return BlockUsage.unpack(words, at + USAGE);
    }

    /** Counts a version as dead. Writer only. */
    void release(int keyLength, int valueLength) {
        BlockUsage usage = usage();
        usage.release(keyLength, valueLength);
        usage.pack(words, at + USAGE);
    }

    /** What the {@link BlockCache} needs to find the content. Any thread sets it; an outdated one only finds nothing. */
    long ticket() {
        return words[at + TICKET];
    }

    void ticket(long ticket) {
        words[at + TICKET] = ticket;
    }
}
