package dev.paxoskv.client.internal.lease;

import dev.paxoskv.client.error.LeaseLostException;
import dev.paxoskv.client.error.NotFoundException;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.retry.RetryPolicy;
import dev.paxoskv.client.internal.wire.LockWire;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Waits for a lock. A repeated request is safe, because a lease has one place in the queue. */
public final class LockWait {
    /** A contender notices a member that hangs only after this time. */
    private static final long POLL_SECONDS = 3;

    private static final Duration LEAST_GRACE = Duration.ofSeconds(2);
    private static final Duration LONGEST = Duration.ofDays(36_500);

    private final RestClient client;
    private final long end;
    private final long graceNanos;

    /** Starts the time of a wait. Its requests get a third of the limit for a call on top, so that a wait of zero works. */
    public LockWait(RestClient client, Duration patience) {
        this.client = client;
        end = System.nanoTime() + Math.max(0, Math.min(TimeUnit.NANOSECONDS.convert(patience), LONGEST.toNanos()));
        long limit = client.callLimit().toNanos();
        graceNanos = Math.min(limit, Math.max(limit / 3, LEAST_GRACE.toNanos()));
    }

    /** Returns the time that is left for requests. */
    public Duration limit() {
        return Duration.ofNanos(left() + graceNanos);
    }

    private long left() {
        return end - System.nanoTime();
    }

    /**
     * Returns the lock, whose loss from now on is one of the lease. Returns empty if another lease still owns it after the
     * time. The lease then stays in the queue.
     *
     * @param warnings is told once if an ordinary key blocks the lock
     * @throws UnavailableException if the cluster is unavailable at the end of the time
     * @throws LeaseLostException if the lease has ended
     */
    public Optional<LockWire.Acquired> acquire(String name, String value, LeaseRenewal lease, Consumer<String> warnings)
            throws InterruptedException {
        RetryPolicy retries = RetryPolicy.ofClient();
        boolean warned = false;
        while (!Thread.interrupted()) {
            lease.requireOpen();
            long seconds = Math.min(POLL_SECONDS, TimeUnit.NANOSECONDS.toSeconds(Math.max(0, left())));
            try {
                LockWire.Acquired lock = request(name, new LockWire.Contender(lease.id(), value), seconds);
                lease.requireOpen();
                lease.guard(lock);
                return Optional.of(lock);
            } catch (NotFoundException e) {
                throw new LeaseLostException(e.getMessage(), e.status(), e.code(), e);
            } catch (PaxosKvException e) {
                boolean locked = e.code().equals("locked");
                if (locked && !warned && e.getMessage().contains(" blocks the lock")) {
                    warned = true;
                    warnings.accept(e.getMessage());
                }
                boolean over = left() <= 0 && !Thread.currentThread().isInterrupted();
                if (locked && over) {
                    return Optional.empty();
                }
                if (!locked && (over || !mayPass(e))) {
                    throw e;
                }
                if (!locked || seconds == 0) {
                    retries.pause(left());
                }
            }
        }
        throw new InterruptedException("interrupted while waiting for the lock " + name);
    }

    private LockWire.Acquired request(String name, LockWire.Contender contender, long seconds) {
        return client.heldFor(Duration.ofSeconds(seconds))
                .within(limit().minusSeconds(seconds))
                .send(LockCalls.acquire(name, contender, seconds), LockWire.Acquired.class);
    }

    /** A token that is not replaced in time ends the lease, and so the wait. */
    private static boolean mayPass(PaxosKvException failure) {
        return failure instanceof UnavailableException || failure.code().equals("invalid_token");
    }
}
