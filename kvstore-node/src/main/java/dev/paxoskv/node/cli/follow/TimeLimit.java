package dev.paxoskv.node.cli.follow;

import dev.paxoskv.node.cli.common.CommandFailure;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.compare.StoreFailure;
import io.grpc.Context;
import io.grpc.Deadline;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** One deadline for all requests of some work. gRPC takes it from the context of the thread. */
final class TimeLimit {
    private TimeLimit() {}

    /** Runs the work, and fails with the message if the limit ends one of its requests. */
    static <T> T within(Duration limit, String message, Supplier<T> work) {
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
        Deadline deadline = Deadline.after(limit.toNanos(), TimeUnit.NANOSECONDS);
        Context.CancellableContext limited = Context.current().withDeadline(deadline, timer);
        Context previous = limited.attach();
        try {
            return work.get();
        } catch (StoreFailure failure) {
            throw deadline.isExpired() ? new CommandFailure(ExitCode.UNAVAILABLE, message) : failure;
        } finally {
            limited.detachAndCancel(previous, null);
            timer.shutdownNow();
        }
    }

    /** Shortens a wait to the current limit, if there is one. */
    static long nanosLeft(Duration wait) {
        Deadline deadline = Context.current().getDeadline();
        return Math.min(
                wait.toNanos(), deadline == null ? Long.MAX_VALUE : deadline.timeRemaining(TimeUnit.NANOSECONDS));
    }
}
