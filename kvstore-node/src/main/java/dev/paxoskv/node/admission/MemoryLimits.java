package dev.paxoskv.node.admission;

import dev.paxoskv.node.memory.MemoryPlan;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The memory limits for the requests and responses of a port.
 *
 * @param requests memory of the requests, from their first byte until they have their turn
 * @param arrival the time in which a request has to arrive
 * @param answers memory of the answers that clients have not read
 */
public record MemoryLimits(Ledger requests, Duration arrival, UnreadAnswers answers) {
    /** The time in which a request has to arrive at a node. */
    public static final Duration ARRIVAL = Duration.ofMinutes(1);

    /** @param requestBytes the size of each pool, because clients send much before they can be stopped */
    public MemoryLimits(LongSupplier requestBytes, Duration arrival, UnreadAnswers answers) {
        this(new Ledger(requestBytes, requestBytes, System::nanoTime), arrival, answers);
    }

    /** The limits of a node, for one port. Of the requests, the plan counts the decoded ones with its queues. */
    public static MemoryLimits ofPort() {
        return new MemoryLimits(() -> MemoryPlan.ofProcess().requestBytes() * 3 / 4, ARRIVAL, new UnreadAnswers());
    }

    /** The limit for an answer that is converted to JSON as a whole. */
    public static int forJson() {
        return MemoryPlan.ofProcess().jsonBytes();
    }
}
