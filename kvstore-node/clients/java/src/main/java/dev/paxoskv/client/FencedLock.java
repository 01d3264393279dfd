package dev.paxoskv.client;

import dev.paxoskv.client.error.LeaseLostException;
import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.lease.LeaseRenewal;
import dev.paxoskv.client.internal.lease.LockWait;
import dev.paxoskv.client.internal.wire.LockWire;
import dev.paxoskv.client.model.Bytes;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * An acquired lock. An owner can lose it during a pause without noticing, so protect each write with the {@link #fence} or the
 * {@link #token}. Each lock has a lease of its own: it also excludes other threads of its client, and is not reentrant.
 * Thread-safe.
 */
public final class FencedLock implements AutoCloseable {
    private static final Duration LAST_CHANCE = Duration.ofSeconds(1);

    private final Lease lease;
    private final LockWire.Acquired claim;

    private FencedLock(Lease lease, LockWire.Acquired claim) {
        this.lease = lease;
        this.claim = claim;
    }

    static Optional<FencedLock> acquire(
            RestClient rest, Resources resources, String name, Duration wait, LockOptions options)
            throws InterruptedException {
        LockWait waiting = new LockWait(rest, wait);
        LeaseRenewal renewal = hold(rest, options.ttl, waiting.limit());
        Lease lease = Lease.of(rest, resources, renewal, true);
        Optional<LockWire.Acquired> claim = Optional.empty();
        try {
            claim = waiting.acquire(name, options.value, renewal, FencedLock::warn);
            return claim.map(acquired -> new FencedLock(lease, acquired));
        } finally {
            if (claim.isEmpty()) { // leaves the queue, also for a request that is still on its way
                Duration left = Collections.max(List.of(waiting.limit(), LAST_CHANCE));
                lease.close(Collections.min(List.of(left, LeaseRenewal.REVOKE_TIME)));
            }
        }
    }

    private static LeaseRenewal hold(RestClient rest, Duration ttl, Duration limit) throws InterruptedException {
        try {
            return LeaseRenewal.hold(rest, Arguments.seconds(ttl), limit);
        } catch (UnavailableException e) {
            if (Thread.interrupted()) {
                InterruptedException interrupted = new InterruptedException(e.getMessage());
                interrupted.initCause(e);
                throw interrupted;
            }
            throw e;
        }
    }

    private static void warn(String text) {
        System.getLogger(FencedLock.class.getName()).log(System.Logger.Level.WARNING, text);
    }

    /** Returns the key that exists while this owner has the lock. */
    public Bytes key() {
        return claim.key();
    }

    /** Whether the lock is neither lost nor released. Sends no request. */
    public boolean isHeld() {
        return lease.isValid();
    }

    /**
     * Runs an action in a new thread when the lock is lost, or now if it is lost already. It is lost with its lease, with its
     * key, which is checked each second, and with its client, whose closing waits up to 2 seconds for the action.
     * {@link #close} is no loss.
     */
    public void onLoss(Runnable action) {
        lease.onLoss(action);
    }

    /** Returns the fencing token, which grows with each owner. Another system can reject a write with a lower one. */
    public long token() {
        return claim.revision();
    }

    /** Returns a condition for transactions that holds only while this owner has the lock. */
    public Condition fence() {
        return Condition.key(claim.key()).createRevision(Condition.Operator.EQUAL, claim.revision());
    }

    /** Returns the lease of the lock. The lock is lost with it. */
    public Lease lease() {
        return lease;
    }

    /**
     * Releases the lock by closing its lease.
     *
     * @throws LeaseLostException if the lock was lost, unless the program has an action for {@link #onLoss}, or has learned of
     *     the loss from {@link #isHeld} or from the lease
     */
    @Override
    public void close() {
        lease.closeAndReportLoss();
    }
}
