package dev.paxoskv.node.server.fairness;

import dev.paxoskv.node.statemachine.command.RequestClass;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The lanes of a node, and the classes that they share. After each change, the driver starts what {@link Lane#next} returns.
 * Unless the scheduler is idle, the driver also calls {@link #tick} every 100 ms, and with classes every few milliseconds.
 *
 * <p>The clock must be monotonic. It should agree with those of the other members: see {@link DelayWindow}.
 *
 * @param <T> the task of a ticket
 */
public final class Scheduler<T> {
    /** Keeps the writes in flight below the number and the size that the core accepts. */
    private static final long MOST_WRITE_WINDOW = 14 << 20;

    private static final int RESERVED_TASKS = 32;
    private static final int LOOP_TASKS = 8;
    private static final long LOOP_BUDGET = 512 << 10;
    private static final int PATIENCE_OF_LISTS = 2;
    private static final long EXPIRY_NANOS = 100_000_000;

    /** The counts outlive their classes, as metrics do. Further names count as no class. */
    private static final int MOST_SERIES = 2048;

    private final List<Lane<T>> lanes = new ArrayList<>();
    private final DelayWindow writes;
    private final Allowance<T> unlimited = new Allowance<>();
    private final Map<Series, Waits> counts = new LinkedHashMap<>();
    private Map<String, Allowance<T>> allowances = new LinkedHashMap<>();
    private long expired;

    /** What is counted together. The class is empty for requests without one. */
    public record Series(Work work, String requestClass) {}

    /**
     * Creates an idle scheduler.
     *
     * @param queueBytes the core's limit for the commands that wait for a slot
     * @param listThreads the number of threads for long reads
     * @param patience how long a request waits for a lane that stands still, or for the limit of its class
     */
    public Scheduler(long queueBytes, int listThreads, long patience, long now) {
        writes = new DelayWindow(Math.min(MOST_WRITE_WINDOW, queueBytes / 2), patience, now);
        expired = now;
        for (Work work : Work.values()) {
            counts.put(new Series(work, ""), new Waits());
            lanes.add(
                    switch (work) {
                        case WRITES -> new Lane<>(this, work, writes, 4 * queueBytes, patience, now);
                        case RESERVED ->
                            new Lane<>(this, work, new TaskWindow(RESERVED_TASKS, 0), queueBytes, patience, now);
                        case READS, EVENTS ->
                            new Lane<>(
                                    this, work, new TaskWindow(LOOP_TASKS, LOOP_BUDGET), 2 * queueBytes, patience, now);
                        case LISTS ->
                            new Lane<>(
                                    this,
                                    work,
                                    new TaskWindow(listThreads, 0),
                                    2 * queueBytes,
                                    PATIENCE_OF_LISTS * patience,
                                    now);
                    });
        }
    }

    @SuppressWarnings("EnumOrdinal") // the list is built from the same enum
    public Lane<T> lane(Work work) {
        return lanes.get(work.ordinal());
    }

    /** Takes the current classes. They also apply to the work that waits. */
    public void follow(List<RequestClass> classes, long now) {
        Map<String, Allowance<T>> removed = allowances;
        allowances = new LinkedHashMap<>();
        for (RequestClass rule : classes) {
            Allowance<T> allowance = Objects.requireNonNullElseGet(removed.remove(rule.name()), Allowance::new);
            allowance.follow(rule, now);
            allowances.put(rule.name(), allowance);
        }
        removed.values().forEach(allowance -> allowance.follow(null, now));
    }

    /** Lets limited classes continue, and rejects the requests that have waited for too long. */
    public void tick(long now, Consumer<T> rejected) {
        allowances.values().forEach(allowance -> allowance.release(now));
        if (now - expired >= EXPIRY_NANOS) {
            expired = now;
            lanes.forEach(lane -> lane.expire(now, rejected));
        }
    }

    /** Whether no ticket waits. */
    public boolean isIdle() {
        return lanes.stream().allMatch(Lane::isIdle);
    }

    /** The current limit for the cost of the writes in flight. */
    public long writeWindow() {
        return writes.limit();
    }

    /** The counts in the order of their creation, without the first {@code known} ones. */
    public List<Map.Entry<Series, Waits>> counts(int known) {
        return known == counts.size()
                ? List.of()
                : counts.entrySet().stream().skip(known).toList();
    }

    Allowance<T> allowance(FlowId flow) {
        return allowances.getOrDefault(flow.requestClass(), unlimited);
    }

    Waits waits(Work work, String requestClass) {
        Series own = new Series(work, requestClass);
        boolean fits = counts.size() < MOST_SERIES || counts.containsKey(own);
        return counts.computeIfAbsent(fits ? own : new Series(work, ""), _ -> new Waits());
    }
}
