package dev.paxoskv.client.internal.http;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The threads of a client. They do not keep a program from exiting. */
public final class Daemons {
    private Daemons() {}

    public static Thread create(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }

    public static Thread start(String name, Runnable task) {
        Thread thread = create(name, task);
        thread.start();
        return thread;
    }

    /** Waits at most this time for the end of all threads. An interrupt does not end the wait, and is kept. */
    public static void await(List<Thread> threads, Duration time) {
        long end = System.nanoTime() + time.toNanos();
        boolean interrupted = false;
        for (Thread thread : threads) {
            while (thread.isAlive() && end - System.nanoTime() > 0) {
                try {
                    TimeUnit.NANOSECONDS.timedJoin(thread, end - System.nanoTime());
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
