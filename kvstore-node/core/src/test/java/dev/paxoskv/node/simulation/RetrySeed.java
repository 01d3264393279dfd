package dev.paxoskv.node.simulation;

import java.util.function.LongFunction;

/** Like {@link Seed}, for a run with a client that retries its writes. */
public final class RetrySeed implements LongFunction<String> {
    public RetrySeed() {}

    @Override
    public String apply(long seed) {
        try {
            Simulation.runWithRetries(seed);
            return "";
        } catch (Violation violation) {
            return violation.oracle();
        }
    }
}
