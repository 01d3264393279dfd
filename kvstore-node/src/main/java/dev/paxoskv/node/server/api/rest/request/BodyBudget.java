package dev.paxoskv.node.server.api.rest.request;

import dev.paxoskv.node.server.admission.MemoryLimits;
import dev.paxoskv.node.server.admission.UnreadAnswers;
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
