package dev.paxoskv.node.tools.follow;

import dev.paxoskv.node.tools.etcd.StoreFailure;
import dev.paxoskv.node.tools.rest.OperationFailure.Kind;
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
            throw deadline.isExpired() ? new FollowException(Kind.UNAVAILABLE, message) : failure;
        } finally {
            limited.detachAndCancel(previous, null);
            timer.shutdownNow();
        }
    }

    static void sleep(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new FollowException(Kind.FAILED, "interrupted");
        }
    }
}
