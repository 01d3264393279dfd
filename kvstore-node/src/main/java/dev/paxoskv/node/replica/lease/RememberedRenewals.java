package dev.paxoskv.node.replica.lease;

import dev.paxoskv.node.replica.KeyValueService;
import dev.paxoskv.node.replica.KeyValueService.Consistency;
import dev.paxoskv.node.statemachine.Lease;
import dev.paxoskv.node.statemachine.LeaseTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Renewals that clients rely on although they may not be in the log yet: those of this member's clients, and those that other
 * members asked it to remember. Usually they are in the log a moment later, and this member forgets them. If their command was lost
 * with a leader, this member renews the leases again.
 *
 * <p>Thread-safe.
 */
final class RememberedRenewals {
    private static final int MAX_LEASES = 200_000;

    /** Most renewals are in the log after this time. */
    private static final long PAUSE_MILLIS = 200;

    private final KeyValueService service;
    private final LongConsumer renew;
    private final Timer timer;

    /** The leases, each with the number of renewals in the log after the newest of these renewals had arrived. */
    private final Map<Long, Long> renewalsBefore = new HashMap<>();

    private boolean checking;

    /**
     * No renewals yet.
     *
     * @param renew renews a lease, or fails without consequences
     * @param timer runs the pauses between two checks of the log
     */
    RememberedRenewals(KeyValueService service, LongConsumer renew, Timer timer) {
        this.service = service;
        this.renew = renew;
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
                if (view != null) {
                    notLogged(view.leases()).forEach(renew::accept);
                }
            } finally { // a snapshot may have replaced these leases
                synchronized (this) {
                    checking = false;
                }
                checkLater();
            }
        });
    }

    /**
     * Forgets the renewals that are in the log, and returns the other ones.
     *
     * <p>Any later renewal of a lease will do, because its TTL starts after the remembered one had arrived.
     */
    private synchronized List<Long> notLogged(LeaseTable leases) {
        renewalsBefore.entrySet().removeIf(remembered -> {
            Lease lease = leases.find(remembered.getKey());
            return lease == null || lease.renewal() > remembered.getValue();
        });
        return List.copyOf(renewalsBefore.keySet());
    }
}
