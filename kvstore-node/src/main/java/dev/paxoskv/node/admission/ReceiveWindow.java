package dev.paxoskv.node.admission;

import dev.paxoskv.node.memory.MemoryPlan;
import java.util.concurrent.TimeUnit;

/**
 * Sizes the flow-control window of a connection, which is what its client can send in one round trip. It must cover the
 * bandwidth-delay product. More does harm: it delays keepalives on a slow link, and the node cannot stop those bytes. Pure.
 */
final class ReceiveWindow {
    /** Enough for a client that is near. */
    static final int USUAL = MemoryPlan.ofProcess().scaled(512 << 10);

    static final int LARGEST = 8 << 20;

    /** From this round trip, one more of them for each large request is noticeable. */
    static final long DISTANT_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final int PERIODS_IN_SECOND = 4;
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1) / PERIODS_IN_SECOND;

    /** Netty refills a window when half of it is used, so this serves 64 MB a second. */
    private static final int NANOS_PER_BYTE = 8;

    private static final int STEP_BYTES = 32 << 10;

    private final int least;
    private long begun;
    private long ofPeriod;
    private long ofLastPeriod;

    ReceiveWindow(int least, long now) {
        this.least = least;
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
        return ofPeriod % STEP_BYTES < bytes;
    }

    /**
     * The bytes beyond the default window of HTTP/2: what the client sends in a second, if its distance needs that.
     *
     * @param roundTrip in nanoseconds; 0 if it is unknown
     * @param spare the memory for bytes of this client that have no reservation
     */
    int bytes(long roundTrip, long spare) {
        int most = Math.clamp(Math.min(roundTrip / NANOS_PER_BYTE, spare / 2), USUAL, LARGEST);
        return Math.clamp(PERIODS_IN_SECOND * Math.max(ofPeriod, ofLastPeriod), least, most);
    }
}
