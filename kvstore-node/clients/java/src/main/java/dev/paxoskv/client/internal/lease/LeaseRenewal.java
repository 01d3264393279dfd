package dev.paxoskv.client.internal.lease;

import dev.paxoskv.client.error.LeaseLostException;
import dev.paxoskv.client.error.NotFoundException;
import dev.paxoskv.client.internal.http.Backoff;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.wire.LeaseWire;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Renews a lease in the background. It continues after failures, until the lease no longer exists, or no renewal has succeeded
 * for its TTL. The TTL counts from the start of a request, so this ends before the cluster deletes the lease. Thread-safe.
 */
public final class LeaseRenewal implements AutoCloseable {
    /** Runs no requests and no code of callers, so that neither can delay the report of an expiry. */
    private static final ScheduledThreadPoolExecutor TIMER = timer();

    private final RestClient client;
    private final String id;
    private final Duration ttl;
    private final LongConsumer renewed;
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private volatile String failure = "no node has renewed it in time";
    private long renewedNanos;
    private @Nullable Future<?> expiry;

    private LeaseRenewal(RestClient client, String id, Duration ttl, long renewedNanos, LongConsumer renewed) {
        this.client = client.hurried(ttl.dividedBy(3));
        this.id = id;
        this.ttl = ttl;
        this.renewedNanos = renewedNanos;
        this.renewed = renewed;
    }

    private static ScheduledThreadPoolExecutor timer() {
        ScheduledThreadPoolExecutor timer =
                new ScheduledThreadPoolExecutor(1, task -> daemon("paxoskv-lease-timer", task));
        timer.setRemoveOnCancelPolicy(true);
        timer.setKeepAliveTime(10, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        return timer;
    }

    private static Thread daemon(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    /**
     * Starts to renew a lease three times per TTL. The caller closes the client after the renewal.
     *
     * @param granted the value of {@link System#nanoTime} before the lease was granted or renewed
     * @param renewed receives the TTL in seconds after each renewal, in another thread
     */
    public static LeaseRenewal start(RestClient client, String id, Duration ttl, long granted, LongConsumer renewed) {
        return start(client, id, ttl, ttl.dividedBy(3), granted, renewed);
    }

    /** The same with another interval. */
    public static LeaseRenewal start(
            RestClient client, String id, Duration ttl, Duration interval, long granted, LongConsumer renewed) {
        LeaseRenewal renewal = new LeaseRenewal(client, id, ttl, granted, renewed);
        renewal.extend(granted);
        Thread thread = daemon("paxoskv-lease-" + id, () -> renewal.run(granted, interval.toNanos()));
        thread.start();
        // also ends a request that waits for a node
        var unused = renewal.end.whenComplete((nothing, lost) -> thread.interrupt());
        return renewal;
    }

    private void run(long granted, long intervalNanos) {
        long sent = granted;
        try {
            while (isValid()) {
                TimeUnit.NANOSECONDS.sleep(intervalNanos - (System.nanoTime() - sent));
                Backoff backoff = new Backoff();
                do {
                    sent = System.nanoTime();
                } while (isValid() && !renew(sent) && backoff.pause(intervalNanos / 4));
            }
        } catch (InterruptedException e) {
            // the end
        }
    }

    private boolean renew(long sent) {
        try {
            long seconds =
                    client.send(LeaseCalls.renew(id), LeaseWire.Renewed.class).ttl();
            if (seconds <= 0) {
                return false; // not the response of a node
            }
            extend(sent);
            renewed.accept(seconds);
            return true;
        } catch (RuntimeException e) { // the source of a token can fail too
            failure = String.valueOf(e.getMessage());
            if (e instanceof NotFoundException) {
                expire();
            }
            return false;
        }
    }

    private synchronized void extend(long sent) {
        if (isValid()) { // a late response does not revive the lease
            cancelTimer();
            renewedNanos = sent;
            expiry = TIMER.schedule(this::checkExpiry, leftNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private synchronized long leftNanos() {
        return ttl.toNanos() - (System.nanoTime() - renewedNanos);
    }

    private synchronized void cancelTimer() {
        if (expiry != null) {
            expiry.cancel(false);
        }
    }

    private void checkExpiry() {
        if (leftNanos() <= 0) {
            expire();
        }
    }

    private void expire() {
        end.completeExceptionally(new LeaseLostException("lease " + id + " expired: " + failure, 0, ""));
        cancelTimer();
    }

    /** Whether the lease is neither expired nor closed. Reads the clock, so it is right also after a pause of the process. */
    public boolean isValid() {
        checkExpiry();
        return !end.isDone();
    }

    /** Throws a {@link LeaseLostException} if the lease has expired. */
    public void requireValid() {
        if (!isValid()) {
            awaitExpiry();
        }
    }

    /** Waits until the lease has expired, and throws then. Returns only if this is closed, or the thread is interrupted. */
    public void awaitExpiry() {
        try {
            end.get();
        } catch (ExecutionException expired) {
            throw (LeaseLostException) Objects.requireNonNull(expired.getCause());
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs an action in a new thread if the lease expires, or has expired. */
    public void onExpiry(Runnable action) {
        var unused = end.whenComplete((nothing, lost) -> {
            if (lost != null) {
                daemon("paxoskv-lease-lost", action).start();
            }
        });
    }

    /** Ends the renewal. The lease remains until its TTL is over. */
    @Override
    public void close() {
        end.complete(null);
        cancelTimer();
    }
}
