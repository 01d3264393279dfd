package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.paxos.model.LogRecord;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** A storage whose disk can hang: a write, or a listing of the directory, neither completes nor fails. */
final class HangingStorage extends StorageAround {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private boolean hangs;
    private int largestBatch;
    private volatile boolean savedAheadOfLog;
    private final AtomicInteger checkpoints = new AtomicInteger();

    HangingStorage(NodeStorage delegate) {
        super(delegate);
    }

    void hang(boolean now) {
        lock.lock();
        try {
            hangs = now;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the size of the largest written batch, in bytes of entries. */
    int largestBatch() {
        lock.lock();
        try {
            return largestBatch;
        } finally {
            lock.unlock();
        }
    }

    /** The number of checkpoints that have begun. */
    int checkpoints() {
        return checkpoints.get();
    }

    /** Whether a checkpoint had slots that the log did not have. */
    boolean hasSavedAheadOfLog() {
        return savedAheadOfLog;
    }

    @Override
    public CompletableFuture<Void> checkpoint(long appliedSlot) {
        checkpoints.incrementAndGet();
        savedAheadOfLog |= appliedSlot > log().lastSlot();
        return super.checkpoint(appliedSlot);
    }

    /** Measures the data directory. */
    long storedBytes() {
        lock.lock();
        try {
            while (hangs) {
                changed.awaitUninterruptibly();
            }
            return 1;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void append(List<LogRecord> batch) {
        lock.lock();
        try {
            while (hangs) {
                changed.awaitUninterruptibly();
            }
            largestBatch = Math.max(largestBatch, size(batch));
        } finally {
            lock.unlock();
        }
        super.append(batch);
    }

    private static int size(List<LogRecord> batch) {
        return batch.stream()
                .mapToInt(record -> record instanceof LogRecord.Accepted accepted
                        ? accepted.accepted().entry().size()
                        : 0)
                .sum();
    }
}
