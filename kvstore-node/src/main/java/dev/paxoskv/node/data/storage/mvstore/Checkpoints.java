package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.mvstore.journal.Journal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Writes checkpoints. The caller waits only until the roots of all maps are captured, during which nothing else may write to
 * the state's maps. A thread of this class serializes, writes and syncs, while the caller continues with the next version.
 *
 * <p>The Paxos state may change at any time. A checkpoint contains at least what its {@code LogPosition} says, and replaying
 * the journal from there completes it.
 */
final class Checkpoints implements AutoCloseable {
    /** The applier may add one byte for this many that a checkpoint writes, or reads for its compaction. */
    private static final int WORK_FOR_BYTE = 4;

    /** The most unsaved memory, including running checkpoints and their copies, in multiples of the limit. */
    private static final int MOST_UNSAVED = 4;

    private static final long PACE_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private final StoreFile maps;
    private final PaxosLog log;
    private final Journal journal;
    private final Failure failure;
    private final StorageListener listener;
    private final LongSupplier unsavedLimit;
    /** Not a "single thread executor": the JDK keeps those in memory until their threads end, which killed nodes of a simulation never do. */
    private final ExecutorService thread = Executors.newFixedThreadPool(
            1, task -> Thread.ofPlatform().daemon().name("storage-checkpoint").unstarted(task));

    private volatile CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
    private long journalOfLast;
    private volatile long appliedByLast;

    /** What the applier has added since the last checkpoint began, and the work of the file before that. */
    private long addedBytes;

    private long workedBefore;

    Checkpoints(
            StoreFile maps,
            PaxosLog log,
            Journal journal,
            Failure failure,
            StorageListener listener,
            LongSupplier unsavedLimit,
            long journalOfLast,
            long appliedByLast) {
        this.maps = maps;
        this.log = log;
        this.journal = journal;
        this.failure = failure;
        this.listener = listener;
        this.unsavedLimit = unsavedLimit;
        this.journalOfLast = journalOfLast;
        this.appliedByLast = appliedByLast;
    }

    /** The last slot of the last durable checkpoint. Thread-safe. */
    long appliedByLast() {
        return appliedByLast;
    }

    /**
     * Waits for the previous checkpoint, then starts one.
     *
     * @param journalPosition the position from which on the journal is needed if a start uses this checkpoint
     * @param applied the last slot of its state
     * @param compact whether to compact the file afterwards
     */
    CompletableFuture<Void> begin(long journalPosition, long applied, boolean compact) {
        await();
        failure.check();
        addedBytes = 0;
        workedBefore = maps.file().workedBytes();
        CompletableFuture<Void> captured = new CompletableFuture<>();
        maps.file().onNextCapture(() -> captured.complete(null));
        last = CompletableFuture.runAsync(() -> write(journalPosition, applied, captured, compact), thread);
        captured.join();
        return last;
    }

    private void write(long journalPosition, long applied, CompletableFuture<Void> captured, boolean compact) {
        try {
            assert journalOfLast <= journalPosition : "protocol rule 7: drops a part of the journal that a start needs";
            long begun = System.nanoTime();
            long before = maps.file().writtenBytes();
            maps.store().commit();
            maps.store().sync();
            appliedByLast = applied;
            listener.checkpointed(maps.file().writtenBytes() - before, System.nanoTime() - begun);
            journal.dropBelow(journalOfLast);
            journalOfLast = journalPosition;
            journal.prepareSpare();
            log.dropTruncated();
            if (compact) {
                maps.compaction().run((int) (unsavedLimit.getAsLong() / 2));
            }
        } catch (Throwable e) {
            throw failure.ofCheckpoint(e);
        } finally {
            captured.complete(null);
        }
    }

    /** Whether a checkpoint or its compaction is running. Thread-safe. */
    boolean isRunning() {
        return !last.isDone();
    }

    /**
     * Keeps the applier in step with a running checkpoint, after it has added this many bytes. Half of the limit for unsaved
     * changes is free, and the checkpoint's progress releases the other half. An applier that is faster than the disk
     * therefore waits often for one piece, and not once for all of them.
     */
    void pace(int bytes) {
        addedBytes += bytes;
        while (isRunning() && isAhead(unsavedLimit.getAsLong())) {
            LockSupport.parkNanos(PACE_NANOS);
        }
    }

    private boolean isAhead(long limit) {
        long released = (maps.file().workedBytes() - workedBefore) / WORK_FOR_BYTE;
        return addedBytes > Math.min(limit, limit / 2 + released)
                || maps.store().getUnsavedMemory() > MOST_UNSAVED * limit;
    }

    /** The most that the running checkpoint and the next one write together. Thread-safe. */
    long mostUnsavedBytes() {
        return MOST_UNSAVED * unsavedLimit.getAsLong();
    }

    /** Waits for the current checkpoint, if there is one. Thread-safe. */
    void await() {
        last.exceptionally(failed -> null).join();
    }

    /** Waits for the current checkpoint. */
    @Override
    public void close() {
        await();
        thread.shutdown();
    }
}
