package dev.paxoskv.node.fairness;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/** The waiting work of one {@link FlowId} in one {@link Lane}. */
final class Flow<T> {
    final FlowId id;
    final Lane<T> lane;
    final long number;
    final SequencedSet<Ticket<T>> tickets = new LinkedHashSet<>();
    final Waits waits = new Waits();
    final Waits ofClass;
    final Overrun overrun;
    long memory;
    long lastUsed;
    boolean hasQueuedSeveral;
    long lastCounted;

    // For the Rotation: its weight, the virtual times of its turn, and what its work has cost beyond the estimates.
    int weight;
    long start;
    long finish;
    long debt;

    Flow(FlowId id, Lane<T> lane, long number, Waits ofClass, Overrun overrun) {
        this.id = id;
        this.lane = lane;
        this.number = number;
        this.ofClass = ofClass;
        this.overrun = overrun;
    }

    /** The ticket to start next. */
    Ticket<T> head(long now) {
        Ticket<T> oldest = tickets.getFirst();
        return overrun.isStale(oldest, now) ? tickets.getLast() : oldest;
    }

    boolean isSmall() {
        return tickets.size() == 1 && tickets.getFirst().cost <= Cost.SMALL;
    }
}
