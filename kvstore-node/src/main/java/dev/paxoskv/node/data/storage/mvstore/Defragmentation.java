package dev.paxoskv.node.data.storage.mvstore;

/**
 * Decides whether extra checkpoints are worthwhile, each with a thorough {@link FileCompaction}. Only checkpoints free the
 * space of deleted data, each a limited amount, and a member with few writes makes few of them.
 *
 * <p>A defragmentation begins when a large part of the file is dead, and ends when checkpoints change nothing any more. What
 * it could not free does not count for the next one, so an idle member comes to rest.
 */
final class Defragmentation {
    /** It begins when this fraction of the file is dead. */
    private static final int DEAD_SHARE = 4;

    private static final int URGENT_DEAD_SHARE = 10;

    /** Less dead space is ignored. In multiples of the size of the copies of one checkpoint. */
    private static final int LEAST_DEAD = 3;

    /** A checkpoint makes progress if it changes the dead space by this fraction of the size of its copies. */
    private static final int PROGRESS_SHARE = 32;

    /** The last copies are written, and then the versions that use the old chunks expire. */
    private static final int FINAL_CHECKPOINTS = StoreFile.VERSIONS_TO_KEEP + 3;

    /**
     * The bytes in the chunks of a file, as MVStore estimates them.
     *
     * @param needed live pages
     * @param scattered dead pages in chunks that also have live ones
     * @param unused chunks without live pages, which are kept for old versions
     */
    record Chunks(long needed, long scattered, long unused) {}

    private volatile boolean running;
    private volatile boolean requested;
    private int withoutProgress;
    private long lastScattered;
    private long leftBehind;

    /** Makes the next checkpoint a step of a defragmentation, if one is running and its last step is complete. Thread-safe. */
    boolean request() {
        if (!running || requested) {
            return false;
        }
        requested = true;
        return true;
    }

    boolean isRequested() {
        return requested;
    }

    /**
     * Records the result of a checkpoint.
     *
     * @param step whether it was requested
     * @param urgent whether the member has no space
     * @param copyBytes the usual maximum size of the copies of one checkpoint
     */
    void checkpointed(boolean step, boolean urgent, Chunks chunks, long copyBytes) {
        long dead = chunks.scattered + chunks.unused;
        if (!running) {
            leftBehind = Math.min(leftBehind, dead);
            long large = (chunks.needed + dead) / (urgent ? URGENT_DEAD_SHARE : DEAD_SHARE);
            withoutProgress = 0;
            running = dead > large && dead - leftBehind > LEAST_DEAD * copyBytes;
        } else if (Math.abs(chunks.scattered - lastScattered) > copyBytes / PROGRESS_SHARE) {
            withoutProgress = 0;
        } else if (step && ++withoutProgress >= FINAL_CHECKPOINTS) {
            leftBehind = dead;
            running = false;
        }
        lastScattered = chunks.scattered;
        if (step) {
            requested = false;
        }
    }
}
