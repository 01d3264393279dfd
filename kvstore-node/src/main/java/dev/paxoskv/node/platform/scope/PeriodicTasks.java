package dev.paxoskv.node.platform.scope;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicLong;
import org.jboss.logging.Logger;

/**
 * Runs the periodic work of a node. A plain executor cancels a task at its first exception, and tells nobody. Here, a failure is
 * logged and counted, and the task runs again after its interval.
 *
 * <p>An instance has one thread, which starts with its first task. Short tasks share an instance, and a task that blocks gets its
 * own. The thread is never interrupted, because that would close the file that it reads.
 *
 * <p>The name of a task is a constant, for the log. An interval begins when a run ends. Thread-safe.
 */
public final class PeriodicTasks implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(PeriodicTasks.class);
    private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);
    private static final AtomicLong FAILURES = new AtomicLong();
    private static final Map<String, Long> LAST_LOGGED = new HashMap<>();

    private final ScheduledThreadPoolExecutor thread;

    public PeriodicTasks(String threadName) {
        thread = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().name(threadName).daemon().factory(), new ThreadPoolExecutor.DiscardPolicy());
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** Runs a task after each interval, until this is closed. */
    public void every(String name, Duration interval, Runnable task) {
        every(name, interval, interval, task);
    }

    /** Runs a task after a first delay, and then after each interval, until this is closed. */
    public void every(String name, Duration firstDelay, Duration interval, Runnable task) {
        var _ = repeat(thread, name, firstDelay, interval, task);
    }

    /** Runs a task once, unless this is closed before it is due. */
    public void after(String name, Duration delay, Runnable task) {
        var _ = thread.schedule(() -> runGuarded(name, task), NANOSECONDS.convert(delay), NANOSECONDS);
    }

    /** Runs a task after each interval on the caller's executor, such as an event loop, until the result is canceled. */
    public static Future<?> repeatOn(ScheduledExecutorService executor, String name, Duration interval, Runnable task) {
        return repeat(executor, name, interval, interval, task);
    }

    private static Future<?> repeat(
            ScheduledExecutorService executor, String name, Duration firstDelay, Duration interval, Runnable task) {
        return executor.scheduleWithFixedDelay(
                () -> runGuarded(name, task),
                NANOSECONDS.convert(firstDelay),
                NANOSECONDS.convert(interval),
                NANOSECONDS);
    }

    /**
     * Runs a step of a task on the current thread, and logs and counts its failure. This is for a callback, whose future would
     * swallow the exception, and for a loop that chooses each pause anew.
     */
    public static void runGuarded(String name, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException | Error failure) {
            FAILURES.incrementAndGet();
            if (isDueInLog(name)) {
                LOG.errorf(failure, "the background task '%s' failed", name);
            }
        }
    }

    private static synchronized boolean isDueInLog(String name) {
        long now = System.nanoTime();
        Long last = LAST_LOGGED.get(name);
        if (last != null && now - last < LOG_INTERVAL.toNanos()) {
            return false;
        }
        LAST_LOGGED.put(name, now);
        return true;
    }

    /** The number of failed runs in this process. */
    public static long failures() {
        return FAILURES.get();
    }

    public boolean isClosed() {
        return thread.isShutdown();
    }

    /** Cancels all tasks, and ignores new ones. A run that has begun continues. */
    @Override
    public void close() {
        thread.shutdown();
    }

    /** Closes, and waits for the end of a run that has begun, so that the caller can close what the tasks use. */
    public void closeAndWait() {
        thread.close();
    }

    /** The same, but it gives up after a time. */
    public void closeAndWait(Duration limit) {
        thread.shutdown();
        try {
            var _ = thread.awaitTermination(limit.toNanos(), NANOSECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
