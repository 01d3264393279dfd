package dev.paxoskv.node.fairness;

/**
 * Limits the open requests of one source while most of them are wasted, which means given up or rejected after their decoding.
 * Unlike an {@link Overrun}, it also notices requests that grow old in a socket, and never reach a queue.
 *
 * <p>Each wasted request lowers the limit by one, and each answered one raises it by a fraction. So above the least limit, waste
 * is at most that fraction of the useful work. The limit doubles in each pause of the source, because the node
 * could have served more of a burst in that time. It ends when the source has stayed below it for a while.
 */
public final class OpenLimit {
    static final int LEAST = 16;

    /**
     * A source has no limit unless it has wasted this many more requests than were answered. This is also the least limit of a
     * source that has never had so many open.
     */
    static final int MANY = 64;

    /** A client that disconnects gives up all its requests at once. */
    private static final long WASTING_NANOS = 50_000_000;

    /** Longer than the period in which a container's CPU is throttled. */
    private static final long PAUSE_NANOS = 150_000_000;

    private static final long CALM_NANOS = 2_000_000_000;
    private static final long QUICK_NANOS = 250_000_000;
    private static final double QUICK_GROWTH = 1.0 / 4;
    private static final double SLOW_GROWTH = 1.0 / 16;

    private int open;
    private boolean hadMany;
    private int wasted;
    private long firstWaste;
    private long lastWaste;
    private long lastRejection;
    private long lastBusy;
    private double limit;

    /** The longest time of an answer since the last rejection, as it would be with the present limit. */
    private long slowest;

    public OpenLimit(long now) {
        lastRejection = now - CALM_NANOS;
    }

    public boolean applies(long now) {
        return now - lastRejection < CALM_NANOS;
    }

    public boolean isReached(long now) {
        return applies(now) && open >= limit;
    }

    /** Whether it has neither open requests nor a limit. */
    public boolean isIdle(long now) {
        return open == 0 && !applies(now);
    }

    /** Whether it is counting waste. Requests that arrive after their deadline end one by one, so none stays open. */
    public boolean isWasting(long now) {
        return wasted > 0 && now - lastWaste <= CALM_NANOS;
    }

    /** A request was rejected because of this limit. */
    public void rejected(long now) {
        lastRejection = now;
        lastBusy = now;
        slowest = 0;
    }

    public void opened(long now) {
        growInPauses(now);
        hadMany |= ++open >= MANY;
    }

    /** Ends a request that has got its result, which can be an error. */
    public void answered(long opened, long now) {
        growInPauses(now);
        open--;
        slowest = Math.max(slowest, now - opened);
        wasted = Math.max(0, wasted - 1);
        if (lastRejection - opened >= 0) { // a limit that is not reached must not grow
            limit += now - opened < QUICK_NANOS ? QUICK_GROWTH : SLOW_GROWTH;
        }
    }

    /** Ends a request that was wasted. */
    public void wasted(long now) {
        open--;
        lastBusy = now;
        int least = hadMany ? LEAST : MANY;
        if (applies(now)) {
            limit = Math.max(least, limit - 1);
            return;
        }
        if (!isWasting(now)) {
            wasted = 0;
            firstWaste = now;
        }
        lastWaste = now;
        wasted = Math.min(MANY, wasted + 1);
        if (wasted == MANY && now - firstWaste >= WASTING_NANOS) {
            limit = least;
            slowest = 0;
            lastRejection = now;
        }
    }

    private void growInPauses(long now) {
        if (!applies(now) || open >= limit / 2) {
            lastBusy = now;
        }
        for (; now - lastBusy >= PAUSE_NANOS && slowest < 2 * QUICK_NANOS; lastBusy += PAUSE_NANOS) {
            limit *= 2;
            slowest *= 2;
        }
    }
}
