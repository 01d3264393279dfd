package dev.paxoskv.node.server.watch;

import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** A thread that executes tasks, works in steps, and sleeps when there is nothing to do. */
abstract class Loop {
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ConcurrentLinkedQueue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Consumer<Throwable> onFailure;
    private final Thread thread;
    private volatile boolean signaled;
    private volatile boolean stopped;

    /**
     * Creates a thread that is not running.
     *
     * @param onFailure receives unexpected exceptions and failed assertions; the thread continues
     */
    Loop(String name, Consumer<Throwable> onFailure) {
        this.onFailure = onFailure;
        thread = Thread.ofPlatform().name(name).daemon(true).unstarted(this::run);
    }

    /** Does a step of the work. Returns whether there is more to do now. */
    abstract boolean step();

    void start() {
        thread.start();
    }

    void stop() {
        stopped = true;
        signal();
    }

    /** Runs a task on the thread. Thread-safe. */
    void submit(Runnable task) {
        tasks.add(task);
        signal();
    }

    /** Wakes the thread, because there may be work. Thread-safe. */
    void signal() {
        if (!signaled) {
            signaled = true;
            LockSupport.unpark(thread);
        }
    }

    private void run() {
        while (!stopped) {
            signaled = false;
            if (!guardedRound() && !signaled) {
                LockSupport.park(this);
            }
        }
    }

    /** Runs the tasks, and does a part of the work. Returns whether there is more to do now. */
    boolean round() {
        try {
            for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
                task.run();
            }
            return step();
        } catch (ReadView.ExpiredException expired) {
            return true; // this thread was slow: a newer view will do
        } catch (DamagedStateException | CompletionException unreadable) {
            LockSupport.parkNanos(RETRY_NANOS); // until the node has a state that can be read
            return true;
        }
    }

    /** The thread survives a defect, because otherwise all watchers of a ready node would wait forever. */
    private boolean guardedRound() {
        try {
            return round();
        } catch (RuntimeException | AssertionError failure) {
            onFailure.accept(failure);
            return false;
        }
    }
}
