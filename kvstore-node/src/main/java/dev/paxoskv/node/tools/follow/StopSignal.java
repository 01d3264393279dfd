package dev.paxoskv.node.tools.follow;

import dev.paxoskv.node.tools.etcd.StoreFailure;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
import io.grpc.Context;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Turns SIGHUP, SIGINT and SIGTERM into a failure of the current step, and delays the exit until the command has handled that
 * like any other failure. Thread-safe.
 */
public final class StopSignal {
    private final Context.CancellableContext running = Context.ROOT.withCancellation();
    private volatile boolean hasWorkToUndo;

    /** Runs a command. After a signal, its failure goes to {@code progress}, because the process ends right afterwards. */
    public <T> T guard(Duration longestDelay, Consumer<String> progress, Supplier<T> command) {
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        Thread hook = new Thread(() -> {
            raise();
            if (hasWorkToUndo) {
                ended.completeOnTimeout(false, longestDelay.toMillis(), TimeUnit.MILLISECONDS)
                        .join();
            }
        });
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            return command.get();
        } catch (FollowException failure) {
            if (running.isCancelled()) {
                progress.accept(String.valueOf(failure.getMessage()));
                throw stopped();
            }
            throw failure;
        } finally {
            ended.complete(true);
        }
    }

    void raise() {
        running.cancel(null);
    }

    /** Until this call, a signal ends the process at once. */
    void delayExit() {
        hasWorkToUndo = true;
        check();
    }

    void check() {
        if (running.isCancelled()) {
            throw stopped();
        }
    }

    /** Runs work whose requests a signal cancels. */
    <T> T interruptibly(Supplier<T> work) {
        delayExit();
        Context previous = running.attach();
        try {
            T result = work.get();
            check();
            return result;
        } catch (StoreFailure failure) {
            check();
            throw failure;
        } finally {
            running.detach(previous);
        }
    }

    private static FollowException stopped() {
        return new FollowException(Kind.FAILED, "stopped by a signal");
    }
}
