package dev.paxoskv.node.undo;

import dev.paxoskv.node.statemachine.command.RequestSize;

/**
 * The size of some steps as a request. Plans use the default limits, so that each member and client decides alike.
 *
 * @param bytes of the keys and values
 */
public record PlanSize(long steps, long bytes) {
    public static final PlanSize EMPTY = new PlanSize(0, 0);

    public PlanSize plus(Step step) {
        return new PlanSize(steps + 1, bytes + step.size());
    }

    /** Whether the steps are written together. One step is never divided, whatever its size. */
    public boolean isOneTransaction() {
        return fits(RequestSize.DEFAULT);
    }

    /** The same for other limits. */
    public boolean fits(RequestSize limits) {
        return steps <= 1 || (steps <= limits.operations() && bytes <= limits.bytes());
    }
}
