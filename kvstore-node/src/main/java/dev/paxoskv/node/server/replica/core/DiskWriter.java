package dev.paxoskv.node.server.replica.core;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.paxos.Effect.Persist;
import dev.paxoskv.node.paxos.Input;
import dev.paxoskv.node.paxos.model.LogRecord;
import dev.paxoskv.node.paxos.session.SessionInput;
import dev.paxoskv.node.server.replica.thread.Mailbox;
import dev.paxoskv.node.server.replica.thread.Worker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The disk thread: makes everything that waits durable with one write, then sends the messages that depend on it. During a
 * write, the core collects the records for the next one. The core limits the queue while the disk hangs.
 */
public final class DiskWriter implements Worker.Task {
    private final NodeStorage storage;
    private final Mailbox<Object> mailbox = new Mailbox<>(Integer.MAX_VALUE);
    private final CoreLoop core;

    /**
     * Creates a writer.
     *
     * @param storage the storage
     * @param core sends the messages after the sync, and gets to know what is durable
     */
    public DiskWriter(NodeStorage storage, CoreLoop core) {
        this.storage = storage;
        this.core = core;
    }

    /** Queues requests. A sleeping thread takes them after {@link #wake} or a {@link #barrier}. */
    public void write(List<Persist> requests) {
        mailbox.putQuietly(requests);
    }

    /** Completes when all earlier requests are durable; is canceled if the thread ends first. */
    public CompletableFuture<Void> barrier() {
        CompletableFuture<Void> reached = new CompletableFuture<>();
        if (!mailbox.offer(reached)) {
            reached.cancel(false);
        }
        return reached;
    }

    /** Waits for a {@link #barrier()}, and returns whether it was reached in time. */
    public boolean awaitBarrier(Duration limit) {
        return await(barrier(), limit);
    }

    /** The same for a barrier that the caller keeps. */
    public static boolean await(CompletableFuture<Void> barrier, Duration limit) {
        try {
            barrier.get(Math.max(1, limit.toMillis()), TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException | ExecutionException | CancellationException late) {
            return false;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Cancels pending requests after the end of the thread. */
    @Override
    public void ended() {
        for (Object item : mailbox.close()) {
            if (item instanceof CompletableFuture<?> barrier) {
                barrier.cancel(false);
            }
        }
    }

    @Override
    public boolean polls() {
        return false;
    }

    @Override
    public void wake() {
        mailbox.wake();
    }

    @Override
    public void runOnce(long waitNanos) {
        List<Persist> requests = new ArrayList<>();
        List<CompletableFuture<?>> barriers = new ArrayList<>();
        for (Object item : mailbox.take(waitNanos)) {
            if (item instanceof CompletableFuture<?> barrier) {
                barriers.add(barrier);
            } else if (item instanceof List<?> list) {
                list.forEach(request -> requests.add((Persist) request));
            }
        }
        try {
            if (!requests.isEmpty()) {
                persist(requests);
            }
            barriers.forEach(barrier -> barrier.complete(null));
        } finally {
            barriers.forEach(barrier -> barrier.cancel(false)); // after a failed write
        }
    }

    /** Returns the duration in microseconds. */
    private long append(List<LogRecord> records) {
        long start = System.nanoTime();
        storage.append(records);
        return Math.max(1, TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - start));
    }

    private void persist(List<Persist> requests) {
        List<LogRecord> records = new ArrayList<>();
        for (Persist request : requests) {
            records.addAll(request.records());
        }
        long micros = records.isEmpty() ? 0 : append(records);
        for (Persist request : requests) {
            request.sendAfterSync().forEach(core::release);
        }
        core.reportAndRun(new SessionInput.Protocol<>(
                new Input.Persisted(requests.getLast().id(), micros)));
    }
}
