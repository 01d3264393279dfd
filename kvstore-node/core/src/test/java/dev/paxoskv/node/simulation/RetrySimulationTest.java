package dev.paxoskv.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client retries its writes in a session, under all faults of the simulator. */
@Tag("ci")
class RetrySimulationTest {
    private static final long SEEDS = Long.getLong("simulation.retries.seeds", Tier.size(8, 300));

    @Test
    void eachWriteTakesEffectOnce() {
        long repeated = 0;
        for (long seed = 1; seed <= SEEDS; seed++) {
            try {
                repeated += Simulation.runWithRetries(seed);
            } catch (Violation violation) {
                throw new AssertionError("seed " + seed, violation);
            }
        }
        assertThat(repeated).as("retries that got a stored result").isGreaterThan(SEEDS);
    }
}
