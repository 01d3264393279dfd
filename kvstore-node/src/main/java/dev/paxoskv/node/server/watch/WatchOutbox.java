package dev.paxoskv.node.server.watch;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The queue of one client, in order. The feed adds events, and the client's interface adds its own messages and removes
 * everything as fast as the client reads.
 *
 * <p>The size of the events is limited. A watcher whose events do not fit is lagging: it gets them again, from the store,
 * when there is space. The {@link Backlog} limits the events of all clients together.
 *
 * @param <M> the interface's own messages
 */
public final class WatchOutbox<M> {
    private static final long MOST_BYTES = 1 << 20;

    /** A stream ends if it loses its events this often in a row, because its turn may never come in time. */
    static final int MOST_EVICTIONS = 3;

    private final Runnable wake;
    private final Consumer<Watcher> resume;
    private final Consumer<Watcher> recall;
    private final Counts counts;
    private final Backlog backlog;
    private final ArrayDeque<Entry<M>> entries = new ArrayDeque<>();
    private final ArrayDeque<Entry<M>> messages = new ArrayDeque<>();
    private List<Watcher> behind = new ArrayList<>();
    private long bytes;

    /** What resumed watchers may add to a full outbox. Otherwise those that lag most would always take all the space. */
    private long reserve;

    private long lastRead = System.nanoTime();
    private boolean drained = true;
    private boolean closed;

    /** Whether the client has taken nothing since its events were dropped. */
    private boolean evicted;

    /** The evictions since the client last got events. */
    private int evictions;

    private volatile boolean isReady;

    private record Entry<M>(Item<M> item, long bytes) {}

    /**
     * Creates an empty outbox.
     *
     * @param wake called when there is something to take again, on any thread; must not block
     * @param resume receives lagging watchers as soon as there is space
     * @param recall receives the watchers whose events were dropped, to take them out of the feed
     * @param backlog counts the events of all clients
     */
    WatchOutbox(Runnable wake, Consumer<Watcher> resume, Consumer<Watcher> recall, Counts counts, Backlog backlog) {
        this.backlog = backlog;
        this.counts = counts;
        this.wake = wake;
        this.resume = resume;
        this.recall = recall;
    }

    /** Adds a message of the client's interface. It overtakes everything but such messages. */
    public void add(M message) {
        put(new Item.Message<>(message));
    }

    void large(LargeRevision revision) {
        boolean hasGap;
        boolean first;
        synchronized (this) {
            hasGap = revision.watcher().hasGap();
            first = !hasGap && append(new Item.Large<>(revision), 0);
        }
        if (hasGap) {
            fellBehind(revision.watcher());
        } else if (first) {
            wake.run();
        }
    }

    void canceled(Watcher watcher, long compactRevision, String reason) {
        counts.canceled().increment();
        put(new Item.Canceled<>(watcher, compactRevision, reason));
    }

    void report(ProgressRequest request, long revision) {
        boolean first;
        synchronized (this) {
            first = append(progress(request, revision), 0);
        }
        if (first) {
            wake.run();
        }
    }

    private Item<M> progress(ProgressRequest request, long revision) {
        return new Item.Progress<>(request, request.watchers().stream().anyMatch(Watcher::hasGap) ? 0 : revision);
    }

    void end() {
        put(new Item.End<>());
    }

    private void put(Item<M> item) {
        boolean first;
        synchronized (this) {
            first = append(item, 0);
        }
        if (first) {
            wake.run();
        }
    }

    /** Whether there is space for the events of one read of the store. */
    synchronized boolean admits() {
        return bytes == 0 || (bytes < MOST_BYTES && !backlog.isFull());
    }

    /**
     * Adds events, unless the watcher was closed. Returns false if there is no space for them.
     *
     * @param admitted the result of {@link #admits} before the first events of this read
     */
    boolean offer(Watcher watcher, List<KeyChange> changes, long revision, boolean admitted) {
        long size = 0;
        for (KeyChange change : changes) {
            size += change.bytes();
        }
        boolean first = false;
        boolean accepted;
        synchronized (this) {
            boolean usesReserve = !admitted && watcher.resumed && size <= reserve && !backlog.isFull();
            reserve -= usesReserve ? size : 0;
            watcher.resumed = false;
            accepted = closed || (!evicted && !watcher.hasGap() && (admitted || usesReserve));
            if (accepted && !closed && !watcher.isClosed()) {
                watcher.delivered(
                        changes.getFirst().version().modRevision(),
                        changes.getLast().version().modRevision());
                backlog.add(changes);
                first = append(new Item.Events<>(watcher, changes, revision), size);
            }
        }
        if (first) {
            wake.run();
        }
        backlog.limit();
        return accepted;
    }

    /** Returns whether the client has to be told. */
    private boolean append(Item<M> item, long size) {
        if (closed) {
            return false;
        }
        (item instanceof Item.Message<M> ? messages : entries).add(new Entry<>(item, size));
        bytes += size;
        return wakes();
    }

    private ArrayDeque<Entry<M>> due() {
        return messages.isEmpty() ? entries : messages;
    }

    private boolean wakes() {
        boolean first = drained;
        drained = false;
        if (first) {
            lastRead = System.nanoTime();
        }
        return first;
    }

    /** The watcher whose events come next; null if there is no item, or one of another kind. */
    public synchronized @Nullable Watcher nextWatcher() {
        Entry<M> next = due().peek();
        return switch (next == null ? null : next.item) {
            case Item.Events<M> events -> events.watcher();
            case Item.Large<M>(LargeRevision large) -> large.watcher();
            case null -> null;
            case Item<M> _ -> null;
        };
    }

    /** The approximate size of the next item. */
    public synchronized long nextBytes() {
        Entry<M> next = due().peek();
        return next == null ? 0 : next.bytes;
    }

    /** Returns the next item. After null, {@code wake} is called when there is one. */
    public @Nullable Item<M> take() {
        Entry<M> next;
        List<Watcher> resumed = List.of();
        synchronized (this) {
            evicted = false;
            next = due().poll();
            if (next == null) {
                assert bytes == 0 : "an empty outbox counts " + bytes + " bytes";
                drained = true;
            } else {
                bytes -= next.bytes;
                lastRead = System.nanoTime();
                forget(next);
                if (next.item instanceof Item.Events<M> || next.item instanceof Item.Large<M>) {
                    evictions = 0;
                }
                if (hidesGap(next.item)) {
                    return new Item.End<>();
                }
            }
            if (!behind.isEmpty() && hasRoom()) {
                resumed = behind;
                reserve = MOST_BYTES;
                behind = new ArrayList<>();
            }
        }
        resumed.forEach(resume);
        if (next != null && next.item instanceof Item.Events<M> events) {
            counts.events().add(events.changes().size());
        }
        return next == null ? null : next.item;
    }

    /**
     * A watcher that has ended cannot read its dropped events again, and its cancellation would say that the client has them.
     * After the end of the stream, the client asks for them. A compaction tells it of the loss.
     */
    private boolean hidesGap(Item<M> item) {
        return item instanceof Item.Canceled<M>(Watcher watcher, long compacted, String _)
                && compacted == 0
                && watcher.hasGap()
                && !watcher.isCanceled();
    }

    private void forget(Entry<M> entry) {
        if (entry.item instanceof Item.Events<M> events) {
            backlog.remove(events.changes());
        }
    }

    private boolean hasRoom() {
        return !evicted && (bytes == 0 || (bytes <= MOST_BYTES / 2 && !backlog.isFull()));
    }

    /** A watcher is lagging: it continues as soon as there is space. */
    void fellBehind(Watcher watcher) {
        synchronized (this) {
            if (closed) {
                return;
            }
            watcher.rewind();
            watcher.resumed = true;
            if (!hasRoom()) {
                behind.add(watcher);
                return;
            }
            reserve = MOST_BYTES;
        }
        resume.accept(watcher);
    }

    /** The client has disconnected. */
    synchronized void close() {
        closed = true;
        entries.forEach(this::forget);
        entries.clear();
        messages.clear();
        behind.clear();
        bytes = 0;
    }

    /** The items that wait, in order; only an end if it has dropped some. */
    synchronized List<Item<M>> waiting() {
        return closed || evicted
                ? List.of(new Item.End<>())
                : Stream.concat(messages.stream(), entries.stream())
                        .map(Entry::item)
                        .toList();
    }

    /** Whether events are waiting. */
    synchronized boolean hasEvents() {
        return bytes > 0;
    }

    /** Since when the client has read nothing, if events are waiting. */
    synchronized long lastRead() {
        return lastRead;
    }

    /** Notes whether the client could take more. If so, its events wait for the node. */
    public void setReady(boolean ready) {
        isReady = ready;
    }

    boolean isReady() {
        return isReady;
    }

    /**
     * Drops the events, and accepts none until the client reads again. Their watchers then get them from the store. Until the
     * thread that has such a watcher hands it to {@link #fellBehind}, all that it offers for it is refused.
     */
    void evict() {
        Set<Watcher> rewound = new LinkedHashSet<>();
        boolean starves;
        synchronized (this) {
            if (bytes == 0) {
                return;
            }
            evicted = true;
            counts.evictions().increment();
            starves = ++evictions == MOST_EVICTIONS;
            bytes = 0;
            for (int left = entries.size(); left > 0; left--) {
                Entry<M> entry = entries.remove();
                switch (entry.item) {
                    case Item.Events<M> events -> {
                        forget(entry);
                        if (rewound.add(events.watcher())) {
                            events.watcher()
                                    .dropped(events.changes()
                                            .getFirst()
                                            .version()
                                            .modRevision());
                        }
                    }
                    case Item.Large<M>(LargeRevision large)
                    when large.watcher().hasGap() -> behind.add(large.watcher());
                    case Item.Progress<M>(ProgressRequest request, long revision) ->
                        entries.add(new Entry<>(progress(request, revision), 0));
                    case Item<M> _ -> entries.add(entry);
                }
            }
            behind.forEach(Watcher::rewind);
        }
        rewound.forEach(recall);
        if (starves) {
            end();
        }
    }
}
