package dev.paxoskv.node.platform.executable;

/**
 * Decides when a full collection is worth its pause. The rules of the runtime compare only times, so the heap of a node on a
 * large machine could grow to gigabytes of garbage. All sizes are in bytes. Not thread-safe.
 */
final class GarbageLimit {
    /** A node is idle if it allocates less between two checks. */
    private static final long IDLE_GROWTH = 4 << 20;

    /** An idle node fills at least this much between two collections. */
    static final long IDLE_GARBAGE = 4 << 20;

    /** The garbage can always reach this fraction of the live objects. */
    private static final int GARBAGE_SHARE = 4;

    /** After a full collection, a node tries to work this many times as long, so that they take 3 % of the time. */
    private static final int WORK_PER_PAUSE = 32;

    /** Meanwhile, the garbage can reach a quarter of the heap, and this multiple of the young generation. */
    private static final int MOST_YOUNG_SIZES = 10;

    /** With half of that, and no more garbage than live objects, it works this long, so that few requests meet a pause. */
    private static final int WORK_PER_RARE_PAUSE = 2_000;

    private final long young;
    private final long mostGarbage;
    private final long uncollected;
    private long live;
    private long pauseNanos;
    private long atCheck;
    private boolean busy;
    private boolean hasReleased;

    /**
     * Creates the limit.
     *
     * @param young the size of the young generation
     * @param uncollected a busy node needs no full collection below this size
     */
    GarbageLimit(long heap, long young, long uncollected) {
        mostGarbage = Math.min(heap / 4, MOST_YOUNG_SIZES * young);
        this.young = young;
        this.uncollected = uncollected;
    }

    /** Returns whether a full collection must follow the young one that has just ended. */
    boolean isExceeded(long used, long nanosSinceFull) {
        busy = true;
        hasReleased = false;
        live = Math.min(live, used);
        long garbage = Math.max(young, live / GARBAGE_SHARE);
        if (nanosSinceFull < WORK_PER_PAUSE * pauseNanos) {
            garbage = Math.max(garbage, mostGarbage);
        } else if (nanosSinceFull < WORK_PER_RARE_PAUSE * pauseNanos) {
            garbage = Math.max(garbage, Math.min(live, mostGarbage / 2));
        }
        return used > Math.max(uncollected, live + garbage);
    }

    /** Counts a periodic check, and returns whether the node is idle and has memory to return. */
    boolean canRelease(long used) {
        boolean idle = !busy && used - atCheck < IDLE_GROWTH;
        busy = false;
        atCheck = used;
        return idle && (!hasReleased || used - live > Math.max(IDLE_GARBAGE, live / GARBAGE_SHARE));
    }

    /** Notes the result of a full collection. */
    void collected(long used, long nanos, boolean released) {
        pauseNanos = nanos;
        live = used;
        atCheck = used;
        hasReleased = released;
    }

    long live() {
        return live;
    }
}
