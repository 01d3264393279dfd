package dev.paxoskv.node.server.transport;

import java.time.Duration;

/**
 * The timeouts for one peer, which grow with its smoothed round-trip time. A member without enough CPU time responds late. A new
 * connection would cost it a TLS handshake, and all messages that were on their way. For one thread.
 */
final class LinkTimeouts {

    /** A handshake needs several round trips, and those of a starved process vary widely. */
    private static final int ROUND_TRIPS = 8;

    /** A new sample makes up one part in this many of the smoothed time. */
    private static final int SMOOTHING = 4;

    private static final int MOST_TIMEOUTS = 5;

    private final TransportOptions options;
    private long roundTripNanos;

    LinkTimeouts(TransportOptions options) {
        this.options = options;
    }

    void measured(long nanos) {
        roundTripNanos += (nanos - roundTripNanos) / SMOOTHING;
    }

    Duration handshake() {
        return extend(options.connectTimeout());
    }

    Duration probe() {
        return extend(options.probeTimeout());
    }

    /** Whole multiples leave the timeouts of a fast link as they are. */
    private Duration extend(Duration usual) {
        return usual.multipliedBy(Math.min(1 + ROUND_TRIPS * roundTripNanos / usual.toNanos(), MOST_TIMEOUTS));
    }
}
