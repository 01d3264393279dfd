package dev.paxoskv.node.simulation.driver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.simulation.Seeds;
import dev.paxoskv.node.simulation.Tier;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Runs {@link Seeds} of the driver simulator. {@code simulation.driver.seeds} sets their number,
 * {@code simulation.driver.from} the first one. {@code simulation.driver.seed} runs a single seed and prints its trace.
 */
class DriverSimulationTest {
    private static final String PROPERTY = "simulation.driver";

    /** Seeds that are a multiple of this number run twice. Both runs must be identical. */
    private static final int REPLAY_EVERY = 10;

    private final BiFunction<Long, Boolean, Outcome> run = new SimulatedClasses(List.of()).runs();

    @BeforeAll
    static void muteNodeLog() {
        NodeLog.mute();
    }

    @AfterAll
    static void restoreNodeLog() {
        NodeLog.restore();
    }

    @Test
    void everySeedHoldsAndReplays() {
        Long single = Long.getLong(PROPERTY + ".seed");
        if (single != null) {
            Outcome outcome = run.apply(single, true);
            outcome.notes().forEach(System.out::println);
            check(outcome);
            return;
        }
        Statistics statistics = new Statistics();
        Seeds.of(PROPERTY, Tier.size(15, 20), 10).forEach(seed -> {
            Outcome outcome = run.apply(seed, false);
            check(outcome);
            statistics.add(outcome);
            if (seed % REPLAY_EVERY == 0) {
                assertThat(run.apply(seed, false))
                        .as("the second run of seed %d", seed)
                        .isEqualTo(outcome);
            }
        });
        System.out.println(statistics);
        assertThat(statistics.undecided)
                .as("histories that exceeded the checker's budget")
                .isLessThanOrEqualTo(statistics.runs / 100);
    }

    private static void check(Outcome outcome) {
        if (!outcome.oracle().isEmpty()) {
            throw new AssertionError("""
                    seed %d: %s
                    Replay it with a trace:
                      ./mvnw test -pl kvstore-node -Dtest=DriverSimulationTest -D%s.seed=%d""".formatted(outcome.seed(), outcome.violation(), PROPERTY, outcome.seed()));
        }
    }

    /** Counts what the seeds did. */
    private static final class Statistics {
        private long runs;
        private long steps;
        private long calls;
        private long faults;
        private long installs;
        private long undecided;
        private long slowest;

        void add(Outcome outcome) {
            runs++;
            steps += outcome.steps();
            calls += outcome.calls();
            faults += outcome.faults();
            installs += outcome.installs();
            undecided += outcome.undecided();
            slowest = Math.max(slowest, outcome.recoveryMillis());
        }

        @Override
        public String toString() {
            return ("%d seeds on the real driver: %d steps of threads, %d requests of clients, %d faults, %d snapshots"
                            + " installed, %d histories undecided, slowest recovery %d ms")
                    .formatted(runs, steps, calls, faults, installs, undecided, slowest);
        }
    }
}
