package dev.paxoskv.node.api.rest;

import dev.paxoskv.node.api.limits.MemoryBudget;
import jakarta.inject.Singleton;
import java.time.Duration;

/** The limits for request bodies while they arrive: a memory budget for all connections together, and a timeout. */
@Singleton
final class BodyBudget extends MemoryBudget {
    private final Duration arrival;

    BodyBudget() {
        arrival = Duration.ofMinutes(1);
    }

    BodyBudget(long bytes, Duration arrival) {
        super(bytes);
        this.arrival = arrival;
    }

    /** The time in which a body has to arrive. */
    Duration arrival() {
        return arrival;
    }
}
