package dev.paxoskv.client;

import dev.paxoskv.client.error.LeaseLostException;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.lease.LeaseCalls;
import dev.paxoskv.client.internal.lease.LeaseRenewal;
import dev.paxoskv.client.internal.wire.LeaseWire;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A lease that a thread renews until it is closed or lost. It is lost when the cluster says that it has ended, or when no
 * renewal has succeeded for nine tenths of its TTL. Without a connection, the program therefore learns of the loss before the
 * cluster deletes the keys. A lost lease stays lost. Thread-safe.
 */
public final class Lease implements AutoCloseable {
    private static final Duration REVOKE_TIMEOUT = Duration.ofSeconds(3);

    private final RestClient rest;
    private final Resources resources;
    private final String id;
    private final LeaseRenewal renewal;
    private final ReentrantLock closing = new ReentrantLock();
    private volatile boolean closed;

    private Lease(RestClient rest, Resources resources, String id, LeaseRenewal renewal) {
        this.rest = rest;
        this.resources = resources;
        this.id = id;
        this.renewal = renewal;
    }

    /** Starts to renew a lease whose grant was requested at this value of {@link System#nanoTime}. */
    static Lease start(RestClient rest, Resources resources, LeaseWire.Granted granted, long requested) {
        Duration ttl = Duration.ofSeconds(granted.ttl());
        long since = requested;
        if (System.nanoTime() - requested > ttl.toNanos() / 3) { // a failover has delayed the grant
            since = System.nanoTime();
            rest.send(LeaseCalls.renew(granted.id()).readOnly());
        }
        LeaseRenewal renewal =
                LeaseRenewal.start(rest, granted.id(), ttl.minus(ttl.dividedBy(10)), since, seconds -> {});
        Lease lease = new Lease(rest, resources, granted.id(), renewal);
        resources.add(lease, lease::close);
        renewal.onExpiry(() -> resources.remove(lease));
        return lease;
    }

    /** Returns the id, for {@link WriteOptions#lease}. */
    public String id() {
        return id;
    }

    /** Whether the lease is neither lost nor closed. Sends no request. */
    public boolean isValid() {
        return renewal.isValid();
    }

    /** Throws a {@link LeaseLostException} with the reason unless the lease is valid. */
    public void requireValid() {
        renewal.requireValid();
        if (closed) {
            throw new LeaseLostException("lease " + id + " is closed", 0, "");
        }
    }

    /** Runs an action in a new thread when the lease is lost, or now if it is lost already. Closing is no loss. */
    public void onLoss(Runnable action) {
        renewal.onExpiry(Objects.requireNonNull(action));
    }

    /** Revokes the lease, which deletes its keys. If that fails, the lease expires. Works in an interrupted thread too. */
    @Override
    public void close() {
        closing.lock(); // the client must not close the connection of another thread's revocation
        try {
            if (!closed) {
                closed = true;
                renewal.close();
                revoke();
                resources.remove(this);
            }
        } finally {
            closing.unlock();
        }
    }

    private void revoke() {
        boolean interrupted = Thread.interrupted();
        try {
            rest.hurried(REVOKE_TIMEOUT).send(LeaseCalls.revoke(id).repeatable());
        } catch (RuntimeException e) {
            // the renewal has stopped
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
