package dev.paxoskv.node.data.storage;

/**
 * The steps in which background work writes and frees large files, with a sync after each. A sync of the journal can wait for
 * everything that the file system and the disk have queued, and then waits for one step at most.
 */
public final class Pieces {
    /** A disk with 125 MB a second writes this in a tenth of an election timeout. */
    public static final int BYTES = 4 << 20;

    /** Freeing is faster than writing by at least this factor. */
    private static final int FREED_PIECES = 4;

    /** Limits the time for freeing a huge file on a disk with slow syncs. */
    private static final int MOST_STEPS = 256;

    private Pieces() {}

    /** Returns how many bytes each step frees, of this total. */
    public static long freedAtOnce(long total, int pieceBytes) {
        return Math.max((long) FREED_PIECES * pieceBytes, total / MOST_STEPS);
    }
}
