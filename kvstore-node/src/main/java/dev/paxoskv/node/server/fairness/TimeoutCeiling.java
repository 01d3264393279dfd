package dev.paxoskv.node.server.fairness;

/**
 * Narrows the window of writes after timeouts, as TCP does after losses. A write that has timed out leaves the window, but the
 * cluster still works on it. If a new one took each such place, all later writes would time out too.
 */
final class TimeoutCeiling {

    private static final long LEAST = 32 << 10;

    /** While writes come close to the timeout, the ceiling grows by this fraction in a round trip. Otherwise it doubles. */
    private static final int CAUTIOUS_SHARE = 8;

    private final long most;
    private final long timeout;
    private long limit;
    private long loweredAt;

    TimeoutCeiling(long most, long timeout, long now) {
        this.most = most;
        this.timeout = timeout;
        limit = most;
        loweredAt = now;
    }

    long limit() {
        return limit;
    }

    /** Writes that were in flight together count once. The core counts in ticks, so its timeout can be a little early. */
    void failed(long inFlight, long started, long now) {
        if (now - started >= timeout - timeout / 10 && started - loweredAt >= 0) {
            limit = Math.max(LEAST, Math.min(limit, inFlight) / 2);
            loweredAt = now;
        }
    }

    void succeeded(long cost, long latency) {
        limit = Math.min(most, limit + (latency < timeout / 3 ? cost : cost / CAUTIOUS_SHARE));
    }
}
