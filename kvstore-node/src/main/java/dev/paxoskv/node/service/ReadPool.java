package dev.paxoskv.node.service;

import dev.paxoskv.node.replica.request.RequestException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A few threads for long work, which end when they are not used. */
final class ReadPool implements Executor {
    private static final int QUEUED_LONG = 256;

    private final ThreadPoolExecutor threads;
    private final Semaphore longPlaces = new Semaphore(QUEUED_LONG);

    ReadPool(String name, int count) {
        threads = new ThreadPoolExecutor(
                count,
                count,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(QUEUED_LONG + count),
                Thread.ofPlatform().daemon().name(name, 0).factory());
        threads.allowCoreThreadTimeOut(true);
    }

    /** Runs a long read, unless its client has given up by then. Fails if the queue is full. */
    <T> CompletableFuture<T> run(RequestContext request, Supplier<T> read) {
        try {
            return CompletableFuture.supplyAsync(
                    () -> {
                        request.requireClient();
                        return read.get();
                    },
                    this);
        } catch (RejectedExecutionException _) {
            return CompletableFuture.failedFuture(new RequestException(
                    threads.isShutdown() ? RequestException.Kind.NOT_SERVING : RequestException.Kind.OVERLOADED,
                    "this node has too many pending reads of many keys; try again later, or at another node"));
        }
    }

    /**
     * Runs a long task.
     *
     * @throws RejectedExecutionException if the queue is full
     */
    @Override
    public void execute(Runnable task) {
        if (!longPlaces.tryAcquire()) {
            throw new RejectedExecutionException();
        }
        try {
            threads.execute(() -> {
                longPlaces.release();
                task.run();
            });
        } catch (RejectedExecutionException full) {
            longPlaces.release();
            throw full;
        }
    }

    /** For the reads that {@link Turns} has started, which are never more than the threads. */
    Executor forTurns() {
        return threads;
    }

    /** Accepts no more reads; current reads continue. */
    void stop() {
        threads.shutdown();
    }
}
