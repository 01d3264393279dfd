package dev.paxoskv.node.server.replica.thread;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A thread that repeats one task until it is stopped. The first exception of the task ends it, because a node does not
 * continue after an unexpected error.
 *
 * <p>The thread is never interrupted, because that would close a file that it uses.
 */
public final class Worker {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long SLEEP_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Task task;
    private final Thread thread;
    private volatile boolean stopping;

    /** The task of a worker. */
    public interface Task {

        /** Does the available work; if there is none, waits for at most this number of nanoseconds. */
        void runOnce(long waitNanos);

        /** Ends the current or the next wait of {@link #runOnce}. Thread-safe. */
        void wake();

        /** Whether work can become due without anything that ends the wait. */
        default boolean polls() {
            return true;
        }

        /** Runs at the end of the thread. */
        default void ended() {}
    }

    public Worker(String name, Task task, Consumer<Throwable> onFailure) {
        this.task = task;
        thread = Thread.ofPlatform().name(name).daemon(true).unstarted(() -> run(onFailure));
    }

    private void run(Consumer<Throwable> onFailure) {
        try {
            while (!stopping) {
                task.runOnce(task.polls() ? POLL_NANOS : SLEEP_NANOS);
            }
        } catch (RuntimeException | Error failure) {
            onFailure.accept(failure);
        } finally {
            task.ended();
        }
    }

    public void start() {
        thread.start();
    }

    /** Asks the thread to end after its current work. */
    public void stop() {
        stopping = true;
        task.wake();
    }

    /** Waits for the end of the thread, and returns whether it ended in time. */
    public boolean join(Duration limit) {
        try {
            thread.join(Math.max(1, limit.toMillis()));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        return !thread.isAlive();
    }
}
