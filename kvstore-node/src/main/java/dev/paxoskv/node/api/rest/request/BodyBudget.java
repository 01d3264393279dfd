package dev.paxoskv.node.api.rest.request;

import dev.paxoskv.node.api.limits.MemoryLimits;
import dev.paxoskv.node.memory.MemoryPlan;
import dev.paxoskv.node.scope.Budget;
import jakarta.inject.Singleton;
import java.time.Duration;

/** The limits for request bodies while they arrive: a memory budget for all connections together, and a timeout. */
@Singleton
public final class BodyBudget extends Budget {
    private final Duration arrival;

    public BodyBudget() {
        super(MemoryPlan.ofProcess()::requestBytes);
        arrival = MemoryLimits.ARRIVAL;
    }

    public BodyBudget(long bytes, Duration arrival) {
        super(bytes);
        this.arrival = arrival;
    }

    /** The time in which a body has to arrive. */
    public Duration arrival() {
        return arrival;
    }
}
