package dev.paxoskv.node.server.admission;

import java.util.concurrent.TimeUnit;

/**
 * Sizes the flow-control window of a connection, which is what its client can send in one round trip. It must cover the
 * bandwidth-delay product. More does harm: it delays keepalives on a slow link, and the node cannot stop those bytes. Pure.
 */
final class ReceiveWindow {

    static final int LARGEST = 8 << 20;

    /** From this round trip, one more of them for each large request is noticeable. */
    static final long DISTANT_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final int PERIODS_IN_SECOND = 4;
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1) / PERIODS_IN_SECOND;

    /** A burst is shorter than a period, and Netty refills a window only when half of it is used. */
    private static final int ROUND_TRIPS = 32;

    /** A client that is near still waits this long for a busy event loop. */
    private static final double LEAST_SECONDS = 0.016;

    private static final int STEP_BYTES = 32 << 10;

    private long total;
    private long begun;
    private long ofPeriod;
    private long ofLastPeriod;

    ReceiveWindow(long now) {
        begun = now;
    }

    /** Counts bytes, and returns whether the window should be computed again. A period with few says nothing about the link. */
    boolean received(int bytes, long now) {
        if (now - begun >= PERIOD_NANOS) {
            ofLastPeriod = ofPeriod >= STEP_BYTES ? ofPeriod : ofLastPeriod;
            ofPeriod = 0;
            begun = now;
        }
        ofPeriod += bytes;
        total += bytes;
        return total % STEP_BYTES < bytes;
    }

    /**
     * The bytes beyond the default window of HTTP/2: what the client sends in some round trips, and at most in a second. A
     * client that is near also gets the rest of its message, which leaves it no window that it does not use.
     *
     * @param roundTrip in nanoseconds; 0 if it is unknown
     * @param spare the memory for bytes of this client that have no reservation
     */
    int bytes(long roundTrip, long restOfMessage, long spare) {
        double seconds = roundTrip == 0 ? 1 : Math.clamp(ROUND_TRIPS * roundTrip / 1e9, LEAST_SECONDS, 1);
        long wanted = (long) (seconds * PERIODS_IN_SECOND * Math.max(ofPeriod, ofLastPeriod));
        boolean isNear = roundTrip > 0 && roundTrip < DISTANT_NANOS;
        return Math.clamp(Math.min(isNear ? Math.max(wanted, restOfMessage) : wanted, spare / 2), 0, LARGEST);
    }
}
