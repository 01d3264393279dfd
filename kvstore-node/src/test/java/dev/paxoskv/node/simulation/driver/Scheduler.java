package dev.paxoskv.node.simulation.driver;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the threads of all simulated processes on the calling thread, one at a time, in an order that follows from a seed.
 * Time advances only here.
 *
 * <p>The threads are virtual threads whose scheduler is a {@link ProcessThreads}. A thread runs until it blocks; at some
 * calls ({@link #preempt}) another one may run first. The JDK has no public API for the scheduler of a virtual thread, so
 * this needs {@code --add-opens java.base/java.lang=ALL-UNNAMED}.
 */
final class Scheduler {
    /** The duration of one step of a thread, so that time also advances while a thread waits in a loop. */
    private static final long STEP_NANOS = 2_000;

    private static final Constructor<?> VIRTUAL_THREAD = virtualThread();

    private final SplittableRandom random;
    private final double preemption;
    private final List<Step> ready = new ArrayList<>();
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::time).thenComparingLong(Event::number));
    private long now;
    private long steps;
    private long eventNumber;
    private long hash;
    private @Nullable ProcessThreads current;

    private record Step(ProcessThreads process, Runnable work) {}

    private record Event(long time, long number, Runnable work) {}

    /**
     * A scheduler at time 0.
     *
     * @param random decides which thread runs next
     * @param preemption the probability that another thread runs first at a call of {@link #preempt}
     */
    Scheduler(SplittableRandom random, double preemption) {
        this.random = random;
        this.preemption = preemption;
    }

    private static Constructor<?> virtualThread() {
        try {
            Constructor<?> constructor = Class.forName("java.lang.VirtualThread")
                    .getDeclaredConstructor(Executor.class, String.class, int.class, Runnable.class);
            constructor.setAccessible(true);
            return constructor;
        } catch (ReflectiveOperationException | RuntimeException missing) {
            throw new IllegalStateException(
                    "the simulator needs the JDK that the build uses, with --add-opens java.base/java.lang=ALL-UNNAMED",
                    missing);
        }
    }

    /** The threads of one simulated process. After {@link #kill}, none of them runs again. */
    final class ProcessThreads implements Executor {
        private final int number;
        private final long clockOffset;
        private boolean killed;
        private boolean paused;
        private final List<Step> held = new ArrayList<>();

        private ProcessThreads(int number, long clockOffset) {
            this.number = number;
            this.clockOffset = clockOffset;
        }

        @Override
        public void execute(Runnable work) {
            if (!killed) {
                (paused ? held : ready).add(new Step(this, work));
            }
        }

        /** Creates a thread without starting it. */
        Thread thread(Runnable task) {
            try {
                return (Thread) VIRTUAL_THREAD.newInstance(this, "", 0, task);
            } catch (InstantiationException | IllegalAccessException | InvocationTargetException impossible) {
                throw new IllegalStateException(impossible);
            }
        }

        /** Runs a task on a thread of this process. */
        void run(Runnable task) {
            thread(task).start();
        }

        void kill() {
            killed = true;
            held.clear();
        }

        boolean isKilled() {
            return killed;
        }

        /** Stops all threads until {@link #resume}, as SIGSTOP does. */
        void pause() {
            paused = true;
        }

        void resume() {
            paused = false;
            ready.addAll(held);
            held.clear();
        }
    }

    /** Creates a process whose monotonic clock has its own origin. */
    ProcessThreads process(int number) {
        return new ProcessThreads(number, random.nextLong());
    }

    /** The process of the current thread. */
    ProcessThreads current() {
        if (current == null) {
            throw new IllegalStateException("only the threads of a simulated process may call this");
        }
        return current;
    }

    /** The simulated time in nanoseconds since the start. */
    long now() {
        return now;
    }

    /** The value of {@link System#nanoTime} for the current thread. */
    long nanoTime() {
        return now + (current == null ? 0 : current.clockOffset);
    }

    /** The wall clock of the current thread. In a third of the processes, it is an hour off in every fifth second. */
    long millis() {
        long millis = TimeUnit.NANOSECONDS.toMillis(now);
        long own = current == null ? 1 : current.clockOffset;
        boolean isWrong = own % 3 == 0 && millis / 1000 % 5 == 4;
        return 1_800_000_000_000L + millis + (isWrong ? TimeUnit.HOURS.toMillis(own % 2 == 0 ? 1 : -1) : 0);
    }

    /** A random number for the current process. */
    long nextRandom() {
        return random.nextLong();
    }

    /** Runs a task after this time on the scheduler's own thread. The task must not block. */
    void after(long nanos, Runnable work) {
        events.add(new Event(now + Math.max(0, nanos), eventNumber++, work));
    }

    /** Lets another thread run first with the probability of this run. */
    void preempt() {
        if (preemption > 0 && Thread.currentThread().isVirtual() && random.nextDouble() < preemption) {
            giveWay();
        }
    }

    /** Lets any other thread run first. */
    @SuppressWarnings("ThreadPriorityCheck") // this is the scheduler that gets the thread back
    void giveWay() {
        Thread.yield();
    }

    /** Blocks the calling thread for this time. */
    void sleep(long nanos) {
        Thread sleeper = Thread.currentThread();
        long end = now + nanos;
        after(nanos, () -> LockSupport.unpark(sleeper));
        while (now < end) {
            LockSupport.park();
        }
    }

    /** Interrupts the calling thread after some time, unless it is canceled first. */
    Alarm alarm(long nanos) {
        Alarm alarm = new Alarm(Thread.currentThread());
        after(nanos, alarm::ring);
        return alarm;
    }

    /** Ends an untimed wait after a simulated time. Timed waits of the JDK use the real clock. */
    static final class Alarm implements AutoCloseable {
        private final Thread thread;
        private boolean rang;
        private boolean canceled;

        private Alarm(Thread thread) {
            this.thread = thread;
        }

        private void ring() {
            if (!canceled) {
                rang = true;
                thread.interrupt();
            }
        }

        /** Whether the time is up. */
        boolean rang() {
            return rang;
        }

        @Override
        public void close() {
            canceled = true;
            if (rang) {
                Thread.interrupted();
            }
        }
    }

    /**
     * Runs until a condition holds or the end time is reached.
     *
     * @return whether the condition holds
     */
    boolean runUntil(long end, BooleanSupplier done) {
        while (!done.getAsBoolean()) {
            if (now >= end) {
                return false;
            }
            runNext(end);
        }
        return true;
    }

    private void runNext(long end) {
        Event event = events.peek();
        if (event != null && event.time() <= now) {
            events.remove().work().run();
        } else if (!ready.isEmpty()) {
            runStep();
        } else {
            now = event == null ? end : Math.min(end, event.time());
        }
    }

    private void runStep() {
        int chosen = random.nextInt(ready.size());
        Step step = ready.set(chosen, ready.getLast());
        ready.removeLast();
        if (step.process().killed) {
            return;
        }
        if (step.process().paused) {
            step.process().held.add(step);
            return;
        }
        steps++;
        now += STEP_NANOS;
        trace(step.process().number);
        current = step.process();
        try {
            step.work().run();
        } finally {
            current = null;
        }
    }

    /** Adds an event to the {@link #hash}. */
    void trace(long what) {
        hash = (hash ^ what ^ now) * 0x9E3779B97F4A7C15L;
        hash ^= hash >>> 29;
    }

    /** A hash of all events, equal for identical runs. */
    long hash() {
        return hash;
    }

    /** The number of steps of all threads. */
    long steps() {
        return steps;
    }
}
