package dev.paxoskv.node.server.replica;

import dev.paxoskv.node.data.snapshot.DecodedFrame;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The bounded buffer in which the verified frames of one snapshot pass from the fetch thread to the applier. Only the
 * fetch thread waits, so a slow sender never delays the applier. Thread-safe.
 */
final class SnapshotPipe {
    /** About four frames, so that both threads can work at once. The last frame may exceed it. */
    static final int CAPACITY_BYTES = 1 << 20;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final List<DecodedFrame> frames = new ArrayList<>();

    /** The size of the frames that wait, or that the applier is writing. */
    private int usedBytes;

    private volatile boolean canceled;
    private volatile boolean closed;

    // --- fetch thread ---

    /** Waits for at most this time until another frame may be added, and returns whether it may. */
    boolean awaitRoom(long nanos) throws InterruptedException {
        lock.lock();
        try {
            long left = nanos;
            while (!closed && usedBytes >= CAPACITY_BYTES && left > 0) {
                left = changed.awaitNanos(left);
            }
            return !closed && usedBytes < CAPACITY_BYTES;
        } finally {
            lock.unlock();
        }
    }

    void add(DecodedFrame frame) {
        lock.lock();
        try {
            if (!closed) {
                frames.add(frame);
                usedBytes += frame.bytes();
            }
        } finally {
            lock.unlock();
        }
    }

    /** The remaining frames will not arrive. */
    void cancel() {
        canceled = true;
    }

    /** Whether the applier has installed or abandoned the snapshot, so that another transfer can start. */
    boolean isClosed() {
        return closed;
    }

    // --- applier ---

    boolean isCanceled() {
        return canceled;
    }

    /** Removes the frames that wait. Each one counts as used until it is {@linkplain #release released}. */
    List<DecodedFrame> take() {
        lock.lock();
        try {
            List<DecodedFrame> taken = List.copyOf(frames);
            frames.clear();
            return taken;
        } finally {
            lock.unlock();
        }
    }

    /** Makes room for the next frame, because this one is written. */
    void release(DecodedFrame frame) {
        lock.lock();
        try {
            usedBytes -= frame.bytes();
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    /** Drops all further frames, which ends the transfer. */
    void close() {
        lock.lock();
        try {
            closed = true;
            frames.clear();
            changed.signal();
        } finally {
            lock.unlock();
        }
    }
}
