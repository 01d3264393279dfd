package dev.paxoskv.node.simulation.driver;

import static dev.paxoskv.node.simulation.Violation.require;
import static dev.paxoskv.node.simulation.driver.Timeline.SECOND;

import dev.paxoskv.node.server.replica.Replica;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.simulation.SeededRandom;
import dev.paxoskv.node.statemachine.LeaseTable;
import dev.paxoskv.node.statemachine.command.Operation;
import java.util.ArrayList;
import java.util.List;

/** Clients that renew a lease every second. A lease may end only a TTL after its client has stopped. */
final class LeaseHolders {
    static final long TTL_SECONDS = Long.getLong("simulation.slow.ttl", 10);
    private static final int HOLDERS = 24;

    private final Cluster cluster;
    private final LeaseKeepers keepers;
    private final List<Holder> holders = new ArrayList<>();

    LeaseHolders(Cluster cluster) {
        this.cluster = cluster;
        this.keepers = LeaseKeepers.withBackups(cluster);
        cluster.observers().add(keepers);
    }

    void start(SeededRandom dice) {
        for (int id = 1; id <= HOLDERS; id++) {
            Holder holder = new Holder(id);
            holders.add(holder);
            cluster.scheduler().after(dice.between(0L, 3 * SECOND), holder::repeat);
        }
    }

    boolean allAreRenewed() {
        return holders.stream().allMatch(holder -> holder.promisedUntil > 0);
    }

    /** Stops a quarter of the clients. */
    void abandonSome() {
        holders.subList(0, HOLDERS / 4).forEach(holder -> holder.abandoned = true);
    }

    boolean abandonedHaveExpired() {
        return holders.stream().allMatch(holder -> holder.expired || !holder.abandoned);
    }

    private final class Holder {
        private final int id;
        private final Host host;
        private boolean granted;
        private boolean abandoned;
        private boolean expired;
        private long promisedUntil;

        Holder(int id) {
            this.id = id;
            this.host = cluster.hosts().get(id % Cluster.NODES);
        }

        void repeat() {
            Replica replica = host.replica();
            if (replica != null && !expired) {
                host.run(() -> {
                    var _ = replica.read(Consistency.STALE)
                            .thenAccept(view -> cluster.guarded(() -> check(view.leases())));
                    send(replica);
                });
                cluster.scheduler().after(abandoned ? SECOND / 4 : SECOND, this::repeat);
            }
        }

        private void check(LeaseTable leases) {
            boolean exists = leases.find(id) != null;
            granted |= exists;
            expired = granted && !exists;
            boolean mayEnd = abandoned && cluster.scheduler().now() >= promisedUntil;
            require(!expired || mayEnd, "lease lives for its TTL", () -> "lease " + id + " has expired");
        }

        private void send(Replica replica) {
            long sentAt = cluster.scheduler().now();
            if (!granted) {
                var _ = replica.write(new Operation.GrantLease(id, TTL_SECONDS));
            }
            if (!abandoned) {
                var _ = keepers.of(replica).renew(id).thenAccept(ttl -> {
                    if (ttl > 0) {
                        promisedUntil = Math.max(promisedUntil, sentAt + ttl * SECOND);
                    }
                });
            }
        }
    }
}
