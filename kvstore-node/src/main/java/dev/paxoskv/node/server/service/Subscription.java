package dev.paxoskv.node.server.service;

import dev.paxoskv.node.server.fairness.Cost;
import dev.paxoskv.node.server.fairness.Lane;
import dev.paxoskv.node.server.fairness.Work;
import dev.paxoskv.node.server.insight.Usage;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.Limit;
import dev.paxoskv.node.server.watch.Item;
import dev.paxoskv.node.server.watch.KeyChange;
import dev.paxoskv.node.server.watch.LargeRevision;
import dev.paxoskv.node.server.watch.ProgressRequest;
import dev.paxoskv.node.server.watch.WatchOutbox;
import dev.paxoskv.node.server.watch.WatchRequest;
import dev.paxoskv.node.server.watch.Watcher;
import dev.paxoskv.node.server.watch.Watches;
import dev.paxoskv.node.statemachine.command.ErrorCode;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The watchers of one stream. Passes on their events and the adapter's own messages, as fast as the client reads.
 * While it does not read, events stay in the store. Runs on the thread of the stream.
 *
 * @param <M> the adapter's own messages
 */
public final class Subscription<M> implements AutoCloseable {
    /** A stream yields its thread after this cost. */
    private static final long TURN_COST = 64 << 10;

    private static final long PART_BYTES = 1 << 20;

    private final Watches watches;
    private final Turns turns;
    private final Access access;
    private final RequestContext context;
    private final Meter meter;
    private final Executor thread;
    private final Client<M> client;
    private final WatchOutbox<M> outbox;
    private final Set<Watcher> watchers = ConcurrentHashMap.newKeySet();

    /** A revision that is being sent in parts. Nothing else is sent meanwhile. */
    private @Nullable LargeRevision large;

    /** The item that the client is getting at this moment. */
    private @Nullable Item<M> sending;

    private final AtomicReference<@Nullable Delivery> asked = new AtomicReference<>();

    /** Selects the class of the next turn: the first key of a watcher. Null if that turn must not wait for a limit. */
    private volatile byte @Nullable [] key;

    private long chargedBytes;
    private boolean reading;
    private boolean awaitsRoom;
    private boolean hasRoom;
    private volatile boolean closed;

    /** Encodes and sends what a stream has for its client. */
    public interface Client<M> {
        /** Whether it can take more now. After false, it calls {@link Subscription#send} when it can. */
        boolean isReady();

        /** A message that was given to {@link Subscription#add}. */
        default void message(M message) {}

        /** The changes of whole revisions, and a revision up to which the watcher then has all events. */
        void events(Watcher watcher, List<KeyChange> changes, long revision);

        /** A part of a large revision. The last one may be empty. */
        void part(Watcher watcher, List<KeyChange> changes, long revision, boolean last);

        /** The answer to {@link Subscription#report}: the watchers have all events up to the revision; 0 if one lags. */
        default void progress(long id, long revision) {}

        /**
         * A watcher has ended: it has lost its {@linkplain Watcher#rejection permission}, its next revision is below the
         * compacted one (else that is 0), or there is another reason.
         */
        void canceled(Watcher watcher, long compactRevision, String reason);

        /** This node cannot continue the stream. The client can do so at another one. */
        void stopped();
    }

    Subscription(Access access, Watches watches, RequestContext context, Executor thread, Client<M> client) {
        this.watches = watches;
        this.turns = access.turns();
        this.access = access;
        this.context = context;
        this.meter = access.meter();
        this.thread = thread;
        this.client = client;
        outbox = watches.open(this::send);
        if (watches.clients() > Watches.MOST_CLIENTS) {
            turns.rejections().count(Limit.WATCH_STREAMS);
        }
    }

    /** The newest revision that watchers can know. */
    public long revision() {
        return watches.revision();
    }

    /** Returns the second in which a revision was written; null if that is unknown. */
    public @Nullable Instant timeOf(long revision) {
        return PointsInTime.timeOf(watches.times(), revision);
    }

    /** Why the client must not watch these keys; null if it may. */
    public @Nullable ErrorCode rejection(WatchRequest request) {
        return access.rights(context).checkRead(request.from(), request.to());
    }

    /** Completes when this node knows all acknowledged changes of permissions, or cannot learn them. Never fails. */
    public CompletableFuture<?> catchUp() {
        Consistency consistency = access.turns().isCutOff() ? Consistency.STALE : Consistency.LINEARIZABLE;
        return access.state(context, consistency).handle((_, _) -> true);
    }

    /** Makes the leader stop holding entries for this node, as each stale read of a client does. */
    public void hurry() {
        var _ = access.node().read(Consistency.STALE, context.principal());
    }

    /** Adds a watcher. It is canceled as soon as the client may not read its keys. */
    public Watcher watch(WatchRequest request, long id) {
        Watcher watcher = watches.watch(request, context.principal(), outbox, id);
        watchers.add(watcher);
        if (closed) {
            cancel(watcher);
        }
        return watcher;
    }

    /** Its watchers, for statistics. Any thread may call. */
    Stream<Usage.Watched> watched() {
        var owner = context.client("");
        return watchers.stream()
                .filter(watcher -> !watcher.isClosed())
                .map(watcher -> Usage.Watched.of(
                        watcher.request().from(), watcher.request().to(), owner));
    }

    /** The memory of its watchers. Any thread may call. */
    long watcherBytes() {
        return watchers.stream().mapToLong(Watcher::bytes).sum();
    }

    /** Ends the stream to free its watchers, even if its client does not read. Any thread may call. */
    void shed() {
        thread.execute(() -> {
            if (!closed) {
                turns.rejections().count(Limit.WATCHERS);
                context.sendLastMessages();
                stop();
            }
        });
    }

    /** Removes a watcher. Its events that wait are dropped. */
    public void cancel(Watcher watcher) {
        watchers.remove(watcher);
        watches.cancel(watcher);
    }

    /** Asks up to which revision these watchers have all events. */
    public void report(List<Watcher> some, long id) {
        watches.report(new ProgressRequest(some, id));
    }

    /**
     * Sends the progress of quiet watchers, before the node interrupts the stream. A client resumes after the last revision
     * that it has seen, and would fail if that is compacted.
     */
    public void sendResumePoints() {
        if (!closed && large == null) {
            watches.resumePoints(watchers, outbox, sending)
                    .forEach((watcher, revision) -> client.progress(watcher.id(), revision));
        }
    }

    /** Queues a message before the events that wait, and behind earlier messages. */
    public void add(M message) {
        outbox.add(message);
    }

    /** Asks for a turn to pass on what is waiting. Any thread may call. */
    public void send() {
        if (!closed && asked.get() == null) {
            Delivery turn = new Delivery();
            if (asked.compareAndSet(null, turn)) {
                turns.take(turn);
                if (closed) {
                    turns.cancel(turn); // it had no place yet when the stream was closed
                }
            }
        }
    }

    /** A turn of this stream. */
    private final class Delivery extends Turn implements Runnable {
        private long items;
        private boolean yields;

        /** The last key whose class was compared with that of this turn. */
        private byte @Nullable [] compared;

        Delivery() {
            super(
                    Subscription.this.turns,
                    Work.EVENTS,
                    context,
                    Subscription.this.turns.classOf(context, key),
                    Cost.REQUEST);
        }

        @Override
        void start() {
            try {
                thread.execute(this);
            } catch (RejectedExecutionException stopped) {
                turns.end(this, Lane.FAILED, 0);
            }
        }

        @Override
        public void run() {
            asked.set(null);
            try {
                deliver(this);
            } finally {
                long extra = Math.max(0, used() - cost);
                long bytes = context.sentBytes() - chargedBytes;
                chargedBytes += bytes;
                if (!awaitsRoom && !reading && !(hasRoom && yields)) {
                    hasRoom = false;
                    context.releaseAnswer();
                }
                turns.end(this, extra, bytes);
            }
            if (yields) {
                send();
            }
        }

        private long used() {
            return items * Cost.REQUEST + context.sentBytes() - chargedBytes;
        }

        /** Counts the next item, unless the turn is used up or the item belongs to another class. */
        boolean takesNext() {
            Watcher next = large == null ? outbox.nextWatcher() : null;
            if (next != null && !Arrays.equals(compared, next.request().from())) {
                compared = next.request().from();
                key = compared;
                yields = !Objects.equals(rule, turns.classOf(context, key));
            } else if (next == null && large == null && isLimited()) {
                key = null; // the next item may be an answer, the end, or an event of another class
            }
            yields |= used() >= TURN_COST;
            items += next == null || yields ? 0 : 1;
            return !yields;
        }

        @Override
        @Nullable CompletableFuture<?> answer() {
            return null;
        }
    }

    private void deliver(Delivery turn) {
        // takesNext comes first, because it also selects the class of the turn after a pause of the client
        while (!closed && !reading && turn.takesNext() && isClientReady() && findsRoom()) {
            if (large != null) {
                readPart(large);
                return;
            }
            sending = outbox.take();
            switch (sending) {
                case null -> {
                    return;
                }
                case Item.Message<M>(M message) -> client.message(message);
                // the client may have given the id of a canceled watcher to another one
                case Item.Events<M> events when events.watcher().isCanceled() -> {}
                case Item.Large<M>(LargeRevision revision)
                when revision.watcher().isCanceled() -> {}
                case Item.Canceled<M> ended when ended.watcher().isCanceled() -> {}
                case Item.Events<M> events -> {
                    meter.delivered(context, events.watcher().request(), events.changes());
                    client.events(events.watcher(), events.changes(), events.revision());
                }
                case Item.Large<M>(LargeRevision revision) -> large = revision;
                case Item.Progress<M>(ProgressRequest request, long revision) ->
                    client.progress(
                            request.id(), request.watchers().stream().allMatch(Watcher::isCanceled) ? 0 : revision);
                case Item.Canceled<M>(Watcher watcher, long compacted, String reason) -> {
                    if (reason.equals(Watches.TOO_MANY)) {
                        turns.rejections().count(Limit.WATCHERS);
                    }
                    cancel(watcher);
                    client.canceled(watcher, compacted, reason);
                }
                case Item.End<M> _ -> stop();
            }
            if (sending instanceof Item.Events<M> events) {
                events.watcher().sent(events.changes());
            }
            sending = null;
        }
    }

    private boolean isClientReady() {
        boolean isReady = client.isReady();
        outbox.setReady(isReady);
        return isReady;
    }

    /** Large events wait in the outbox, where the watchers of all streams share them, until their copy has room. */
    private boolean findsRoom() {
        if (!hasRoom && !awaitsRoom) {
            context.releaseAnswer(); // that of the previous item
        }
        hasRoom = false;
        awaitsRoom = awaitsRoom
                || !context.reserveEvents(
                        large == null ? outbox.nextBytes() : PART_BYTES, () -> thread.execute(this::granted));
        return !awaitsRoom;
    }

    private void granted() {
        awaitsRoom = false;
        hasRoom = true;
        send();
    }

    private void readPart(LargeRevision of) {
        reading = true;
        of.read(changes -> thread.execute(() -> sendPart(of, changes)), () -> thread.execute(this::stop));
    }

    private void sendPart(LargeRevision of, List<KeyChange> changes) {
        reading = false;
        if (!closed) {
            boolean last = of.isFinished();
            large = last ? null : of;
            meter.delivered(context, of.watcher().request(), changes);
            client.part(of.watcher(), changes, of.revision(), last);
            send();
        }
    }

    private void stop() {
        if (!closed) {
            close();
            client.stopped();
        }
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            watchers.forEach(watches::cancel);
            watches.close(outbox);
            Delivery waiting = asked.get();
            if (waiting != null) {
                turns.cancel(waiting);
            }
            meter.streams().remove(this);
        }
    }
}
