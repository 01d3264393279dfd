package dev.paxoskv.client.internal.http;

import dev.paxoskv.client.internal.retry.RetryPolicy;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Hedges a request: asks one member, and the next one too when that has failed, or has been silent for a step. Earlier
 * attempts stay open, so a member that hangs costs a step, and one that is only slow can still win. Each route has at most one
 * attempt at a time, unless the race is {@linkplain #forWrite one for a write}. Used by one thread.
 */
final class Race implements AutoCloseable {
    /** Has one thread for each open attempt. */
    private static final ExecutorService THREADS = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            10,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            task -> Daemons.create("paxoskv-request", task));

    private final RestClient client;
    private final Supplier<Call> calls;
    private final Deadline deadline;
    private final Supplier<List<Route>> routes;
    private final Map<Start, Future<?>> running = new LinkedHashMap<>();
    private final BlockingQueue<End> finished = new LinkedBlockingQueue<>();
    private final Set<Route> round = new HashSet<>();
    private final RetryPolicy retries = RetryPolicy.ofClient();
    private volatile long nextStart;
    private long lastStart;
    private boolean repeats;
    private boolean repeating;
    private boolean impatient;
    private long leastStepNanos;
    private long overdueNanos = Long.MAX_VALUE;

    private record Start(Route route, long nanos) {}

    private record End(Start start, Attempt attempt) {}

    Race(RestClient client, Supplier<Call> calls, Deadline deadline, Supplier<List<Route>> routes) {
        this.client = client;
        this.calls = calls;
        this.deadline = deadline;
        this.routes = routes;
    }

    /** Asks a member that has failed again during the time for retries, also while others hang. */
    void repeat() {
        repeats = true;
    }

    /**
     * Takes longer steps, because each attempt goes through the log. Asks a member again that has been silent for a third of
     * the time, because its response may be lost, and no other member may be left.
     */
    void forWrite() {
        Duration time = Limits.shorter(client.timeout(), client.callLimit());
        leastStepNanos = time.toNanos() / 5;
        overdueNanos = time.toNanos() / 3;
    }

    /** Gives up one step after the last member was asked. */
    void hurry() {
        impatient = true;
    }

    /** Whether attempts were started that {@link #next} has not returned. */
    boolean hasOpenAttempts() {
        return !running.isEmpty();
    }

    /** Returns the next attempt that ends, or null if there is none. At the deadline, all open attempts fail. */
    @Nullable Attempt next() {
        nextStart = System.nanoTime();
        try {
            while (!client.isStopped() && deadline.left() > 0 && advance()) {
                End ended =
                        finished.poll(Math.min(deadline.left(), nextStart - System.nanoTime()), TimeUnit.NANOSECONDS);
                if (ended != null && running.remove(ended.start()) != null) {
                    return ended.attempt();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return abandon();
    }

    /** Starts the attempt that is due. Returns whether there is anything to wait for. */
    private boolean advance() {
        if (nextStart - System.nanoTime() > 0 || !finished.isEmpty()) {
            return true;
        }
        List<Route> idle = routes.get().stream().filter(this::isIdle).toList();
        Optional<Route> due =
                idle.stream().filter(route -> !round.contains(route)).findFirst();
        boolean mayRepeat = repeats && deadline.leftForRetries() > 0;
        if (due.isPresent() && (mayRepeat || !repeating)) {
            start(due.get());
            return true;
        }
        if (mayRepeat && !idle.isEmpty()) {
            round.clear();
            repeating = true;
            nextStart = System.nanoTime() + Math.min(retries.nextPause().toNanos(), deadline.leftForRetries());
            return true;
        }
        nextStart = System.nanoTime() + stepNanos();
        return !running.isEmpty() && !(impatient && System.nanoTime() - lastStart >= stepNanos());
    }

    private boolean isIdle(Route route) {
        return running.keySet().stream()
                .noneMatch(open -> open.route().equals(route) && System.nanoTime() - open.nanos() < overdueNanos);
    }

    private long stepNanos() {
        return Math.max(leastStepNanos, client.stepNanos());
    }

    private void start(Route route) {
        long hold = running.isEmpty() ? client.limits().hold().toNanos() : 0;
        lastStart = System.nanoTime();
        nextStart = lastStart + hold + stepNanos();
        round.add(route);
        Call call = calls.get();
        Start start = new Start(route, lastStart);
        running.put(
                start,
                THREADS.submit(() -> finished.add(new End(start, client.attempt(route, call, this::progressed)))));
    }

    private void progressed() {
        deadline.extend();
        nextStart = System.nanoTime() + stepNanos();
    }

    private @Nullable Attempt abandon() {
        close();
        for (End ended = finished.poll(); ended != null; ended = finished.poll()) {
            if (ended.attempt().answer() != null && running.remove(ended.start()) != null) {
                return ended.attempt(); // this process may have been paused
            }
        }
        if (running.isEmpty()) {
            return null;
        }
        Start open = running.keySet().iterator().next();
        var _ = running.remove(open);
        return new Attempt(open.route(), lastStart, null, new SocketTimeoutException("the request timed out"));
    }

    /** Ends the open attempts, which closes their connections. */
    @Override
    public void close() {
        running.values().forEach(attempt -> attempt.cancel(true));
    }
}
