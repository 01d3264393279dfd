package dev.paxoskv.node.simulation.driver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.simulation.Seeds;
import dev.paxoskv.node.simulation.Tier;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the {@link Seeds} {@code simulation.housekeeping} of {@link HousekeepingRun}. */
@Tag("ci")
class HousekeepingTest {
    @BeforeAll
    static void muteNodeLog() {
        NodeLog.mute();
    }

    @AfterAll
    static void restoreNodeLog() {
        NodeLog.restore();
    }

    @Test
    void writesContinueAndTheLeaderStays() {
        BiFunction<Long, Boolean, Outcome> run = new SimulatedClasses(List.of()).runs(HousekeepingRun.class);
        List<String> violations = Seeds.of(
                        "simulation.housekeeping", Tier.size(1, 4) * HousekeepingRun.STORIES.size(), 0)
                .mapToObj(seed -> run.apply(seed, false))
                .filter(outcome -> !outcome.oracle().isEmpty())
                .map(outcome -> "seed " + outcome.seed() + ", " + outcome.violation())
                .toList();
        assertThat(violations).isEmpty();
    }
}
