package dev.paxoskv.node.simulation.driver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.simulation.Seeds;
import dev.paxoskv.node.simulation.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the {@link Seeds} {@code simulation.slow} of {@link SlowRun}, and prints the simulated times. {@code
 * simulation.slow.hardware} keeps only the seeds whose {@link Hardware} matches this regular expression.
 */
@Tag("ci")
class SlowHardwareTest {
    @BeforeAll
    static void muteNodeLog() {
        NodeLog.mute();
    }

    @AfterAll
    static void restoreNodeLog() {
        NodeLog.restore();
    }

    @Test
    void electionsWritesAndLeasesKeepTheirTimeLimits() {
        BiFunction<Long, Boolean, Outcome> run = new SimulatedClasses(List.of()).runs(SlowRun.class);
        String wanted = System.getProperty("simulation.slow.hardware", ".*");
        Map<String, LongSummaryStatistics> times = new TreeMap<>();
        List<String> violations = new ArrayList<>();
        Seeds.of("simulation.slow", Tier.size(1, 4) * Hardware.values().length, 0)
                .filter(seed -> Hardware.of(seed).name().matches(wanted))
                .mapToObj(seed -> run.apply(seed, false))
                .forEach(outcome -> {
                    outcome.events()
                            .forEach((what, millis) -> times.computeIfAbsent(
                                            Hardware.of(outcome.seed()) + " " + what, _ -> new LongSummaryStatistics())
                                    .accept(millis));
                    if (!outcome.oracle().isEmpty()) {
                        violations.add("seed " + outcome.seed() + ", "
                                + outcome.violation().lines().findFirst().orElseThrow());
                    }
                });
        times.forEach((what, millis) ->
                System.out.printf("%-40s mean %6.0f ms, maximum %6d ms%n", what, millis.getAverage(), millis.getMax()));
        violations.forEach(System.out::println);
        assertThat(violations).isEmpty();

        assertThat(times).isNotEmpty();
    }
}
