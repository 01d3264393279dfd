package dev.paxoskv.node.server.fairness;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.SequencedSet;

/** The waiting work of one {@link FlowId} in one {@link Lane}. Its connections take turns. */
final class Flow<T> {
    final FlowId id;
    final Lane<T> lane;
    final long number;

    /** In the order of their arrival. */
    final SequencedSet<Ticket<T>> tickets = new LinkedHashSet<>();

    final Waits waits = new Waits();
    final Waits ofClass;
    private final LinkedHashMap<Object, SequencedSet<Ticket<T>>> ofConnections = new LinkedHashMap<>();
    long memory;
    long lastUsed;
    long lastCounted;

    // For the Rotation: its weight, the virtual times of its turn, and what its work has cost beyond the estimates.
    int weight;
    long start;
    long finish;
    long debt;

    Flow(FlowId id, Lane<T> lane, long number, Waits ofClass) {
        this.id = id;
        this.lane = lane;
        this.number = number;
        this.ofClass = ofClass;
    }

    void add(Ticket<T> ticket) {
        tickets.add(ticket);
        ofConnections
                .computeIfAbsent(ticket.connection, _ -> new LinkedHashSet<>())
                .add(ticket);
        memory += ticket.memory();
    }

    void remove(Ticket<T> ticket) {
        boolean hadTurn = ofConnections.size() > 1 && ticket.equals(head());
        SequencedSet<Ticket<T>> own = Objects.requireNonNull(ofConnections.get(ticket.connection));
        own.remove(ticket);
        tickets.remove(ticket);
        memory -= ticket.memory();
        if (own.isEmpty()) {
            ofConnections.remove(ticket.connection);
        } else if (hadTurn) {
            ofConnections.putLast(ticket.connection, own);
        }
    }

    /** The ticket to start next. */
    Ticket<T> head() {
        return (ofConnections.size() == 1 ? tickets : ofConnections.firstEntry().getValue()).getFirst();
    }

    boolean isSmall() {
        return tickets.size() == 1 && tickets.getFirst().cost <= Cost.SMALL;
    }
}
