package dev.paxoskv.node.server.fairness;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One kind of {@link Work}: a window, and before it a queue for each flow. While the window has room, work starts without a
 * ticket, and the lane does not look at its flow.
 *
 * @param <T> the task of a ticket
 */
public final class Lane<T> {
    /** For {@link #ended}: the work has failed, so its time and cost say nothing. */
    public static final long FAILED = -1;

    private static final int MOST_IDLE_FLOWS = 1024;
    private static final long IDLE_NANOS = 60_000_000_000L;

    private final Scheduler<T> scheduler;
    private final Work work;
    private final Window window;
    private final long mostMemory;
    private final long patience;
    private final Rotation<T> rotation = new Rotation<>();
    private final Map<FlowId, Flow<T>> busy = new LinkedHashMap<>();

    /** Flows without tickets, the oldest first. They keep their debts and their counts. */
    private final LinkedHashMap<FlowId, Flow<T>> idle = new LinkedHashMap<>();

    private @Nullable Flow<T> lastSmall;
    private long memory;
    private long flows;
    private long lastProgress;

    Lane(Scheduler<T> scheduler, Work work, Window window, long mostMemory, long patience, long now) {
        this.scheduler = scheduler;
        this.work = work;
        this.window = window;
        this.mostMemory = mostMemory;
        this.patience = patience;
        lastProgress = now;
    }

    /** Starts work without a ticket if it need not wait. Not for a class with limits. */
    public boolean tryStart(long cost, long now) {
        boolean starts = rotation.isEmpty() && window.hasRoom(now);
        if (starts) {
            window.started(cost, now);
        }
        return starts;
    }

    /** Queues work. If the lane is full, it rejects the newest requests of a flow that holds more than its part. */
    public void add(Ticket<T> ticket, FlowId id, long now, Consumer<T> rejected) {
        Flow<T> flow = busyFlow(id);
        ticket.flow = flow;
        ticket.since = now;
        flow.add(ticket);
        memory += ticket.memory();
        flow.waits.entered();
        flow.ofClass.entered();
        if (flow.tickets.size() == 1) {
            scheduler.allowance(id).admit(flow, false, now);
            lastSmall = flow.isSmall() ? flow : lastSmall;
        }
        // a port does not hold back the requests of a class with limits, so they must leave space for the others
        boolean isLimited = ticket.isRequest && scheduler.allowance(id).hasLimits();
        if (isLimited && memory > mostMemory / 2 && flow.memory - ticket.memory() > mostMemory / 16) {
            remove(flow, ticket, true, now);
            rejected.accept(ticket.task());
        }
        while (memory > mostMemory) {
            Flow<T> greedy = greediest(flow);
            Ticket<T> newest = greedy.tickets.reversed().stream()
                    .filter(each -> each.isRequest)
                    .findFirst()
                    .orElseThrow();
            remove(greedy, newest, true, now);
            rejected.accept(newest.task());
        }
    }

    private Flow<T> busyFlow(FlowId id) {
        Flow<T> flow = busy.get(id);
        if (flow == null) {
            flow = idle.remove(id);
            if (flow == null) {

                flow = new Flow<>(id, this, flows++, scheduler.waits(work, id.requestClass()));
                flow.finish = rotation.time();
            }
            busy.put(id, flow);
        }
        return flow;
    }

    /** Compares only some flows, unless all of them hold less than the average. */
    private Flow<T> greediest(Flow<T> arriving) {
        Flow<T> most = arriving;
        int compared = 0;
        for (Flow<T> flow : busy.values()) {
            most = flow.memory > most.memory ? flow : most;
            if (++compared >= 64 && most.memory * busy.size() >= memory) {
                break;
            }
        }
        return most;
    }

    /** Whether {@link #next} would return a ticket. */
    public boolean hasNext(long now) {
        return nextFlow(now) != null;
    }

    private @Nullable Flow<T> nextFlow(long now) {
        if (rotation.isEmpty()) {
            return null;
        }
        if (window.hasRoom(now)) {
            return rotation.first();
        }
        Flow<T> small = lastSmall;
        return small != null && small.isSmall() && window.letsSmallPass() && rotation.isDue(small) ? small : null;
    }

    /** Starts the work whose turn it is; null if none can start. */
    public @Nullable Ticket<T> next(long now) {
        Flow<T> flow = nextFlow(now);
        if (flow == null) {
            return null;
        }
        rotation.take(flow);
        Ticket<T> ticket = flow.head();
        remove(flow, ticket, false, now);
        window.started(ticket.cost, now);
        Allowance<T> allowance = scheduler.allowance(flow.id);
        allowance.charge(ticket.bytes);
        if (!flow.tickets.isEmpty()) {
            allowance.admit(flow, true, now);
        }
        return ticket;
    }

    /**
     * Work has ended, with or without a ticket.
     *
     * @param extra its cost beyond the estimate, or {@link #FAILED}
     */
    public void ended(long cost, long extra, long started, long now) {
        window.ended(cost, extra, started, now);
    }

    /** Charges the flow of a started ticket for the cost beyond the estimate, and its class for the bytes of the answer. */
    public void correct(Ticket<T> ticket, long extra, long bytes) {
        Flow<T> flow = Objects.requireNonNull(ticket.flow);
        flow.debt += Math.max(0, extra);
        scheduler.allowance(flow.id).charge(bytes);
    }

    /** Drops a ticket whose client has given up, if it still waits. */
    public void cancel(Ticket<T> ticket, long now) {
        Flow<T> flow = ticket.flow;
        if (flow != null && flow.tickets.contains(ticket)) {

            remove(flow, ticket, false, now);
        }
    }

    /** Removes the waiting tickets of some tasks, and returns these tasks. They do not count as rejected. */
    public List<T> withdraw(Predicate<T> which, long now) {
        List<Ticket<T>> withdrawn = busy.values().stream()
                .flatMap(flow -> flow.tickets.stream())
                .filter(ticket -> which.test(ticket.task()))
                .toList();
        withdrawn.forEach(ticket -> remove(Objects.requireNonNull(ticket.flow), ticket, false, now));
        return withdrawn.stream().map(Ticket::task).toList();
    }

    /** The number of tickets that a flow has waiting. */
    public int waiting(FlowId id) {
        Flow<T> flow = busy.get(id);
        return flow == null ? 0 : flow.tickets.size();
    }

    /** Work has got a result, which can be an error of the store. */
    public void advanced(long now) {
        lastProgress = now;
    }

    /** Whether no work has got a result for too long, counted from a time at the earliest. */
    public boolean standsStill(long since, long now) {
        return Math.min(now - since, now - lastProgress) >= patience;
    }

    /** Rejects the requests that have waited for too long, if the lane stands still or their class has limits. */
    void expire(long now, Consumer<T> rejected) {
        List<Ticket<T>> late = new ArrayList<>();
        for (Flow<T> flow : busy.values()) {
            if (now - lastProgress < patience && !scheduler.allowance(flow.id).hasLimits()) {
                continue;
            }
            for (Ticket<T> ticket : flow.tickets) {
                if (now - ticket.since < patience) {
                    break;
                }
                if (ticket.isRequest) {
                    late.add(ticket);
                }
            }
        }
        for (Ticket<T> ticket : late) {
            Flow<T> flow = Objects.requireNonNull(ticket.flow);

            remove(flow, ticket, true, now);
            rejected.accept(ticket.task());
        }
    }

    private void remove(Flow<T> flow, Ticket<T> ticket, boolean isRejected, long now) {
        flow.remove(ticket);
        memory -= ticket.memory();
        countWait(flow, now - ticket.since, isRejected, now);
        if (flow.tickets.isEmpty()) {
            rotation.remove(flow);
            scheduler.allowance(flow.id).remove(flow);
            rest(flow, now);
        }
    }

    private void rest(Flow<T> flow, long now) {
        busy.remove(flow.id);
        flow.lastUsed = now;
        idle.put(flow.id, flow);
        forgetIdle(now);
    }

    private void countWait(Flow<T> flow, long nanos, boolean isRejected, long now) {
        if (recentWaits(flow, now).left(nanos, isRejected)) {
            flow.lastCounted = now;
        }
        flow.ofClass.left(nanos, isRejected);
    }

    /** A class with limits takes tickets also while nothing delays it, so its flow can outlive its counts. */
    private Waits recentWaits(Flow<T> flow, long now) {
        if (now - flow.lastCounted > IDLE_NANOS) {
            flow.waits.reset();
        }
        return flow.waits;
    }

    private void forgetIdle(long now) {
        while (idle.size() > MOST_IDLE_FLOWS
                || (!idle.isEmpty() && now - idle.firstEntry().getValue().lastUsed > IDLE_NANOS)) {
            idle.pollFirstEntry();
        }
    }

    /** The flows that had a ticket in the last minute. */
    public List<Map.Entry<FlowId, Waits>> flows(long now) {
        forgetIdle(now);
        return Stream.concat(busy.values().stream(), idle.values().stream())
                .map(flow -> Map.entry(flow.id, recentWaits(flow, now)))
                .toList();
    }

    boolean isIdle() {
        return busy.isEmpty();
    }

    Rotation<T> rotation() {
        return rotation;
    }
}
