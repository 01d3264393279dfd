package dev.paxoskv.node.simulation.driver;

import dev.paxoskv.node.server.replica.Replica;
import dev.paxoskv.node.server.replica.lease.LeaseKeeper;
import dev.paxoskv.node.server.replica.lease.Timer;
import dev.paxoskv.node.server.replica.peers.RenewalBackup;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Gives each process a real {@link LeaseKeeper}. Without a {@link RenewalBackup}, each renewal waits for the log. */
final class LeaseKeepers implements Cluster.Observer {
    private final Scheduler scheduler;
    private final IdentityHashMap<Replica, LeaseKeeper> keepers = new IdentityHashMap<>();

    private List<Host> backups = List.of();

    LeaseKeepers(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Keepers that ask another running host to remember renewals while the log is slow. */
    static LeaseKeepers withBackups(Cluster cluster) {
        LeaseKeepers keepers = new LeaseKeepers(cluster.scheduler());
        keepers.backups = cluster.hosts();
        return keepers;
    }

    private CompletableFuture<Boolean> remember(Host asking, List<Long> leases, long renewals) {
        for (Host other : backups) {
            Replica replica = other.replica();
            if (other != asking && replica != null) {
                return CompletableFuture.supplyAsync(
                                () -> of(replica).remember(leases, renewals).join(), other::run)
                        .thenApplyAsync(remembered -> remembered, asking::run);
            }
        }
        return RenewalBackup.NONE.remember(leases, renewals);
    }

    @Override
    public void serves(Host host, Replica replica) {
        LeaseKeeper keeper = new LeaseKeeper(
                replica,
                (leases, renewals) -> remember(host, leases, renewals),
                scheduler::nanoTime,
                new ProcessTimer(scheduler, host, replica));
        keepers.put(replica, keeper);
        keeper.start();
    }

    LeaseKeeper of(Replica replica) {
        return Objects.requireNonNull(keepers.get(replica));
    }

    /** A timer that ends with its process. */
    private record ProcessTimer(Scheduler scheduler, Host host, Replica replica) implements Timer {
        @Override
        public void after(long millis, Runnable task) {
            scheduler.after(TimeUnit.MILLISECONDS.toNanos(millis), () -> {
                if (replica.equals(host.replica())) {
                    host.run(task);
                }
            });
        }

        @Override
        public void close() {}
    }
}
