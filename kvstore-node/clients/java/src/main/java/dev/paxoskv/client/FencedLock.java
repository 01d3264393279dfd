package dev.paxoskv.client;

import dev.paxoskv.client.error.LeaseLostException;
import dev.paxoskv.client.error.NotFoundException;
import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.lease.LockWait;
import dev.paxoskv.client.internal.wire.LockWire;
import java.time.Duration;
import java.util.Optional;

/**
 * An acquired lock. An owner can lose it during a pause without noticing, so protect each write with the {@link #fence} or the
 * {@link #token}. Each lock has a lease of its own: it also excludes other threads of its client, and is not reentrant.
 * Thread-safe.
 */
public final class FencedLock implements AutoCloseable {
    private final Lease lease;
    private final LockWire.Acquired claim;

    private FencedLock(Lease lease, LockWire.Acquired claim) {
        this.lease = lease;
        this.claim = claim;
    }

    static Optional<FencedLock> acquire(RestClient rest, Leases leases, String name, Duration wait, LockOptions options)
            throws InterruptedException {
        Lease lease = hold(leases, options.ttl);
        Optional<LockWire.Acquired> claim = Optional.empty();
        try {
            claim = LockWait.acquire(
                    rest, name, new LockWire.Contender(lease.id(), options.value), wait, lease::requireValid);
            return claim.map(acquired -> new FencedLock(lease, acquired));
        } catch (NotFoundException e) {
            throw new LeaseLostException(e.getMessage(), e.status(), e.code());
        } finally {
            if (claim.isEmpty()) {
                lease.close(); // leaves the queue, also for a request that is still on its way
            }
        }
    }

    private static Lease hold(Leases leases, Duration ttl) throws InterruptedException {
        try {
            return leases.hold(ttl);
        } catch (UnavailableException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException(e.getMessage());
            }
            throw e;
        }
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

    /** Releases the lock by closing its lease. */
    @Override
    public void close() {
        lease.close();
    }
}
