package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.platform.scope.PeriodicTasks;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/**
 * Writes lines on a thread of its own, so that a reader that stalls cannot block the callers. Lines that exceed the queue are
 * dropped and counted.
 *
 * <p>While the reader keeps up, a caller waits briefly for its line. So the lines before a crash are written, which a plain queue
 * would lose. Thread-safe.
 */
final class QueuedOutput extends OutputStream {
    private final OutputStream target;
    private final int capacity;
    private final Duration patience;
    private final LongConsumer afterGap;
    private final ByteArrayOutputStream incompleteLine = new ByteArrayOutputStream();

    /** An element stays until it is written. */
    private final Queue<byte[]> queue = new ArrayDeque<>();

    private int queuedBytes;
    private long dropped;
    private long unreported;

    private QueuedOutput(OutputStream target, int capacity, Duration patience, LongConsumer afterGap) {
        this.target = target;
        this.capacity = capacity;
        this.patience = patience;
        this.afterGap = afterGap;
    }

    /**
     * Starts a thread that lasts as long as the process.
     *
     * @param capacity the size of the queue in bytes
     * @param patience the longest wait of a caller that finds the queue empty; others do not wait
     * @param afterGap gets the number of dropped lines when the reader has caught up
     */
    static QueuedOutput start(OutputStream target, int capacity, Duration patience, LongConsumer afterGap) {
        QueuedOutput output = new QueuedOutput(target, capacity, patience, afterGap);
        Thread.ofPlatform().name("log-writer").daemon().start(output::writeQueue);
        return output;
    }

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        incompleteLine.write(bytes, offset, length);
        if ((length > 0 && bytes[offset + length - 1] == '\n') || incompleteLine.size() > capacity) {
            flush();
        }
    }

    @Override
    public synchronized void flush() {
        byte[] lines = incompleteLine.toByteArray();
        incompleteLine.reset();
        if (lines.length > capacity - queuedBytes) {
            long count = count(lines);
            dropped += count;
            unreported += count;
        } else if (lines.length > 0) {
            queue.add(lines);
            queuedBytes += lines.length;
            notifyAll();
            if (queue.size() == 1) {
                drain(patience);
            }
        }
    }

    /** Waits until the queue is empty, or the time is over. */
    synchronized void drain(Duration limit) {
        long end = System.nanoTime() + limit.toNanos();
        try {
            while (!queue.isEmpty() && end - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** The number of lines that did not fit into the queue, or could not be written. */
    synchronized long dropped() {
        return dropped;
    }

    private void writeQueue() {
        try {
            while (true) {
                long gap = finish(tryWrite(next()));
                if (gap > 0) {
                    PeriodicTasks.runGuarded("log", () -> afterGap.accept(gap));
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized byte[] next() throws InterruptedException {
        while (queue.isEmpty()) {
            wait();
        }
        return queue.element();
    }

    private boolean tryWrite(byte[] lines) {
        try {
            target.write(lines);
            return true;
        } catch (IOException closedOrFull) {
            return false;
        }
    }

    /** Removes the first element, and returns the number of dropped lines to report. */
    private synchronized long finish(boolean isWritten) {
        byte[] lines = queue.remove();
        queuedBytes -= lines.length;
        notifyAll();
        if (!isWritten) {
            dropped += count(lines);
            return 0;
        }
        long gap = queue.isEmpty() ? unreported : 0;
        unreported -= gap;
        return gap;
    }

    private static long count(byte[] lines) {
        return IntStream.range(0, lines.length).filter(i -> lines[i] == '\n').count();
    }
}
