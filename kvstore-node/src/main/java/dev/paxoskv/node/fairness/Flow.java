package dev.paxoskv.node.fairness;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/** The waiting work of one {@link FlowId} in one {@link Lane}. */
final class Flow<T> {
    private static final long NEWEST_FIRST_NANOS = 250_000_000;
    private static final int SOME_GIVEN_UP = 4;

    final FlowId id;
    final Lane<T> lane;
    final long number;
    final SequencedSet<Ticket<T>> tickets = new LinkedHashSet<>();
    final Waits waits = new Waits();
    final Waits ofClass;
    long memory;
    long lastUsed;

    // For the Rotation: its weight, the virtual times of its turn, and what its work has cost beyond the estimates.
    int weight;
    long start;
    long finish;
    long debt;

    private long newestFirstUntil;
    private int givenUp;

    Flow(FlowId id, Lane<T> lane, long number, Waits ofClass, long now) {
        this.id = id;
        this.lane = lane;
        this.number = number;
        this.ofClass = ofClass;
        newestFirstUntil = now;
    }

    /**
     * The ticket to start next. While requests outwait their clients, the oldest one is about to be given up too, and starting
     * it would waste the turn.
     */
    Ticket<T> head(long now) {
        Ticket<T> oldest = tickets.getFirst();
        return oldest.isRequest && givenUp >= SOME_GIVEN_UP && newestFirstUntil - now > 0 ? tickets.getLast() : oldest;
    }

    boolean isSmall() {
        return tickets.size() == 1 && tickets.getFirst().cost <= Cost.SMALL;
    }

    /** A ticket is about to leave without having started. */
    void givesUp(Ticket<T> ticket, long now) {
        if (ticket.isRequest && tickets.size() > 1 && ticket.equals(tickets.getFirst())) {
            givenUp = newestFirstUntil - now > 0 ? Math.min(SOME_GIVEN_UP, givenUp + 1) : 1;
            newestFirstUntil = now + NEWEST_FIRST_NANOS;
        }
    }
}
