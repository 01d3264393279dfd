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

/**
 * A few threads for reads of several keys, which end when they are not used. Few long reads may wait. Many short ones may,
 * because clients send them in bursts and do not retry them.
 */
final class ReadPool implements Executor {
    /** A short read examines at most this number of keys. */
    static final int SHORT_READ_KEYS = 256;

    static final int QUEUED_LONG = 256;
    private static final int QUEUED = 16_384;

    private final ThreadPoolExecutor threads;
    private final Semaphore longPlaces = new Semaphore(QUEUED_LONG);

    ReadPool(String name, int count) {
        threads = new ThreadPoolExecutor(
                count,
                count,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(QUEUED),
                Thread.ofPlatform().daemon().name(name, 0).factory());
        threads.allowCoreThreadTimeOut(true);
    }

    /** Runs a long read, unless its client has given up by then. Fails if the queue is full. */
    <T> CompletableFuture<T> run(RequestContext request, Supplier<T> read) {
        return run(request, read, this);
    }

    /** The same for a read of at most {@link #SHORT_READ_KEYS} keys. */
    <T> CompletableFuture<T> runShort(RequestContext request, Supplier<T> read) {
        return run(request, read, threads);
    }

    private <T> CompletableFuture<T> run(RequestContext request, Supplier<T> read, Executor executor) {
        try {
            return CompletableFuture.supplyAsync(
                    () -> {
                        request.requireClient();
                        return read.get();
                    },
                    executor);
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

    /** Accepts no more reads; current reads continue. */
    void stop() {
        threads.shutdown();
    }
}
