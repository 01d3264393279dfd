package dev.paxoskv.node.server.service.audit;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jboss.logging.Logger;

/**
 * Writes lines to a file on a thread of its own. If the disk is too slow or full, lines are lost, and the node continues. A line
 * with their number follows as soon as the file can be written again.
 */
final class AuditFile implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(AuditFile.class);
    private static final int MAX_WAITING = 10_000;
    private static final long MAX_BYTES = 10L << 20;
    private static final int MAX_FILES = 10;
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private final RotatedFile file;
    private final BlockingQueue<String> waiting = new ArrayBlockingQueue<>(MAX_WAITING);
    private final AtomicLong lost = new AtomicLong();
    private final Thread writer =
            Thread.ofPlatform().name("audit-log").daemon(true).unstarted(this::write);
    private volatile boolean closed;
    private boolean failing;

    AuditFile(Path path) throws IOException {
        file = new RotatedFile(path, MAX_BYTES, MAX_FILES);
        writer.start();
    }

    /** Adds a line. */
    void add(String line) {
        if (!waiting.offer(line)) {
            lost.incrementAndGet();
        }
    }

    private void write() {
        try {
            while (!closed || !waiting.isEmpty()) {
                String first = waiting.poll(100, TimeUnit.MILLISECONDS);
                if (first != null) {
                    List<String> lines = new ArrayList<>(List.of(first));
                    waiting.drainTo(lines);
                    lines.forEach(this::append);
                }
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } finally {
            file.close();
        }
    }

    private void append(String line) {
        long missing = lost.getAndSet(0);
        try {
            if (missing > 0) {
                file.append("{\"event\":\"lost\",\"entries\":" + missing + "}");
                missing = 0;
            }
            file.append(line);
            failing = false;
        } catch (IOException failure) {
            lost.addAndGet(missing + 1);
            if (!failing) {
                failing = true;
                LOG.errorf("cannot write the audit log %s, entries are lost: %s", file.path(), failure);
            }
        }
    }

    /** Writes the waiting lines, and closes the file. */
    @Override
    public void close() {
        closed = true;
        try {
            if (!writer.join(PATIENCE)) {
                LOG.errorf("the audit log %s is too slow: %d entries are lost", file.path(), waiting.size());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
