package dev.paxoskv.node.simulation.mutation;

import dev.paxoskv.node.simulation.faults.Tamper;

/**
 * A defect that wraps the core.
 *
 * @param name a short description
 * @param source the rule that it breaks, or the matching defect of the naive algorithm
 * @param defect creates the defect for one process
 * @param firstSeed the first seed to try; lower seeds do not find the defect
 */
record Mutation(String name, String source, Tamper.Factory defect, long firstSeed) {

    Mutation(String name, String source, Tamper.Factory defect) {
        this(name, source, defect, 1);
    }

    @Override
    public String toString() {
        return name;
    }
}
