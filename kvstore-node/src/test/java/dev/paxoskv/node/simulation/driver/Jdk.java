package dev.paxoskv.node.simulation.driver;

import dev.paxoskv.node.simulation.driver.Scheduler.Alarm;
import java.lang.ref.WeakReference;
import java.security.SecureRandom;
import java.util.IdentityHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Replaces methods of the JDK for simulated code. {@link Redirection} inserts these calls into its classes. The first
 * parameter of a replaced instance method is its object.
 *
 * <p>Monitors are {@link ReentrantLock}s here. If a virtual thread waits for a real monitor, the JDK wakes it from a JDK
 * thread, at a time that no seed controls.
 */
public final class Jdk {
    private static final long MAX_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static @Nullable Scheduler scheduler;
    private static final IdentityHashMap<Object, ReentrantLock> MONITORS = new IdentityHashMap<>();

    private Jdk() {}

    /** Sets the scheduler that provides time and threads to the simulated code. */
    static void use(Scheduler next) {
        scheduler = next;
        MONITORS.clear();
    }

    private static Scheduler scheduler() {
        if (scheduler == null) {
            throw new IllegalStateException("no simulation runs");
        }
        return scheduler;
    }

    public static long nanoTime() {
        scheduler().preempt();
        return scheduler().nanoTime();
    }

    public static long currentTimeMillis() {
        return scheduler().millis();
    }

    public static long nextLong(SecureRandom replaced) {
        return scheduler().nextRandom();
    }

    /** Treats all weak references as cleared, because no seed controls the garbage collector. */
    public static @Nullable Object get(WeakReference<?> replaced) {
        return null;
    }

    public static Thread unstarted(Thread.Builder.OfPlatform replaced, Runnable task) {
        return scheduler().current().thread(task);
    }

    public static void parkNanos(long nanos) {
        scheduler().sleep(nanos);
    }

    public static void sleep(long millis) {
        scheduler().sleep(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    /** Also replaces {@link Thread#onSpinWait}: a spinning thread waits for another thread. */
    public static void giveWay() {
        scheduler().giveWay();
    }

    @SuppressWarnings("WaitNotInLoop") // the caller loops
    public static long awaitNanos(Condition condition, long nanos) throws InterruptedException {
        long end = scheduler().now() + nanos;
        try (Alarm alarm = scheduler().alarm(nanos)) {
            try {
                condition.await();
            } catch (InterruptedException interrupted) {
                if (!alarm.rang()) {
                    throw interrupted;
                }
            }
        }
        return end - scheduler().now();
    }

    public static void join(Thread thread, long millis) throws InterruptedException {
        try (Alarm alarm = scheduler().alarm(TimeUnit.MILLISECONDS.toNanos(millis))) {
            try {
                thread.join();
            } catch (InterruptedException interrupted) {
                if (!alarm.rang()) {
                    throw interrupted;
                }
            }
        }
    }

    public static Object get(CompletableFuture<?> future, long time, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        try (Alarm alarm = scheduler().alarm(unit.toNanos(time))) {
            try {
                return future.get();
            } catch (InterruptedException interrupted) {
                if (!alarm.rang()) {
                    throw interrupted;
                }
                throw new TimeoutException();
            }
        }
    }

    public static boolean tryLock(ReentrantLock lock, long time, TimeUnit unit) throws InterruptedException {
        try (Alarm alarm = scheduler().alarm(unit.toNanos(time))) {
            try {
                lock.lockInterruptibly();
                return true;
            } catch (InterruptedException interrupted) {
                if (!alarm.rang()) {
                    throw interrupted;
                }
                return false;
            }
        }
    }

    /** The start of a synchronized method or block. */
    public static void enter(Object monitor) {
        MONITORS.computeIfAbsent(monitor, first -> new ReentrantLock()).lock();
    }

    /** The end of a synchronized method or block. */
    public static void exit(Object monitor) {
        ReentrantLock lock = MONITORS.get(monitor);
        if (lock == null) {
            throw new IllegalMonitorStateException();
        }
        lock.unlock();
        if (!lock.isLocked() && !lock.hasQueuedThreads()) {
            MONITORS.remove(monitor);
        }
    }

    /** Waits for a short time. Callers check their condition in a loop, so {@link #notifyAll(Object)} does nothing. */
    public static void wait(Object monitor, long millis) {
        ReentrantLock lock = MONITORS.get(monitor);
        if (lock == null) {
            throw new IllegalMonitorStateException();
        }
        int holds = lock.getHoldCount();
        for (int i = 0; i < holds; i++) {
            exit(monitor);
        }
        long limit = millis == 0 ? MAX_WAIT_NANOS : TimeUnit.MILLISECONDS.toNanos(millis);
        scheduler().sleep(Math.min(limit, MAX_WAIT_NANOS));
        for (int i = 0; i < holds; i++) {
            enter(monitor);
        }
    }

    public static void notifyAll(Object monitor) {}
}
