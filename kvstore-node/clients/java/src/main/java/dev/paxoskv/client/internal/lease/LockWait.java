package dev.paxoskv.client.internal.lease;

import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.internal.http.Backoff;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.LockWire;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Waits for a lock. A repeated request is safe, because a lease has one place in the queue. */
public final class LockWait {
    private LockWait() {}

    public static String path(String name) {
        return "/api/v1/locks/" + Call.escape(name);
    }

    /**
     * Returns the lock, or empty if another lease still owns it after the time. The lease then stays in the queue.
     *
     * @param requireLease throws if the lease has expired
     * @throws UnavailableException if the cluster is unavailable at the end of the time
     */
    public static Optional<LockWire.Acquired> acquire(
            RestClient client, String name, LockWire.Contender contender, Duration patience, Runnable requireLease)
            throws InterruptedException {
        long start = System.nanoTime();
        LongSupplier left = () -> TimeUnit.NANOSECONDS.convert(patience) - (System.nanoTime() - start);
        Backoff backoff = new Backoff();
        String previous = "";
        while (!Thread.interrupted()) {
            requireLease.run();
            long seconds = Math.min(
                    Math.max(1, client.timeout().toSeconds() / 2),
                    TimeUnit.NANOSECONDS.toSeconds(Math.max(0, left.getAsLong())));
            try {
                LockWire.Acquired lock = request(client, name, contender, seconds);
                requireLease.run();
                return Optional.of(lock);
            } catch (PaxosKvException e) {
                boolean locked = e.code().equals("locked");
                boolean over = left.getAsLong() <= 0 && !Thread.currentThread().isInterrupted();
                if (locked && over) {
                    return Optional.empty();
                }
                if (!locked && (over || !mayPass(e, previous))) {
                    throw e;
                }
                if (!locked || seconds == 0) {
                    backoff.pause(left.getAsLong());
                }
                previous = e.code();
            }
        }
        throw new InterruptedException("interrupted while waiting for the lock " + name);
    }

    /** Fails like a read, because a place in the queue that the caller does not know of ends with the lease. */
    private static LockWire.Acquired request(
            RestClient client, String name, LockWire.Contender contender, long seconds) {
        Duration least = Duration.ofSeconds(2 * seconds);
        return (client.timeout().compareTo(least) < 0 ? client.withTimeout(least) : client)
                .send(
                        Call.write("POST", path(name))
                                .with("wait", seconds)
                                .json(contender)
                                .readOnly(),
                        LockWire.Acquired.class);
    }

    /** A wait ends with its token, and the login may have a new one. */
    private static boolean mayPass(PaxosKvException failure, String previousCode) {
        return failure instanceof UnavailableException
                || (failure.code().equals("invalid_token") && !failure.code().equals(previousCode));
    }
}
