package dev.paxoskv.node.server.service;

import dev.paxoskv.node.server.replica.request.Failures;
import dev.paxoskv.node.server.replica.request.Limit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A few threads for long work, which end when they are not used. */
final class ReadPool implements Executor {
    private static final int QUEUED_LONG = 256;

    private final ThreadPoolExecutor threads;
    private final Semaphore longPlaces;

    ReadPool(String name, int count) {
        this(name, count, QUEUED_LONG);
    }

    ReadPool(String name, int count, int queued) {
        longPlaces = new Semaphore(queued);
        threads = new ThreadPoolExecutor(
                count,
                count,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(queued + count),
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
            return CompletableFuture.failedFuture(
                    threads.isShutdown() ? Failures.notServing("the node is stopping") : Limit.MAINTENANCE.rejection());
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
