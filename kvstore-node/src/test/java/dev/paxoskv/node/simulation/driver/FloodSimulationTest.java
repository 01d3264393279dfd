package dev.paxoskv.node.simulation.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares a {@link FloodRun} with and without the scheduler, in simulated time. */
@Tag("full")
class FloodSimulationTest {
    @BeforeAll
    static void muteNodeLog() {
        NodeLog.mute();
    }

    @AfterAll
    static void restoreNodeLog() {
        NodeLog.restore();
    }

    @Test
    void aFloodKeepsItsThroughputAndStarvesNoClientOfAnyMember() {
        BiFunction<Long, Boolean, Outcome> run = new SimulatedClasses(List.of()).runs(FloodRun.class);
        for (long seed = 1; seed <= Cluster.NODES; seed++) {
            Map<String, Long> fair = run.apply(seed, false).events();
            Map<String, Long> plain = run.apply(-seed, false).events();

            assertThat(fair).doesNotContainKey("failed");
            assertThat(fair.get("flood")).isGreaterThan(plain.getOrDefault("flood", 0L) * 3 / 4);
            for (String quiet : List.of("quiet0", "quiet1", "quiet2")) {
                assertThat(fair.get(quiet))
                        .as("%s of seed %d", quiet, seed)
                        .isGreaterThan(4 * plain.getOrDefault(quiet, 0L));
            }
        }
    }
}
