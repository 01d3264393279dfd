package dev.paxoskv.client.internal.lease;

import dev.paxoskv.client.error.LeaseLostException;
import dev.paxoskv.client.error.NotFoundException;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.internal.http.Daemons;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.retry.RetryPolicy;
import dev.paxoskv.client.internal.wire.LeaseWire;
import dev.paxoskv.client.internal.wire.LockWire;
import dev.paxoskv.client.model.TxnResult;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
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

    /** The longest time for a revocation. It includes the election of a leader. */
    public static final Duration REVOKE_TIME = Duration.ofSeconds(5);

    private static final Duration REVOKE_RETRY = Duration.ofMillis(500);
    private static final Duration KEY_CHECK_INTERVAL = Duration.ofSeconds(1);

    private final RestClient client;
    private final String id;
    private final Duration ttl;
    private final LongConsumer renewed;
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final List<Thread> actions = new CopyOnWriteArrayList<>();
    private volatile @Nullable RuntimeException failure;
    private long renewedNanos;
    private @Nullable Future<?> expiry;

    private LeaseRenewal(RestClient client, String id, Duration ttl, long renewedNanos, LongConsumer renewed) {
        this.client = client.hurried(ttl.dividedBy(3)).retrying(ttl.dividedBy(3));
        this.id = id;
        this.ttl = ttl;
        this.renewedNanos = renewedNanos;
        this.renewed = renewed;
    }

    private static ScheduledThreadPoolExecutor timer() {
        ScheduledThreadPoolExecutor timer =
                new ScheduledThreadPoolExecutor(1, task -> Daemons.create("paxoskv-lease-timer", task));
        timer.setRemoveOnCancelPolicy(true);
        timer.setKeepAliveTime(10, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        return timer;
    }

    /**
     * Grants a lease and renews it. It counts as lost after nine tenths of its TTL, which leaves its owner time to stop.
     *
     * @param patience the limit for the grant
     */
    public static LeaseRenewal hold(RestClient client, long seconds, Duration patience) {
        long since = System.nanoTime();
        // fails like a read, because a lease whose id was lost has no keys, and expires
        LeaseWire.Granted granted =
                client.within(patience).send(LeaseCalls.grant(seconds).readOnly(), LeaseWire.Granted.class);
        Duration ttl = Duration.ofSeconds(granted.ttl());
        long spent = System.nanoTime() - since;
        if (spent > ttl.toNanos() / 3) { // a failover has delayed the grant
            since += spent;
            client.within(patience.minusNanos(spent))
                    .send(LeaseCalls.renew(granted.id()).readOnly());
        }
        return start(client, granted.id(), ttl.minus(ttl.dividedBy(10)), since, renewed -> {});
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
        renewal.runUntilEnd("paxoskv-lease-" + id, () -> renewal.run(granted, interval.toNanos()));
        return renewal;
    }

    public String id() {
        return id;
    }

    /** The interrupt also ends a request that waits for a node. */
    private void runUntilEnd(String name, Runnable task) {
        Thread thread = Daemons.start(name, task);
        var _ = end.whenComplete((nothing, lost) -> thread.interrupt());
    }

    /** Also counts the lease as lost when the key of its lock is gone. The checks cannot delay a renewal. */
    void guard(LockWire.Acquired lock) {
        runUntilEnd("paxoskv-lock-" + id, () -> {
            try {
                do {
                    Thread.sleep(KEY_CHECK_INTERVAL.toMillis());
                } while (isValid() && !isGone(lock));
                lose(
                        "lease " + id + " has lost its lock: the key was deleted or replaced, or the lease has ended",
                        null);
            } catch (InterruptedException e) {
                // the end
            }
        });
    }

    private boolean isGone(LockWire.Acquired lock) {
        try {
            List<TxnResult.Result> results =
                    client.send(KeyCalls.peek(lock.key()), TxnResult.class).results();
            return !results.isEmpty()
                    && results.get(0).items().stream()
                            .noneMatch(entry -> entry.createRevision() == lock.revision() && id.equals(entry.lease()));
        } catch (RuntimeException e) {
            return false; // during an outage, the TTL decides
        }
    }

    private void run(long granted, long intervalNanos) {
        long sent = granted;
        try {
            while (isValid()) {
                TimeUnit.NANOSECONDS.sleep(intervalNanos - (System.nanoTime() - sent));
                RetryPolicy retries = RetryPolicy.ofClient();
                do {
                    sent = System.nanoTime();
                } while (isValid() && !renew(sent) && retries.pause(intervalNanos / 4));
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
            failure = null;
            extend(sent);
            renewed.accept(seconds);
            return true;
        } catch (RuntimeException e) { // the source of a token can fail too
            failure = e;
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
        RuntimeException cause = failure;
        lose(
                "lease " + id + " expired: " + (cause == null ? "no node has renewed it in time" : cause.getMessage()),
                cause);
    }

    /** Reports a loss now, and waits at most this time for the actions of {@link #onExpiry}. */
    public void giveUp(String reason, Duration patience) {
        if (isValid()) {
            lose(reason, null);
            Daemons.await(actions, patience);
        }
    }

    private synchronized void lose(String reason, @Nullable Throwable cause) {
        if (end.completeExceptionally(new LeaseLostException(reason, 0, "", cause))) {
            actions.forEach(Thread::start);
        }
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

    /** The same, also if this is closed. */
    public void requireOpen() {
        if (!isValid()) {
            awaitExpiry();
            throw new LeaseLostException("lease " + id + " is closed", 0, "");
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
    public synchronized void onExpiry(Runnable action) {
        Thread thread = Daemons.create("paxoskv-lease-lost", action);
        if (end.isCompletedExceptionally()) {
            thread.start();
        } else {
            actions.add(thread);
        }
    }

    /**
     * Ends the renewal, and revokes the lease, which no interrupt cancels. If that fails in this time, the lease expires. It
     * retries only while a node answers, so that a cluster that is down does not hold up the end of a program.
     */
    public void revoke(RestClient through, Duration time) {
        close();
        Daemons.await(List.of(Daemons.start("paxoskv-revoke-" + id, () -> sendRevocation(through, time))), time);
    }

    private void sendRevocation(RestClient through, Duration time) {
        RetryPolicy retries = RetryPolicy.ofClient().withTimeLimit(time);
        try {
            boolean again = true;
            while (again && retries.mayRetry()) {
                again = mustRevokeAgain(through.hurried(time).within(Duration.ofNanos(retries.nanosLeft())))
                        && retries.pause();
            }
        } catch (RuntimeException e) {
            // the renewal has stopped
        }
    }

    private boolean mustRevokeAgain(RestClient through) {
        try {
            through.retrying(REVOKE_RETRY).send(LeaseCalls.revoke(id).hedged());
            return false;
        } catch (PaxosKvException e) {
            return e.code().equals("invalid_token")
                    || (e.status() == 0 && !e.code().isEmpty());
        }
    }

    /** Ends the renewal. The lease remains until its TTL is over. */
    @Override
    public void close() {
        end.complete(null);
        cancelTimer();
    }
}
