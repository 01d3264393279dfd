package dev.paxoskv.node.server.admission;

import dev.paxoskv.node.platform.scope.Scope;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** The large requests of a connection while they arrive. Runs on its event loop. */
public final class Arrivals {
    /** A client that sends less in this time loses its room. Its request can still arrive, within the spare pool. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private static final long PROGRESS_BYTES = 4 << 10;
    private static final Duration PROBE = Duration.ofMillis(50);

    private final ClientConnection connection;
    private final Map<Scope, Ledger.Claim> holders = new HashMap<>();
    private boolean haveOverlapped;
    private boolean isProbing;
    private long received;
    private int waiting;
    private long lastDelay = System.nanoTime();

    Arrivals(ClientConnection connection) {
        this.connection = connection;
    }

    void received(int bytes) {
        received += bytes;
    }

    /** Reserves room for a request until its scope ends. Returns a scope that lasts while the request must not be read. */
    Scope reserve(Ledger ledger, Ledger.Claim claim, Scope request, long bytes) {
        haveOverlapped |= haveRoom() || areWaiting();
        Scope reserved = request.onEnd(() -> {
            if (request.hasEnded()) {
                claim.release();
            } else {
                claim.revoke();
            }
        });
        Scope delay = request.child();
        Runnable granted = () -> {
            if (reserved.hasEnded()) {
                return;
            }
            holders.put(reserved, claim);
            reserved.onEnd(() -> holders.remove(reserved));
            keepWhileSending(reserved);
            delay.end();
            if (!isProbing) {
                probe(ledger);
            }
        };
        // a client can announce any size
        if (claim.reserve(Math.min(bytes, ledger.limit() / 2), () -> connection.later(granted))) {
            granted.run();
        } else {
            waiting++;
            delay.onEnd(() -> {
                waiting--;
                delayed();
            });
        }
        return delay;
    }

    private void keepWhileSending(Scope reserved) {
        long before = received;
        reserved.schedule(connection.loop(), PATIENCE, () -> {
            if (received - before < PROGRESS_BYTES) {
                reserved.end();
            } else {
                keepWhileSending(reserved);
            }
        });
    }

    /** Finds a client of HTTP/2 that answers a ping but sends nothing while others wait. That is usually a proxy. */
    private void probe(Ledger ledger) {
        Http2Intake intake = connection.intake();
        isProbing = connection.hasWindows() && !holders.isEmpty();
        if (intake == null || !isProbing) {
            return;
        }
        long before = received;
        Map<Scope, Ledger.Claim> asked = Map.copyOf(holders);
        connection.scope().schedule(connection.loop(), PROBE, () -> {
            if (received > before || ledger.waits().waiting() == 0) {
                probe(ledger);
                return;
            }
            intake.pings().send(connection.scope(), () -> {
                if (received == before) {
                    makeWay(asked);
                }
                probe(ledger);
            });
        });
    }

    /**
     * A connection that multiplexes requests loses their room. HAProxy stops all streams of its client while one has no window,
     * so the requests with room cannot arrive until the waiting ones have some too.
     *
     * <p>Any other keeps its room, because the window is open and the bytes are likely to come. nginx has a connection for each
     * call, and answers pings for a client that is only slow.
     */
    private void makeWay(Map<Scope, Ledger.Claim> silent) {
        silent.forEach((reserved, claim) -> {
            if (haveOverlapped) {
                reserved.end();
            } else if (!reserved.hasEnded()) {
                claim.moveToSpare();
            }
        });
    }

    /** Whether one of its requests has a reservation. */
    boolean haveRoom() {
        return !holders.isEmpty();
    }

    boolean areWaiting() {
        return waiting > 0;
    }

    void delayed() {
        lastDelay = System.nanoTime();
    }

    /** Whether the node has made the client wait since this time. A late request is then not the fault of the client. */
    boolean wereDelayedSince(long nanos) {
        return waiting > 0 || lastDelay - nanos > 0;
    }

    /** Runs a task if a request has not arrived in a period in which the node has not delayed its client. */
    public void limit(Scope request, Duration period, Runnable late) {
        long begun = System.nanoTime();
        request.schedule(connection.loop(), period, () -> {
            if (wereDelayedSince(begun)) {
                limit(request, period, late);
            } else {
                late.run();
            }
        });
    }
}
