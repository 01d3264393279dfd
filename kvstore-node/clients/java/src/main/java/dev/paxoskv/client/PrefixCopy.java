package dev.paxoskv.client;

import dev.paxoskv.client.error.UnavailableException;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.Daemons;
import dev.paxoskv.client.internal.http.EventStream;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.http.RestClient;
import dev.paxoskv.client.internal.http.WatchMonitor;
import dev.paxoskv.client.internal.retry.RetryPolicy;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.Entry;
import dev.paxoskv.client.model.WatchEvent;
import dev.paxoskv.client.model.WatchEvent.Change;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keys in memory that a watch keeps current. They always show one revision of the store. After a compaction or any other
 * failure, the copy lists them again, until it is closed. Its methods send no request. Thread-safe.
 */
public final class PrefixCopy implements AutoCloseable {
    private static final long TRUST_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long SAMPLE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Object lock = new Object();
    private final RestClient rest;
    private final Resources resources;
    private final Keys keys;
    private final Call watch;
    private final Supplier<Pages<Entry>> list;
    private Consumer<PrefixCopy> listener = _ -> {};
    private Consumer<PrefixCopy> stalenessListener = _ -> {};
    private @Nullable BiConsumer<PrefixCopy, List<Change>> changeListener;
    private volatile @Nullable Thread thread;
    private Map<Bytes, Entry> entries = new TreeMap<>();
    private long revision;
    private volatile long confirmed;
    private volatile @Nullable RuntimeException failure;
    private volatile boolean closed;
    private boolean reportedStale;

    /** Whether the listeners have got the first list. */
    private volatile boolean loaded;

    /** The stream after a list, and how that list differs from the entries before it. */
    private record Listing(EventStream stream, List<Change> differences) {}

    PrefixCopy(RestClient rest, Resources resources, Keys keys, Supplier<Pages<Entry>> list) {
        this.rest = rest;
        this.resources = resources;
        this.keys = keys;
        this.list = list;
        watch = keys.addAsKeyOrPrefix(KeyCalls.WATCH);
    }

    /** Reads the first list in this thread, so that the caller gets its failure. */
    void start(Consumer<PrefixCopy> changed) {
        listener = changed;
        start(new CopyOptions());
    }

    void start(CopyOptions options) {
        changeListener = options.changes;
        stalenessListener = options.staleness;
        reportedStale = options.inBackground;
        Listing first = options.inBackground ? null : load();
        Thread follower = Daemons.create("paxoskv-copy", () -> follow(first));
        thread = follower;
        resources.add(this, this::close);
        follower.start();
    }

    public Optional<Entry> get(String key) {
        return get(Bytes.of(key));
    }

    public Optional<Entry> get(Bytes key) {
        synchronized (lock) {
            return Optional.ofNullable(entries.get(key));
        }
    }

    /** Returns all keys of one revision, in ascending order. Later changes do not alter the list. */
    public List<Entry> entries() {
        synchronized (lock) {
            return List.copyOf(entries.values());
        }
    }

    /** Returns the revision that the keys show. It is 0 before the first list, and falls only if another cluster has taken over. */
    public long revision() {
        synchronized (lock) {
            return revision;
        }
    }

    /** Waits until the copy shows the revision of a write to one of its keys. Returns false after the time, or once closed. */
    public boolean awaitRevision(long wanted, Duration timeout) throws InterruptedException {
        return await(() -> revision >= wanted, timeout);
    }

    /** Waits until the copy has its first list, and its listeners have got it. Returns false after the time, or once closed. */
    public boolean awaitLoaded(Duration timeout) throws InterruptedException {
        return await(() -> loaded, timeout);
    }

    private boolean await(BooleanSupplier condition, Duration timeout) throws InterruptedException {
        long start = System.nanoTime();
        long nanos = Math.max(0, TimeUnit.NANOSECONDS.convert(timeout));
        synchronized (lock) {
            while (!condition.getAsBoolean() && !closed && System.nanoTime() - start < nanos) {
                TimeUnit.NANOSECONDS.timedWait(lock, nanos - (System.nanoTime() - start));
            }
            return condition.getAsBoolean();
        }
    }

    /**
     * Whether changes may be missing: before the first list, from a failure until the copy has caught up, after 10 seconds without a sign that it is
     * current, and once it is closed. Even a current copy lags a little, so base writes on it only with a condition.
     */
    public boolean isStale() {
        return closed || failure != null || revision() == 0 || System.nanoTime() - confirmed > TRUST_NANOS;
    }

    /** Returns the last failure, until the copy has caught up. */
    public Optional<RuntimeException> failure() {
        return Optional.ofNullable(failure);
    }

    /** Replaces the keys. */
    private Listing load() {
        Pages<Entry> pages = list.get();
        long listed = System.nanoTime();
        WatchMonitor monitor = WatchMonitor.of(rest, keys.keyOrPrefix());
        monitor.saw(pages.revision());
        EventStream changes = new EventStream(
                rest, KeyCalls.changes(watch, pages.revision() + 1, false), monitor, new Freshness(monitor));
        changes.setMaxEventBytes(new WatchOptions().maxEventBytes);
        Map<Bytes, Entry> all = new TreeMap<>();
        pages.forEach(entry -> all.put(entry.key(), entry));
        Map<Bytes, Entry> before;
        synchronized (lock) {
            before = entries;
            entries = all;
            confirmed = listed;
            failure = null;
            moveTo(pages.revision());
        }
        return new Listing(
                changes, changeListener == null ? List.of() : EntryChanges.between(before, all, pages.revision()));
    }

    private void follow(@Nullable Listing first) {
        RetryPolicy retries = RetryPolicy.ofClient();
        for (boolean again = false; !closed; again = true) {
            try {
                announce(again || first == null ? load() : first).read(data -> apply(data.as(WatchEvent.class)));
            } catch (RuntimeException e) {
                fail(e);
            } catch (Error e) {
                fail(new IllegalStateException("the copy has failed", e));
            }
            if (!retries.pause()) {
                close();
            }
        }
    }

    private EventStream announce(Listing listing) {
        report(loaded && listing.differences().isEmpty() ? null : listing.differences());
        synchronized (lock) {
            loaded = true;
            lock.notifyAll();
        }
        return listing.stream();
    }

    private boolean apply(WatchEvent event) {
        List<Change> applied = new ArrayList<>();
        synchronized (lock) {
            event.changes().forEach(change -> applied.add(EntryChanges.apply(change, entries)));
            moveTo(event.revision());
        }
        report(List.copyOf(applied));
        return !closed;
    }

    private void moveTo(long reached) {
        synchronized (lock) {
            revision = reached;
            lock.notifyAll();
        }
    }

    private void fail(RuntimeException cause) {
        if (!closed) {
            if (!loaded && failure == null) { // no caller gets this failure
                warn("cannot read the keys of a copy; retrying", cause);
            }
            failure = cause;
            reportStaleness();
        }
    }

    private void reportStaleness() {
        if (reportedStale != isStale()) {
            report(null);
        }
    }

    /** Calls the listeners. The changes are null if there are none to pass on. */
    private void report(@Nullable List<Change> changes) {
        boolean wasStale = reportedStale;
        reportedStale = isStale();
        call(listener);
        BiConsumer<PrefixCopy, List<Change>> ofChanges = changeListener;
        if (changes != null && ofChanges != null) {
            call(copy -> ofChanges.accept(copy, changes));
        }
        if (wasStale != reportedStale) {
            call(stalenessListener);
        }
    }

    private static void warn(String message, Throwable cause) {
        System.getLogger(PrefixCopy.class.getName()).log(System.Logger.Level.WARNING, message, cause);
    }

    private void call(Consumer<PrefixCopy> ofProgram) {
        try {
            if (!closed) {
                ofProgram.accept(this);
            }
        } catch (Throwable e) { // other languages throw checked exceptions too
            warn("a listener has failed", e);
        }
        if (Thread.interrupted() && closed) { // an interrupt that the listener has left would end the updates
            Thread.currentThread().interrupt();
        }
    }

    /** Ends the updates. The last keys stay readable. */
    @Override
    public void close() {
        synchronized (lock) {
            closed = true;
            lock.notifyAll();
        }
        Thread follower = thread;
        if (follower != null) {
            follower.interrupt();
        }
        resources.remove(this);
    }

    /** Confirms the copy when its member is idle, or its events have reached a revision that the cluster had lately. */
    private final class Freshness implements EventStream.Listener {
        private final WatchMonitor monitor;
        private long target;
        private long sample;
        private long sampled = System.nanoTime();

        Freshness(WatchMonitor monitor) {
            this.monitor = monitor;
        }

        @Override
        public void connected(long ofMember) {
            target = Math.max(ofMember, revision());
        }

        @Override
        public void progress(long reached) {
            moveTo(Math.max(reached, revision()));
            if (System.nanoTime() - sampled > SAMPLE_NANOS) { // a busy stream can be far behind
                target = Math.max(target, sample);
                sample = monitor.sample();
                sampled = System.nanoTime();
            }
            if (reached >= target) {
                idle();
            }
        }

        @Override
        public void idle() {
            confirmed = System.nanoTime();
            failure = null;
            reportStaleness();
        }

        @Override
        public void broken(UnavailableException reason) {
            fail(reason);
        }

        @Override
        public void outage(String reasons) {
            fail(new UnavailableException(reasons, 0, ""));
        }
    }
}
