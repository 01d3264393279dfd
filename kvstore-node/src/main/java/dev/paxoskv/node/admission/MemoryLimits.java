package dev.paxoskv.node.admission;

import dev.paxoskv.node.memory.MemoryPlan;
import dev.paxoskv.node.scope.Budget;
import java.time.Duration;

/**
 * The memory limits for the requests and responses of a port.
 *
 * @param requests memory of the requests that are arriving
 * @param room what large requests wait for; they use it until they have a result
 * @param arrival the time in which a request has to arrive
 * @param answers memory of the answers that clients have not read
 * @param json the size of an answer that is converted to JSON
 */
public record MemoryLimits(Budget requests, Room room, Duration arrival, UnreadAnswers answers, int json) {
    /** The time in which a request has to arrive at a node. */
    public static final Duration ARRIVAL = Duration.ofMinutes(1);

    /** Two thirds of the budget stay for what clients send before they can be stopped. */
    public MemoryLimits(Budget requests, Duration arrival, UnreadAnswers answers, int json) {
        this(requests, new Room(() -> requests.limit() / 3, Long::sum), arrival, answers, json);
    }

    /** The limits of a node, for one port. */
    public static MemoryLimits ofPort() {
        return new MemoryLimits(
                new Budget(MemoryPlan.ofProcess()::requestBytes), ARRIVAL, new UnreadAnswers(), forJson());
    }

    /** The limit for an answer that is converted to JSON. */
    public static int forJson() {
        return MemoryPlan.ofProcess().jsonBytes();
    }
}
