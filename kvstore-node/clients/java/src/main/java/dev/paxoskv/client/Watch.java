package dev.paxoskv.client;

import dev.paxoskv.client.error.CompactedException;
import dev.paxoskv.client.error.PaxosKvException;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.Daemons;
import dev.paxoskv.client.internal.http.EventStream;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.http.WatchMonitor;
import dev.paxoskv.client.model.WatchEvent;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The changes of keys: one event for each revision, in order, without gaps or duplicates. If its member fails, hangs or is cut
 * off, the watch continues at another endpoint, and it keeps trying during an outage. It reads at most two events ahead of its
 * consumer. It has one thread and one connection until it is closed. Thread-safe.
 */
public final class Watch implements AutoCloseable {
    private final ReentrantLock lock = new ReentrantLock();
    private final java.util.concurrent.locks.Condition changed = lock.newCondition();
    private final Resources resources;
    private final Thread reader;
    private @Nullable WatchEvent pending;
    private @Nullable Throwable failure;
    private long received;
    private boolean closed;
    private String logged = "";

    private Watch(RestClient rest, Resources resources, Keys keys, WatchOptions options) {
        this.resources = resources;
        Call call = keys.addAsKeyOrPrefix(KeyCalls.WATCH);
        WatchMonitor monitor = WatchMonitor.of(rest, keys.keyOrPrefix());
        long current = monitor.begin(); // the member of the stream may be lagging
        received = options.fromRevision == 0 ? current : options.fromRevision - 1;
        Consumer<String> outages = options.outages != null ? options.outages : this::log;
        EventStream events = new EventStream(
                rest, KeyCalls.changes(call, received + 1, options.previous), monitor, new EventStream.Listener() {
                    @Override
                    public void outage(String reasons) {
                        outages.accept(reasons);
                    }

                    @Override
                    public void progress(long revision) {
                        advance(revision);
                    }
                });
        events.setMaxEventBytes(options.maxEventBytes);
        reader = Daemons.create("paxoskv-watch", () -> events.read(data -> offer(data.as(WatchEvent.class))));
        reader.setUncaughtExceptionHandler((thread, cause) -> fail(cause));
    }

    static Watch start(RestClient rest, Resources resources, Keys keys, WatchOptions options) {
        Watch watch = new Watch(rest, resources, keys, options);
        resources.add(watch, watch::close);
        watch.reader.start();
        return watch;
    }

    /**
     * Returns the next event, or empty if there is none within the time.
     *
     * @throws CompactedException if the store no longer has the next revision
     * @throws PaxosKvException if the watch has ended for another reason, such as a revoked permission
     * @throws IllegalStateException if it is closed
     */
    public Optional<WatchEvent> poll(Duration timeout) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            WatchEvent event = take(TimeUnit.NANOSECONDS.convert(timeout));
            if (closed) {
                throw new IllegalStateException("the watch is closed");
            }
            return Optional.ofNullable(event);
        } finally {
            lock.unlock();
        }
    }

    /** Passes each event to an action in this thread, and returns when the watch is closed. Fails like {@link #poll}. */
    public void forEach(Consumer<WatchEvent> action) throws InterruptedException {
        for (WatchEvent event = take(Long.MAX_VALUE); event != null; event = take(Long.MAX_VALUE)) {
            action.accept(event);
        }
    }

    /** Returns the revision up to which all events were handed out. A later watch can start at the next one. */
    public long revision() {
        lock.lock();
        try {
            return pending == null ? received : pending.revision() - 1;
        } finally {
            lock.unlock();
        }
    }

    private @Nullable WatchEvent take(long nanos) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long left = nanos;
            while (pending == null && failure == null && !closed && left > 0) {
                left = changed.awaitNanos(left);
            }
            if (closed) {
                return null;
            }
            WatchEvent event = pending;
            if (event == null && failure != null) {
                throw failure instanceof RuntimeException known
                        ? known
                        : new IllegalStateException("the watch has failed", failure);
            }
            if (event != null) {
                pending = null;
                changed.signalAll();
            }
            return event;
        } finally {
            lock.unlock();
        }
    }

    private boolean offer(WatchEvent event) {
        lock.lock();
        try {
            while (pending != null && !closed) {
                changed.awaitUninterruptibly();
            }
            if (!closed) {
                pending = event;
                received = event.revision();
                changed.signalAll();
            }
            return !closed;
        } finally {
            lock.unlock();
        }
    }

    private void advance(long revision) {
        logged = "";
        change(() -> received = Math.max(received, revision));
    }

    private void fail(Throwable cause) {
        change(() -> failure = cause);
        resources.remove(this);
    }

    private void change(Runnable update) {
        lock.lock();
        try {
            update.run();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void log(String outage) {
        if (!outage.equals(logged)) {
            logged = outage;
            System.getLogger(Watch.class.getName()).log(System.Logger.Level.WARNING, outage);
        }
    }

    @Override
    public void close() {
        change(() -> closed = true);
        reader.interrupt();
        resources.remove(this);
    }
}
