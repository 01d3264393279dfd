package dev.paxoskv.node.server.transport;

import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * Chooses where each attempt to reach a peer goes. DNS caches keep the old IP address of a restarted pod for half a minute. So
 * while the configured address fails, every other attempt goes to the IP address from which the peer last connected
 * to this or another member.
 *
 * <p>Not thread-safe.
 */
final class PeerRoute {
    private @Nullable InetAddress origin;
    private boolean originIsNext;

    /** Notes the IP address of a verified connection of the peer. Returns whether it has moved; then it is tried next. */
    boolean calledFrom(InetAddress address) {
        boolean moved = origin != null && !origin.equals(address);
        origin = address;
        originIsNext = moved;
        return moved;
    }

    /** Notes the IP address that another member knows for the peer. */
    void heardOf(InetAddress address) {
        origin = address;
    }

    /** Returns the IP address for an attempt, or null for the configured address. */
    @Nullable InetAddress next() {
        InetAddress chosen = originIsNext ? origin : null;
        originIsNext = chosen == null;
        return chosen;
    }

    /** An attempt succeeded. When its connection ends, the configured address comes first. */
    void connected() {
        originIsNext = false;
    }

    /** The peer has another configured address. */
    void forget() {
        origin = null;
    }
}
