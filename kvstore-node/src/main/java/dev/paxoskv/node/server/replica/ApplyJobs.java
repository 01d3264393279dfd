package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.server.replica.core.ChosenQueue;
import dev.paxoskv.node.server.replica.request.Failures;
import dev.paxoskv.node.server.replica.thread.Mailbox;
import java.util.concurrent.CompletableFuture;

/** The requests of other threads that wait for the applier. Thread-safe. */
final class ApplyJobs {
    private final Mailbox<Job> jobs = new Mailbox<>(Integer.MAX_VALUE);
    private final ChosenQueue queue;

    sealed interface Job {
        /** Capture the current state. */
        record MakeCapture(CompletableFuture<Capture> made) implements Job {}

        /** Continue to replace the state: frames have arrived, or the transfer was canceled. */
        record Install(SnapshotPipe snapshot) implements Job {}
    }

    /** @param queue where the applier usually waits */
    ApplyJobs(ChosenQueue queue) {
        this.queue = queue;
    }

    void add(Job job) {
        if (!jobs.put(job)) {
            reject(job);
        }
        queue.wake();
    }

    Iterable<Job> take(long waitNanos) {
        return jobs.take(waitNanos);
    }

    void wake() {
        jobs.wake();
        queue.wake();
    }

    /** Fails all pending and later requests. */
    void close() {
        jobs.close().forEach(ApplyJobs::reject);
    }

    private static void reject(Job job) {
        if (job instanceof Job.MakeCapture(CompletableFuture<Capture> made)) {
            made.completeExceptionally(Failures.notServing("the node is stopping"));
        }
    }
}
