package dev.paxoskv.node.simulation;

import java.util.function.LongFunction;

/**
 * Runs a seed. Returns the name of the oracle that found a violation; empty if there is none. For callers that load the
 * simulator with another class loader.
 */
public final class Seed implements LongFunction<String> {

    public Seed() {}

    @Override
    public String apply(long seed) {
        Violation violation = Simulation.run(seed).violation();
        return violation == null ? "" : violation.oracle();
    }
}
