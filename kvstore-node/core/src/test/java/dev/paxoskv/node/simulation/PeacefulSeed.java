package dev.paxoskv.node.simulation;

import java.util.function.LongFunction;

/** Runs a seed without faults. Returns the name of the oracle that found a violation; empty if there is none. */
public final class PeacefulSeed implements LongFunction<String> {

    public PeacefulSeed() {}

    @Override
    public String apply(long seed) {
        Violation violation = PeacefulRun.run(seed).violation();
        return violation == null ? "" : violation.oracle();
    }
}
