package dev.paxoskv.client;

import dev.paxoskv.client.error.LeaseLostException;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.lease.LeaseRenewal;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A lease that a thread renews until it is closed or lost. It is lost when the cluster says that it has ended, or when no
 * renewal has succeeded for nine tenths of its TTL. Without a connection, the program therefore learns of the loss before the
 * cluster deletes the keys. A lost lease stays lost. Thread-safe.
 */
public final class Lease implements AutoCloseable {
    private static final Duration NOTICE = Duration.ofSeconds(2);

    private final RestClient rest;
    private final Resources resources;
    private final LeaseRenewal renewal;
    private final ReentrantLock closing = new ReentrantLock();
    /** Whether the program has learned of a loss, or has asked to be told. */
    private final AtomicBoolean told = new AtomicBoolean();

    private boolean closed;

    private Lease(RestClient rest, Resources resources, LeaseRenewal renewal) {
        this.rest = rest;
        this.resources = resources;
        this.renewal = renewal;
    }

    /** Returns a lease that ends with its client. The owner of a lock is told before. */
    static Lease of(RestClient rest, Resources resources, LeaseRenewal renewal, boolean forLock) {
        Lease lease = new Lease(rest, resources, renewal);
        resources.add(lease, () -> {
            if (forLock) {
                renewal.giveUp("lease " + renewal.id() + " is closed with its client", NOTICE);
            }
            lease.close();
        });
        renewal.onExpiry(() -> resources.remove(lease));
        return lease;
    }

    /** Returns the id, for {@link WriteOptions#lease}. */
    public String id() {
        return renewal.id();
    }

    /** Whether the lease is neither lost nor closed. Sends no request. */
    public boolean isValid() {
        boolean valid = renewal.isValid();
        if (!valid) {
            told.set(true);
        }
        return valid;
    }

    /** Throws a {@link LeaseLostException} with the reason unless the lease is valid. */
    public void requireValid() {
        if (!isValid()) {
            renewal.requireOpen();
        }
    }

    /**
     * Runs an action in a new thread when the lease is lost, or now if it is lost already. Closing is no loss. The lease of a
     * lock is also lost in the cases of {@link FencedLock#onLoss}.
     */
    public void onLoss(Runnable action) {
        renewal.onExpiry(Objects.requireNonNull(action));
        told.set(true);
    }

    /** Revokes the lease, which deletes its keys. If that fails, the lease expires. Works in an interrupted thread too. */
    @Override
    public void close() {
        close(LeaseRenewal.REVOKE_TIME);
    }

    /** Closes the lease, and then throws a loss of which the program does not know. */
    void closeAndReportLoss() {
        boolean ended = !renewal.isValid();
        close();
        if (ended && !told.getAndSet(true)) {
            renewal.requireValid();
        }
    }

    void close(Duration time) {
        closing.lock(); // the client must not close the connection of another thread's revocation
        try {
            if (!closed) {
                closed = true;
                renewal.revoke(rest, time);
                resources.remove(this);
            }
        } finally {
            closing.unlock();
        }
    }
}
