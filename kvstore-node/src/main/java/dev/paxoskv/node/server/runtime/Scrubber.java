package dev.paxoskv.node.server.runtime;

import dev.paxoskv.node.data.storage.NodeStorage;
import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.server.config.ScrubOptions;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.jboss.logging.Logger;

/**
 * Reads the stored data at intervals, to find damage while other members have a good copy. One thread reads a limited number
 * of bytes per second, so that clients do not notice.
 */
final class Scrubber implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(Scrubber.class);
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final NodeStorage storage;
    private final ScrubOptions options;
    private final LongConsumer onCompleted;
    private final AtomicBoolean requested = new AtomicBoolean();
    private final PeriodicTasks thread = new PeriodicTasks("storage-scrub");
    private volatile boolean closed;

    /**
     * Creates a scrubber that has not started.
     *
     * @param storage the data to read
     * @param options when and how fast
     * @param onCompleted receives the number of bytes after each scrub
     */
    Scrubber(NodeStorage storage, ScrubOptions options, LongConsumer onCompleted) {
        this.storage = storage;
        this.options = options;
        this.onCompleted = onCompleted;
    }

    /** Starts a scrub after each interval. A restart continues the interval of the last scrub. */
    void start() {
        long interval = options.interval().toMillis();
        if (interval > 0) {
            thread.every("scrub", Duration.ofMillis(firstDelay(interval)), options.interval(), this::scrub);
        }
    }

    private long firstDelay(long interval) {
        long now = System.currentTimeMillis();
        long last = storage.lastScrub();
        if (last == 0) {
            storage.scrubbed(now); // the directory is new, or was converted, which reads all data
            return interval;
        }
        return Math.clamp(last + interval - now, 0, interval);
    }

    /** Scrubs as soon as possible. Does nothing if that was requested already and has not started. */
    void request() {
        if (!closed && requested.compareAndSet(false, true)) {
            thread.after("scrub", Duration.ZERO, this::scrub);
        }
    }

    private void scrub() {
        requested.set(false);
        Pace pace = new Pace();
        try {
            LOG.info("Scrub started");
            storage.scrub(pace::read);
            storage.scrubbed(System.currentTimeMillis());
            LOG.infof("Scrub completed: read %d bytes", pace.bytes);
            onCompleted.accept(pace.bytes);
        } catch (CancellationException stopped) {
            LOG.debug("Scrub stopped with the node");
        }
    }

    /** Pauses after each piece, so that the average rate stays below the limit. */
    private final class Pace {
        private final long begun = System.nanoTime();
        private long bytes;

        void read(int piece) {
            bytes += piece;
            long due = (long) (1e9 * bytes / options.bytesPerSecond());
            long left = due - (System.nanoTime() - begun);
            while (left > 0 && !closed) {
                LockSupport.parkNanos(Math.min(left, LONGEST_PAUSE_NANOS));
                left = due - (System.nanoTime() - begun);
            }
            if (closed) {
                throw new CancellationException();
            }
        }
    }

    /** Stops and waits for the thread, which must not be interrupted: that would close the file. */
    @Override
    public void close() {
        closed = true;
        thread.closeAndWait();
    }
}
