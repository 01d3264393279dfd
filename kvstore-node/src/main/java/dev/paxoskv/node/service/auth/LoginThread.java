package dev.paxoskv.node.service.auth;

import dev.paxoskv.node.replica.request.RequestException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * One thread for the expensive part of logins, so that they cannot take the processors away from requests. Work that does
 * not fit into its short queue is rejected. Any thread may call.
 */
final class LoginThread implements AutoCloseable {
    private static final int WAITING = 64;

    private final ThreadPoolExecutor thread;

    LoginThread(String name) {
        thread = new ThreadPoolExecutor(
                1,
                1,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(WAITING),
                Thread.ofPlatform().daemon().name(name).factory());
        thread.allowCoreThreadTimeOut(true);
    }

    <T> CompletableFuture<T> run(Supplier<T> work) {
        try {
            return CompletableFuture.supplyAsync(work, thread);
        } catch (RejectedExecutionException full) {
            return CompletableFuture.failedFuture(new RequestException(
                    RequestException.Kind.OVERLOADED, "too many logins are waiting; try again later"));
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
