package dev.paxoskv.node.server.replica.lease;

import dev.paxoskv.node.statemachine.LeaseTable;
import dev.paxoskv.node.statemachine.command.Operation.LeaseTime;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Measures the lease time, and decides when the leader must log it.
 *
 * <p>The lease time is a lower bound of the time in which clients could renew their leases. So it may lag, but it never runs
 * ahead, and no lease expires early:
 * <ul>
 * <li>A new leader continues with the last time in the log. The time without a leader does not count.
 * <li>Between two commands it advances by at most {@link #MAX_STEP_MILLIS}, however long the log was blocked.
 * </ul>
 *
 * <p>The caller passes in the time of a monotonic clock. Not thread-safe.
 */
final class LeaseClock {
    /** The maximum time between two commands. It limits how much a leader change extends the life of a lease. */
    static final long MAX_INTERVAL_MILLIS = 2000;

    /** The time until the leader logs the time after a renewal; the TTL of the lease starts then. */
    static final long RENEWAL_INTERVAL_MILLIS = 500;

    /** The pause between two commands that let leases expire, so that mass expirations leave capacity for writes. */
    static final long EXPIRY_INTERVAL_MILLIS = 100;

    static final long MAX_STEP_MILLIS = 2500;

    private long time;
    private long measuredNanos;
    private boolean leading;

    /** Creates a clock without a lease time. */
    LeaseClock(long nanos) {
        measuredNanos = nanos;
    }

    /** The lease time. */
    long time(long nanos) {
        return time + Math.min(MAX_STEP_MILLIS, millisSince(nanos));
    }

    private long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(nanos - measuredNanos);
    }

    /**
     * Uses the time in the log.
     *
     * @param logged the last time in the log
     * @param leads whether this node is the leader
     */
    void observe(long logged, boolean leads, long nanos) {
        if (logged > time || (leads && !leading)) {
            set(logged, nanos);
        }
        leading = leads;
    }

    /**
     * A command of this leader is in the log.
     *
     * @param logged the last time in the log. It is earlier than that of the command if another leader has made it outdated
     */
    void logged(LeaseTime command, long nanosWhenMeasured, long logged) {
        if (logged >= command.time()) {
            set(command.time(), nanosWhenMeasured);
        }
    }

    private void set(long newTime, long nanos) {
        time = newTime;
        measuredNanos = nanos;
    }

    /**
     * Returns the command that the leader should log now; null if none.
     *
     * @param seen {@link LeaseTable#renewals()}, read before the time was measured
     */
    @Nullable LeaseTime due(LeaseTable leases, long seen, long nanos) {
        if (!leading || leases.size() == 0) {
            return null;
        }
        long now = time(nanos);
        long interval = MAX_INTERVAL_MILLIS;
        if (leases.firstDeadline() <= now) {
            interval = EXPIRY_INTERVAL_MILLIS;
        } else if (leases.hasUndated()) {
            interval = RENEWAL_INTERVAL_MILLIS;
        }
        return millisSince(nanos) < interval ? null : new LeaseTime(now, seen);
    }
}
