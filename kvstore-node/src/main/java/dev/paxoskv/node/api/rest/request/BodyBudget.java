package dev.paxoskv.node.api.rest.request;

import dev.paxoskv.node.admission.MemoryLimits;
import dev.paxoskv.node.admission.UnreadAnswers;
import jakarta.inject.Singleton;
import java.time.Duration;

/** The memory limits of the HTTP port, as a bean. */
@Singleton
public final class BodyBudget {
    private final MemoryLimits memory;

    public BodyBudget() {
        memory = MemoryLimits.ofPort();
    }

    public BodyBudget(long bytes, Duration arrival) {
        memory = new MemoryLimits(() -> bytes, arrival, new UnreadAnswers());
    }

    public MemoryLimits memory() {
        return memory;
    }
}
