package dev.paxoskv.node.server.watch;

import dev.paxoskv.node.platform.memory.MemoryPlan;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.RevisionTimes;
import dev.paxoskv.node.statemachine.command.Principal;
import dev.paxoskv.node.statemachine.store.DamagedStateException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The watchers of a node. Each client has a {@link WatchOutbox}, and any number of watchers that fill it.
 *
 * <p>A watcher gets every change that it wants, from its first revision on, once and in order. The changes of a revision
 * arrive together. Two threads read the changes from the state store: one passes on the newest changes, the other serves
 * lagging watchers. Neither delays writes. All methods are thread-safe, and none blocks.
 */
public final class Watches implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(Watches.class);

    public static final int MOST_CLIENTS = 20_000;

    /** The reason for a watcher above the limit. */
    public static final String TOO_MANY = "this node has too many watchers";

    private final Supplier<ReadView> newest;
    private final Feed feed;
    private final CatchUp catchUp;
    private final Set<WatchOutbox<?>> clients = ConcurrentHashMap.newKeySet();
    private final Counts counts = new Counts();
    private final Backlog backlog;
    private final OpenWatchers watchers = new OpenWatchers();
    private volatile ProgressRule progress = ProgressRule.WITHOUT_COMPACTION;
    private volatile CompletableFuture<?> hold = CompletableFuture.completedFuture(null);
    private volatile Runnable whenTooLarge = () -> {};
    private volatile boolean closed;

    /**
     * No watchers yet.
     *
     * @param newest gives the newest view of the store; may fail while there is none
     */
    public Watches(Supplier<ReadView> newest) {
        this(newest, MemoryPlan.ofProcess()::eventBytes);
    }

    /** @param backlogBytes limit for the events that wait for all clients */
    Watches(Supplier<ReadView> newest, long backlogBytes) {
        this(newest, () -> backlogBytes);
    }

    private Watches(Supplier<ReadView> newest, LongSupplier backlogBytes) {
        this.newest = newest;
        backlog = new Backlog(clients, backlogBytes);
        feed = new Feed(this::deliverable, this::fellBehind, this::sendInParts, this::failed);
        catchUp = new CatchUp(
                this::deliverable, backlog, this::fellBehind, this::sendInParts, this::joinFeed, this::failed);
    }

    /** Passes on no further changes until the future completes, which it must do soon and normally. The streams stay open. */
    public void holdUntil(CompletableFuture<?> released) {
        hold = released;
    }

    /** Blocks the two threads during a hold. The view comes first, because a hold begins before its cause is published. */
    private ReadView deliverable() {
        ReadView view = newest.get();
        while (!hold.isDone()) {
            hold.join();
        }
        return view;
    }

    /** Sets when quiet watchers are notified. Call it before the client ports are created. */
    public void notifyBy(ProgressRule rule) {
        progress = rule;
    }

    public ProgressRule progressRule() {
        return progress;
    }

    /** Starts the threads. */
    public void start() {
        MemoryPlan.ofProcess().followWatchers(watchers::bytes);
        feed.start();
        catchUp.start();
    }

    /** Does a part of the work in the calling thread, in place of the threads. Returns whether there is more to do now. */
    boolean round() {
        boolean more = feed.round();
        return catchUp.round() || more;
    }

    /** There is a new view of the store. This call is very cheap. */
    public void published() {
        feed.published();
        if (excessBytes() > 0) {
            whenTooLarge.run();
        }
    }

    /** By how much the watchers exceed the memory that the data has left for them; 0 or less if they fit. */
    public long excessBytes() {
        long bytes = watchers.bytes();
        return bytes == 0 ? 0 : bytes - MemoryPlan.ofProcess().keptWatcherBytes();
    }

    /** Sets what runs after each write while there are {@link #excessBytes()}. It must not block. */
    public void onExcess(Runnable relief) {
        whenTooLarge = relief;
    }

    /** The revision that this node has reached. */
    public long revision() {
        return newest.get().revision();
    }

    /** The times of the revisions that watchers can know. */
    public RevisionTimes times() {
        return newest.get().times();
    }

    /**
     * Returns an outbox for a client, which must close it with {@link #close(Outbox)}. It {@linkplain Item.End ends}
     * immediately if this node has too many or is stopping.
     *
     * @param wake called when there is something to take, on any thread; must not block
     */
    public <M> WatchOutbox<M> open(Runnable wake) {
        WatchOutbox<M> outbox = new WatchOutbox<>(wake, catchUp::add, feed::recall, counts, backlog);
        clients.add(outbox);
        if (closed || clients.size() > MOST_CLIENTS) {
            outbox.end();
        }
        return outbox;
    }

    /** The client has disconnected. Its watchers must be {@linkplain #cancel canceled} too. */
    public void close(WatchOutbox<?> outbox) {
        clients.remove(outbox);
        outbox.close();
    }

    /** Starts a watcher for the node itself. */
    public Watcher watch(WatchRequest request, WatchOutbox<?> outbox, long id) {
        return watch(request, Principal.NODE, outbox, id);
    }

    /**
     * Starts a watcher. It is canceled immediately if this node has too many, and at the next event if its reader may not read the keys any
     * more.
     *
     * @param reader the principal that receives the events
     * @param id the number that the client has for it
     */
    public Watcher watch(WatchRequest request, Principal reader, WatchOutbox<?> outbox, long id) {
        boolean tooMany = !watchers.add(request, MemoryPlan.ofProcess().watcherBytes());
        Watcher watcher = new Watcher(request, reader, outbox, id, watchers);
        if (tooMany) {
            watcher.end(TOO_MANY);
        } else if (backlog.isFull() && request.revision() <= feed.passedOn()) {
            fellBehind(watcher); // the feed would read its first batch at once, and cannot wait
        } else {
            feed.join(watcher);
        }
        return watcher;
    }

    /** Ends a watcher. Its outbox may still contain events for it. */
    public void cancel(Watcher watcher) {
        watcher.cancel();
        feed.remove(watcher);
        catchUp.remove(watcher);
    }

    /**
     * Asks for the progress of watchers. The response, if there is one, comes through their outbox, after all events up to
     * that revision.
     */
    public void report(ProgressRequest request) {
        feed.report(request);
    }

    /**
     * Finds the watchers of a stream whose last event is compacted, and for each a later revision up to which it has missed
     * nothing. Unlike {@link #report}, this does not wait for the outbox. On the thread of the stream.
     *
     * @param taken an item that has left the outbox, but was not sent
     */
    public <M> Map<Watcher, Long> resumePoints(
            Collection<Watcher> all, WatchOutbox<M> outbox, @Nullable Item<M> taken) {
        // in this order, because the feed fills outboxes and drops watchers before it advances
        long reached = feed.passedOn();
        Map<Watcher, Long> points = new HashMap<>();
        all.stream().filter(watcher -> watcher.isQuietAt(reached)).forEach(watcher -> points.put(watcher, reached));
        List<Item<M>> unsent = Stream.concat(Stream.ofNullable(taken), outbox.waiting().stream())
                .toList();
        for (Item<M> item : unsent.reversed()) {
            switch (item) {
                case Item.Events<M> events ->
                    points.put(
                            events.watcher(),
                            events.changes().getFirst().version().modRevision() - 1);
                case Item.Large<M>(LargeRevision large) -> points.put(large.watcher(), large.revision() - 1);
                case Item.Progress<M> _, Item.Canceled<M> _ -> {}
                case Item.Message<M> _, Item.End<M> _ -> {
                    return Map.of(); // the client may not know a watcher yet, or events were dropped
                }
            }
        }
        long compacted;
        try {
            compacted = newest.get().compactRevision();
        } catch (DamagedStateException | CompletionException unreadable) {
            return Map.of();
        }
        points.entrySet()
                .removeIf(point -> point.getKey().isClosed()
                        || point.getKey().lastSent() >= Math.min(compacted, point.getValue()));
        return Collections.unmodifiableMap(points);
    }

    /** The number of watchers. */
    public int watchers() {
        return watchers.count();
    }

    /** The number of lagging watchers. */
    public int watchersBehind() {
        return Math.max(0, watchers.count() - feed.size());
    }

    /** The number of clients with watchers. */
    public int clients() {
        return clients.size();
    }

    /** The size of the events that wait for all clients. */
    public long backlogBytes() {
        return backlog.bytes();
    }

    /** The number of events sent since the start. */
    public long eventsSent() {
        return counts.events().sum();
    }

    /** The number of watchers that this node has canceled since the start. */
    public long canceled() {
        return counts.canceled().sum();
    }

    /** How often the waiting events of a client were dropped since the start. */
    public long evictions() {
        return counts.evictions().sum();
    }

    private void fellBehind(Watcher watcher) {
        if (!watcher.isClosed()) {
            watcher.outbox().fellBehind(watcher);
        }
    }

    private void sendInParts(Watcher watcher, long revision) {
        watcher.delivered(revision, revision);
        watcher.outbox().large(new LargeRevision(watcher, revision, catchUp));
    }

    private void joinFeed(Watcher watcher) {
        feed.join(watcher);
    }

    /** Clients start again after the last event that they received. */
    private void failed(Throwable defect) {
        LOG.error("internal error in the watch threads; all clients must reconnect", defect);
        clients.forEach(WatchOutbox::end);
    }

    /** Ends the streams and waits of all current clients. */
    public void endAll() {
        clients.forEach(WatchOutbox::end);
    }

    /** Ends all watchers: their clients can continue at another node. */
    @Override
    public void close() {
        closed = true;
        clients.forEach(WatchOutbox::end);
        feed.stop();
        catchUp.stop();
    }
}
