package dev.paxoskv.node.server.service;

import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Obstacle;
import dev.paxoskv.node.platform.scope.PeriodicTasks;
import dev.paxoskv.node.server.admission.Rejections;
import dev.paxoskv.node.server.fairness.FlowId;
import dev.paxoskv.node.server.fairness.Lane;
import dev.paxoskv.node.server.fairness.Scheduler;
import dev.paxoskv.node.server.fairness.Ticket;
import dev.paxoskv.node.server.fairness.Waits;
import dev.paxoskv.node.server.fairness.Work;
import dev.paxoskv.node.server.insight.FlowLoad;
import dev.paxoskv.node.server.replica.ReplicaOptions;
import dev.paxoskv.node.server.replica.ReplicatedStore;
import dev.paxoskv.node.server.replica.request.Failures;
import dev.paxoskv.node.server.replica.request.Limit;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.statemachine.ReadView;
import dev.paxoskv.node.statemachine.RequestClasses;
import dev.paxoskv.node.statemachine.User;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Reply;
import dev.paxoskv.node.statemachine.command.RequestClass;
import dev.paxoskv.node.statemachine.command.RequestSize;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Drives the {@link Scheduler} of a node. Thread-safe. It has no thread: the one that ends a turn starts the next ones, without
 * the lock.
 */
public final class Turns {
    /** The threads for long reads. */
    static final int LIST_THREADS = Math.clamp(Runtime.getRuntime().availableProcessors(), 2, 4);

    private static final long TICK_MILLIS = 10;
    private static final int REPORTED_FLOWS = 100;

    private final ReplicatedStore node;
    private final LongSupplier clock;
    private final Executor nextTick;
    private final RequestSize largestRequest;
    private final long timeoutNanos;
    private final Scheduler<Turn> scheduler;

    private final Rejections rejections = new Rejections();
    private final PortMemory memory = new PortMemory();

    /** The lanes whose turns a thread is starting. Work that ends at once would otherwise start the next in a recursion. */
    private final Set<Work> starting = EnumSet.noneOf(Work.class);

    private volatile Listener listener = new Listener() {};
    private RequestClasses classes = RequestClasses.NONE;

    private volatile boolean ticking;
    private int reportedCounts;

    /** Receives what the metrics need. */
    public interface Listener {
        /** There are counts for another class or kind of work. */
        default void counts(Scheduler.Series series, Waits waits) {}
    }

    /** Creates the scheduler for a replica with these options. */
    public Turns(ReplicatedStore node, ReplicaOptions options) {
        this(
                node,
                options,
                alignedClock(),
                tick -> CompletableFuture.delayedExecutor(tickMillis(node), TimeUnit.MILLISECONDS, Runnable::run)
                        .execute(() -> PeriodicTasks.runGuarded("turns", tick)));
    }

    /** Each tick wakes a thread. Only the limits of classes need fine steps; other ticks end long waits. */
    private static long tickMillis(ReplicatedStore node) {
        ReadView state = node.applied();
        return state == null || state.classes().all().isEmpty() ? 10 * TICK_MILLIS : TICK_MILLIS;
    }

    /**
     * The same with another source of time.
     *
     * @param nextTick runs a task after a few milliseconds
     */
    public Turns(ReplicatedStore node, ReplicaOptions options, LongSupplier clock, Executor nextTick) {
        this.node = node;
        this.clock = clock;
        this.nextTick = nextTick;

        largestRequest = options.largestRequest();
        timeoutNanos = options.requestTimeout().toNanos();
        scheduler = new Scheduler<>(options.pendingBytes(), LIST_THREADS, timeoutNanos, clock.getAsLong());
    }

    /** A monotonic clock that starts at the time of day, so that it roughly agrees with those of the other members. */
    private static LongSupplier alignedClock() {
        long offset = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - System.nanoTime();
        return () -> System.nanoTime() + offset;
    }

    /** Sets the listener, before the first request. */
    public void reportTo(Listener metrics) {
        listener = metrics;
        reportCounts();
    }

    public Rejections rejections() {
        return rejections;
    }

    public PortMemory memory() {
        return memory;
    }

    long timeoutNanos() {
        return timeoutNanos;
    }

    RequestSize largestRequest() {
        return largestRequest;
    }

    /** The current limit for the cost of the writes in flight. */
    public synchronized long writeWindow() {
        return scheduler.writeWindow();
    }

    /** Executes the write of a client in its turn. Cancel the request, not the result. */
    public CompletableFuture<Reply> write(RequestContext request, Operation operation) {
        return WriteTurn.take(this, node, request, operation);
    }

    /** The class of a client's work on a key; null if it has none, or the key is null. */
    @Nullable RequestClass classOf(RequestContext request, byte @Nullable [] key) {
        ReadView state = node.applied();
        if (key == null || state == null || state.classes().all().isEmpty()) {
            return null;
        }
        String name = request.principal().user();
        User user = name.isEmpty() ? null : state.auth().user(name);
        return state.classes().match(name, user == null ? List.of() : user.roles(), key);
    }

    synchronized int waiting(Work work, FlowId flow) {
        return scheduler.lane(work).waiting(flow);
    }

    /** Starts a turn now or later, or rejects it. */
    void take(Turn turn) {
        if (turn.request.countsDecoded() && turn.bytes() > 0) {
            turn.request.releaseDecoded(); // the lane counts it
        }
        if (!turn.isLimited() && tryStart(turn)) {
            turn.start();
            return;
        }
        Ticket<Turn> ticket = turn.queued();
        List<Turn> rejected = new ArrayList<>(0);
        boolean ticks;
        synchronized (this) {
            long now = clock.getAsLong();
            followClasses(now);
            turn.since = now;
            scheduler.lane(turn.work).add(ticket, turn.request.flow(turn.rule), now, rejected::add);
            ticks = ticking;
            ticking = true;
        }
        if (!ticks) {
            nextTick.execute(this::tick);
        }
        if (turn.request.isCanceled() && turn.isRequest()) {
            cancel(turn); // it may have been canceled before it had a place
        }
        reject(rejected, Limit.QUEUE_BYTES);
        startNext(turn.work);
    }

    private synchronized boolean tryStart(Turn turn) {
        turn.started = clock.getAsLong();
        turn.since = turn.started;
        // a turn that another thread is about to start may be an earlier request of the same client
        return !starting.contains(turn.work) && scheduler.lane(turn.work).tryStart(turn.cost, turn.started);
    }

    /** Repeats the work of a started turn after a pause. Returns false instead if its lane has stood still for too long. */
    boolean repeats(Turn turn, Runnable work) {
        synchronized (this) {
            if (scheduler.lane(turn.work).standsStill(turn.started, clock.getAsLong())) {
                return false;
            }
        }
        nextTick.execute(work);
        return true;
    }

    /** Drops a turn if it still waits. */
    synchronized void cancel(Turn turn) {
        Ticket<Turn> ticket = turn.ticket;
        if (ticket != null) {
            scheduler.lane(turn.work).cancel(ticket, clock.getAsLong());
        }
    }

    /**
     * Ends a started turn.
     *
     * @param extra its cost beyond the estimate, or {@link Lane#FAILED}
     * @param bytes the size of the keys and values of its answer
     */
    void end(Turn turn, long extra, long bytes) {
        synchronized (this) {
            long now = clock.getAsLong();
            Lane<Turn> lane = scheduler.lane(turn.work);
            lane.ended(turn.cost, extra, turn.started, now);
            Ticket<Turn> ticket = turn.ticket;
            if (ticket != null) {
                lane.correct(ticket, extra, bytes);
            }
            if (turn.showsProgress()) {
                lane.advanced(now);
            }
            if (!lane.hasNext(now)) {
                return;
            }
        }
        startNext(turn.work);
    }

    private void startNext(Work work) {
        Turn turn;
        synchronized (this) {
            turn = starting.add(work) ? next(work) : null;
        }
        try {
            for (; turn != null; turn = next(work)) {
                turn.start();
            }
        } catch (RuntimeException | Error defect) {
            synchronized (this) {
                starting.remove(work);
            }
            throw defect;
        }
    }

    private synchronized @Nullable Turn next(Work work) {
        long now = clock.getAsLong();
        Ticket<Turn> ticket = scheduler.lane(work).next(now);
        if (ticket == null) {
            starting.remove(work);
            return null;
        }
        ticket.task().started = now;
        return ticket.task();
    }

    private void tick() {
        List<Turn> late = new ArrayList<>();
        boolean ticks = true;
        try {
            synchronized (this) {
                long now = clock.getAsLong();
                followClasses(now);
                scheduler.tick(now, late::add);
                ticking = !scheduler.isIdle();
                ticks = ticking;
            }
        } finally {
            if (ticks) {
                nextTick.execute(this::tick);
            }
        }
        reject(late, Limit.NO_PROGRESS);
        if (node.obstacle() != null) {
            withdrawMovableWrites().forEach(turn -> turn.reject(Failures.sentBack()));
        }
        for (Work work : Work.values()) {
            startNext(work);
        }
        reportCounts();
    }

    /** The writes that have left this node keep their places in the window, so those behind them would wait in vain. */
    private synchronized List<Turn> withdrawMovableWrites() {
        return Stream.of(Work.WRITES, Work.RESERVED)
                .flatMap(work ->
                        scheduler.lane(work).withdraw(turn -> turn.request.isMovable(), clock.getAsLong()).stream())
                .toList();
    }

    /** Whether this node's state has been out of date for so long that its streams must end. */
    boolean isStale() {
        Obstacle obstacle = node.obstacle();
        return obstacle != null && obstacle.lasting();
    }

    /** Without a leader, the error of a write must send its client to another member. */
    boolean isCutOff() {
        return node.status().leader().equals(Ballot.ZERO);
    }

    private void reject(List<Turn> rejected, Limit limit) {
        boolean isCutOff = !rejected.isEmpty() && isCutOff();
        for (Turn turn : rejected) {
            turn.reject(isCutOff && turn instanceof WriteTurn ? Failures.noLeader() : overload(turn.rule, limit));
        }
    }

    private static RequestException overload(@Nullable RequestClass rule, Limit limit) {
        if (rule != null && Turn.isLimited(rule)) {
            return new RequestException(
                    Limit.CLASS,
                    "the class " + rule.name()
                            + " is over its limit or its share, so nothing was done. Retry after a pause");
        }
        return limit.rejection();
    }

    private void followClasses(long now) {
        ReadView state = node.applied();
        if (state != null && !state.classes().equals(classes)) {
            classes = state.classes();

            scheduler.follow(classes.all(), now);
        }
    }

    private void reportCounts() {
        List<Map.Entry<Scheduler.Series, Waits>> added;
        synchronized (this) {
            added = scheduler.counts(reportedCounts);
            reportedCounts += added.size();
        }
        added.forEach(each -> listener.counts(each.getKey(), each.getValue()));
    }

    /** The flows that were delayed or rejected lately, the worst first. */
    List<FlowLoad> flows() {
        return Stream.of(Work.values())
                .flatMap(work -> flows(work).stream().map(flow -> load(work, flow.getKey(), flow.getValue())))
                .filter(flow -> flow.waiting() + flow.delayed() + flow.rejected() > 0)
                .sorted(Comparator.comparingLong(FlowLoad::rejected)
                        .thenComparingLong(FlowLoad::waitedMillis)
                        .reversed())
                .limit(REPORTED_FLOWS)
                .toList();
    }

    private synchronized List<Map.Entry<FlowId, Waits>> flows(Work work) {
        return scheduler.lane(work).flows(clock.getAsLong());
    }

    private static FlowLoad load(Work work, FlowId id, Waits waits) {
        String address = id.connection().toString();
        return new FlowLoad(
                id.requestClass(),
                id.user(),
                address.substring(address.indexOf('/') + 1),
                work.label(),
                waits.waiting(),
                waits.delayed(),
                waits.micros() / 1000,
                waits.rejected());
    }
}
