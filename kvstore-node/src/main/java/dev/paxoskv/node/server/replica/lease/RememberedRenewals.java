package dev.paxoskv.node.server.replica.lease;

import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.statemachine.Lease;
import dev.paxoskv.node.statemachine.LeaseTable;
import dev.paxoskv.node.statemachine.command.Operation.KeepLeases;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Renewals that clients rely on although they may not be in the log yet: those of this member's clients, and those that other
 * members asked it to remember. Usually they are in the log a moment later, and this member forgets them. If their command was lost
 * with a leader, this member renews the leases again. A repetition goes only to the log: if it were remembered like a
 * client's renewal, members with slow disks would renew a lease for each other forever.
 *
 * <p>Thread-safe.
 */
final class RememberedRenewals {
    private static final int MAX_LEASES = MemoryPlan.ofProcess().scaled(200_000);

    /** Most renewals are in the log after this time. */
    private static final long PAUSE_MILLIS = 200;

    private final ReplicatedStore service;

    private final Timer timer;

    /** The leases, each with the number of renewals in the log after the newest of these renewals had arrived. */
    private final Map<Long, Long> renewalsBefore = new HashMap<>();

    /** The leases whose repetition waits for the log. */
    private final Set<Long> repeating = new HashSet<>();

    private boolean checking;

    /**
     * No renewals yet.
     *
     * @param timer runs the pauses between two checks of the log
     */
    RememberedRenewals(ReplicatedStore service, Timer timer) {
        this.service = service;

        this.timer = timer;
    }

    /** Remembers renewals. Returns false if there are too many. */
    synchronized boolean add(List<Long> leases, long renewals) {
        if (renewalsBefore.size() + leases.size() > MAX_LEASES) {
            return false;
        }
        leases.forEach(lease -> renewalsBefore.merge(lease, renewals, Math::max));
        checkLater();
        return true;
    }

    private synchronized void checkLater() {
        if (!checking && !renewalsBefore.isEmpty()) {
            checking = true;
            timer.after(PAUSE_MILLIS, this::check);
        }
    }

    /** Renews the leases whose renewals are still not in the log, and checks them again later. */
    private void check() {
        var _ = service.read(Consistency.LINEARIZABLE).whenComplete((view, _) -> {
            try {
                if (view != null && view.fence() == 0) {
                    repeat(notLogged(view.leases()));
                }
            } finally { // a snapshot may have replaced these leases
                synchronized (this) {
                    checking = false;
                }
                checkLater();
            }
        });
    }

    private void repeat(List<Long> leases) {
        for (int from = 0; from < leases.size(); from += Renewals.MAX_BATCH) {
            List<Long> batch = leases.subList(from, Math.min(leases.size(), from + Renewals.MAX_BATCH));
            var _ = service.write(new KeepLeases(batch)).whenComplete((_, _) -> repeated(batch));
        }
    }

    private synchronized void repeated(List<Long> leases) {
        leases.forEach(repeating::remove);
    }

    /**
     * Forgets the renewals that are in the log, and returns the other ones, unless they are being repeated.
     *
     * <p>Any later renewal of a lease will do, because its TTL starts after the remembered one had arrived.
     */
    private synchronized List<Long> notLogged(LeaseTable leases) {
        renewalsBefore.entrySet().removeIf(remembered -> {
            Lease lease = leases.find(remembered.getKey());
            return lease == null || lease.renewal() > remembered.getValue();
        });
        List<Long> due = renewalsBefore.keySet().stream()
                .filter(lease -> !repeating.contains(lease))
                .toList();
        repeating.addAll(due);
        return due;
    }
}
