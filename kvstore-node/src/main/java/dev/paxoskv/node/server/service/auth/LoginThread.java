package dev.paxoskv.node.server.service.auth;

import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.server.replica.request.Failures;
import dev.paxoskv.node.server.replica.request.Limit;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.server.service.auth.LoginQueue.Login;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One thread for the expensive part of logins, so that they cannot take the processors away from requests. Any thread may call. */
final class LoginThread implements AutoCloseable {
    /** Half of the calls of a port, so that a flood of logins leaves room for the clients that have logged in. */
    static final int PLACES = MemoryPlan.ofProcess().calls() / 2;

    /** A login takes one more place for this many characters of its name and password. */
    static final int CHARS_OF_PLACE = 512;

    private final LoginQueue queue = new LoginQueue(PLACES);
    private final ThreadPoolExecutor thread;

    LoginThread(String name) {
        thread = new ThreadPoolExecutor(
                1,
                1,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(1),
                Thread.ofPlatform().daemon().name(name).factory(),
                new ThreadPoolExecutor.DiscardPolicy()); // the task that waits serves the whole queue
        thread.allowCoreThreadTimeOut(true);
    }

    /** Runs work that holds no password in its turn. */
    <T> CompletableFuture<T> run(Applicant from, String user, Supplier<T> work) {
        return run(from, user, "", new Object(), work);
    }

    /** Runs work in its turn, unless its client has given up. All who wait with an equal question get the same result. */
    @SuppressWarnings("unchecked") // equal questions have results of one type
    <T> CompletableFuture<T> run(Applicant from, String user, String password, Object question, Supplier<T> work) {
        int places = 1 + (user.length() + password.length()) / CHARS_OF_PLACE;
        Login login = new Login(from, user, question, places, work, new CompletableFuture<>());
        from.awaits().accept(login.result());
        List<Login> rejected;
        synchronized (this) {
            if (thread.isShutdown()) {
                return CompletableFuture.failedFuture(stopping());
            }
            rejected = queue.add(login);
            var _ = login.result().whenComplete((_, _) -> leave(login));
            thread.execute(this::serve);
        }
        rejected.forEach(each -> each.result().completeExceptionally(Limit.LOGINS.rejection()));
        return (CompletableFuture<T>) login.result();
    }

    private void serve() {
        for (Login login = next(); login != null; login = next()) {
            try {
                if (thread.isShutdown()) {
                    throw stopping();
                }
                Object result = login.work().get();
                like(login).forEach(each -> each.result().complete(result));
            } catch (RuntimeException | Error failure) {
                login.result().completeExceptionally(failure);
            }
            leave(login);
        }
    }

    private synchronized @Nullable Login next() {
        return queue.next();
    }

    private synchronized List<Login> like(Login login) {
        return queue.like(login);
    }

    private synchronized void leave(Login login) {
        queue.remove(login);
    }

    private static RequestException stopping() {
        return Failures.notServing("the node is stopping");
    }

    @Override
    public synchronized void close() {
        thread.shutdown();
    }
}
