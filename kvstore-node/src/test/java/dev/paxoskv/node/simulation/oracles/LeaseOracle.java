package dev.paxoskv.node.simulation.oracles;

import dev.paxoskv.node.simulation.Node;
import dev.paxoskv.node.simulation.Violation;
import dev.paxoskv.node.simulation.World;
import dev.paxoskv.node.simulation.clients.ClientPort;
import dev.paxoskv.node.simulation.clients.HoldingClient;
import dev.paxoskv.node.statemachine.LeaseTable;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks leases and the lock. After a confirmed grant or renewal, a lease must live for at least its TTL, counted from
 * the time when the client sent the request. Only one client at a time may hold the lock.
 */
public final class LeaseOracle {
    private static final long NEVER = Long.MAX_VALUE / 2;

    private final World world;
    private final TreeMap<Long, Life> lives = new TreeMap<>();
    private @Nullable HoldingClient holder;

    /** A lease, as its client and the state machine see it. Times are virtual. */
    private static final class Life {
        private long promisedUntil;
        private long endedAt = NEVER;
        private boolean revoked;
    }

    public LeaseOracle(World world) {
        this.world = world;
    }

    /** A grant or a renewal was confirmed. */
    public void promised(long lease, long until) {
        Life life = lives.computeIfAbsent(lease, _ -> new Life());
        life.promisedUntil = Math.max(life.promisedUntil, until);
        check(lease, life);
    }

    /** The client is about to revoke a lease. */
    public void revokes(long lease) {
        lives.computeIfAbsent(lease, _ -> new Life()).revoked = true;
    }

    /** Until when a client can rely on its lease. */
    public long promisedUntil(long lease) {
        Life life = lives.get(lease);
        return life == null ? 0 : life.promisedUntil;
    }

    /** Finds leases that have ended. */
    public void findEndedLeases(Node node) {
        if (!node.isRunning() || node.appliedSlot() < world.oracles().apply().appliedPrefix()) {
            return; // it may not know all leases yet
        }
        LeaseTable leases = node.requireProcess().state().view().leases();
        lives.forEach((id, life) -> {
            if (life.endedAt == NEVER && leases.find(id) == null) {
                life.endedAt = world.now();
                check(id, life);
            }
        });
    }

    private static void check(long lease, Life life) {
        Violation.require(
                life.revoked || life.endedAt + ClientPort.MILLISECOND >= life.promisedUntil,
                "lease lives for its TTL",
                () -> "lease " + lease + " ended at " + life.endedAt + " but was promised until " + life.promisedUntil);
    }

    /** A client gets the lock. */
    public void locked(HoldingClient client) {
        HoldingClient other = holder;
        Violation.require(
                other == null || other.equals(client) || !other.holdsLock(),
                "one client holds the lock",
                () -> client + " gets the lock while it belongs to " + other);
        holder = client;
    }
}
