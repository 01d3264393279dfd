package dev.paxoskv.node.simulation;

import java.util.function.LongFunction;

/** Like {@link Seed}, for a run in which members are added before they start. */
public final class ClaimSeed implements LongFunction<String> {

    public ClaimSeed() {}

    @Override
    public String apply(long seed) {
        Violation violation =
                Simulation.runWithClaims(seed, Trace.COUNT).result().violation();
        return violation == null ? "" : violation.oracle();
    }
}
