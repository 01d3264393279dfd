package dev.paxoskv.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client retries its writes in a session, under all faults of the simulator. */
@Tag("ci")
class RetrySimulationTest {
    @Test
    void eachWriteTakesEffectOnce() {
        long repeated = 0;
        long[] seeds = Seeds.of("simulation.retries", Tier.size(8, 300), 0).toArray();
        for (long seed : seeds) {
            try {
                repeated += Simulation.runWithRetries(seed);
            } catch (Violation violation) {
                throw new AssertionError("seed " + seed, violation);
            }
        }
        assertThat(repeated).as("retries that got a stored result").isGreaterThan(seeds.length);
    }
}
