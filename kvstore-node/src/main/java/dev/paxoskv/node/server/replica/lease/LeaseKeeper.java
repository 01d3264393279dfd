package dev.paxoskv.node.server.replica.lease;

import dev.paxoskv.node.paxos.Effect.Role;
import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.peers.RenewalBackup;
import dev.paxoskv.node.statemachine.Lease;
import dev.paxoskv.node.statemachine.LeaseTable;
import dev.paxoskv.node.statemachine.command.Operation.LeaseTime;
import dev.paxoskv.node.statemachine.command.Reply.LeaseReply;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Renews the leases of this node's clients. While this node is the leader, it also logs the lease time, which lets leases
 * expire.
 *
 * <p>Thread-safe.
 */
public final class LeaseKeeper implements RenewalBackup, AutoCloseable {
    private static final String TASK = "lease expiry";
    private static final long LOOK_MILLIS = 100;

    private final ReplicatedStore service;
    private final LongSupplier nanoTime;
    private final Timer timer;
    private final Renewals renewals;
    private final LeaseClock clock;
    private boolean logging;
    private volatile boolean closed;
    private volatile @Nullable LeaseTable newest;

    /**
     * Creates a keeper that has not started.
     *
     * @param service the node
     * @param backup other members, which remember renewals for this one
     * @param nanoTime a monotonic clock
     */
    public LeaseKeeper(ReplicatedStore service, RenewalBackup backup, LongSupplier nanoTime) {
        this(service, backup, nanoTime, new TimerThread());
    }

    /**
     * The same with a timer of its own.
     *
     * @param timer closed with the keeper
     */
    public LeaseKeeper(ReplicatedStore service, RenewalBackup backup, LongSupplier nanoTime, Timer timer) {
        this.timer = timer;
        this.service = service;
        this.nanoTime = nanoTime;
        renewals = new Renewals(service, backup, this::remaining, timer);
        clock = new LeaseClock(nanoTime.getAsLong());
    }

    /** Starts to log the lease time whenever this node is the leader. */
    public void start() {
        LeaseTable table = newest;
        // Without leases, the next task is to start the TTL of a new one.
        timer.after(table != null && table.size() == 0 ? LeaseClock.RENEWAL_INTERVAL_MILLIS : LOOK_MILLIS, () -> {
            PeriodicTasks.runGuarded(TASK, this::look);
            start();
        });
    }

    /**
     * Renews a lease.
     *
     * @return its TTL in seconds; 0 if the lease does not exist
     */
    public CompletableFuture<Long> renew(long id) {
        return renewals.renew(id);
    }

    /** Remembers renewals of another member's clients, if this member could log them. */
    @Override
    public CompletableFuture<Boolean> remember(List<Long> leases, long renewalsBefore) {
        boolean canLog = !closed && service.status().isReady();
        return CompletableFuture.completedFuture(canLog && renewals.remember(leases, renewalsBefore));
    }

    /** Returns the remaining time of a lease in seconds, rounded down; followers may return some seconds too much. */
    public synchronized long remaining(Lease lease) {
        long millis = lease.remaining(clock.time(nanoTime.getAsLong()));
        return Math.max(0, (millis - 1) / 1000);
    }

    /** The number of leases. */
    public int leases() {
        LeaseTable table = newest;
        return table == null ? 0 : table.size();
    }

    /** The number of leases that expired since this process started. */
    public long expired() {
        LeaseTable table = newest;
        return table == null ? 0 : table.expired();
    }

    private void look() {
        var _ = service.read(Consistency.STALE)
                .thenAccept(view -> PeriodicTasks.runGuarded(TASK, () -> look(view.leases())));
    }

    private synchronized void look(LeaseTable leases) {
        newest = leases;
        long seen = leases.renewals();
        long measured = nanoTime.getAsLong();
        // read last: a former leader must not have seen the renewals of the next one
        boolean leads = service.status().role() == Role.LEADER;
        clock.observe(leases.time(), leads, measured);
        LeaseTime due = logging ? null : clock.due(leases, seen, measured);
        if (due != null) {
            logging = true;
            var _ = service.write(due)
                    .whenComplete((reply, failure) -> logged(due, measured, reply instanceof LeaseReply, leases));
        }
    }

    private synchronized void logged(LeaseTime command, long measured, boolean done, LeaseTable leases) {
        logging = false;
        if (done) {
            clock.logged(command, measured, leases.time());
        }
    }

    @Override
    public void close() {
        closed = true;
        timer.close();
    }
}
