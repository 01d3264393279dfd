package dev.paxoskv.node.simulation.driver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.simulation.Seeds;
import dev.paxoskv.node.simulation.Tier;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Runs {@link Seeds} of the driver simulator. {@code simulation.driver.seeds} sets their number,
 * {@code simulation.driver.from} the first one. {@code simulation.driver.seed} runs a single seed and prints its trace.
 * The same properties with {@code simulation.churn} select the seeds of {@link ChurnRun}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
class DriverSimulationTest {
    private static final String PROPERTY = "simulation.driver";
    private static final String CHURN = "simulation.churn";

    /** Seeds that are a multiple of this number run twice. Both runs must be identical. */
    private static final int REPLAY_EVERY = 10;

    private final SimulatedClasses classes = new SimulatedClasses(List.of());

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
        Statistics statistics = runSeeds(classes.runs(), PROPERTY, Seeds.of(PROPERTY, Tier.size(15, 20), 10));

        assertThat(statistics.undecided)
                .as("histories that exceeded the checker's budget")
                .isLessThanOrEqualTo(statistics.runs / 100);
    }

    @Test
    void everySeedHoldsWithChangingMembersLeasesAndCompaction() {
        Statistics statistics = runSeeds(classes.runs(ChurnRun.class), CHURN, Seeds.of(CHURN, Tier.size(2, 20), 10));

        if (statistics.runs > 1) {
            assertThat(statistics.events)
                    .containsEntry("membership changes", 6 * statistics.runs)
                    .containsKeys("deletes", "short leases", "long leases", "revocations", "compactions");
        }
    }

    @Test
    void everySeedHoldsWithDemotions() {
        String property = "simulation.standby";
        Statistics statistics =
                runSeeds(classes.runs(ChurnRun.WithDemotions.class), property, Seeds.of(property, Tier.size(1, 10), 5));

        assertThat(statistics.events).containsEntry("membership changes", 12 * statistics.runs);
    }

    @Test
    void everySeedHoldsWithAFaultDuringALargeSnapshot() {
        String property = "simulation.transfer";
        LongStream seeds = Seeds.of(property, Tier.size(1, 3) * TransferRun.CASES, 0);
        Statistics statistics = runSeeds(classes.runs(TransferRun.class), property, seeds);

        assertThat(statistics.installs).isGreaterThanOrEqualTo(statistics.runs);
    }

    private static Statistics runSeeds(BiFunction<Long, Boolean, Outcome> run, String property, LongStream seeds) {
        Statistics statistics = new Statistics();
        Long single = Long.getLong(property + ".seed");
        (single == null ? seeds : LongStream.of(single)).forEach(seed -> {
            Outcome outcome = run.apply(seed, single != null);
            outcome.notes().forEach(System.out::println);
            check(outcome, property);
            statistics.add(outcome);
            if (single == null && seed % REPLAY_EVERY == 0) {
                assertThat(run.apply(seed, false))
                        .as("the second run of seed %d", seed)
                        .isEqualTo(outcome);
            }
        });
        System.out.println(statistics);
        return statistics;
    }

    private static void check(Outcome outcome, String property) {
        if (!outcome.oracle().isEmpty()) {
            throw new AssertionError("""
                    seed %d: %s
                    Replay it with a trace:
                      ./mvnw test -pl kvstore-node -Dtest=DriverSimulationTest -D%s.seed=%d""".formatted(outcome.seed(), outcome.violation(), property, outcome.seed()));
        }
    }

    /** Counts what the seeds did. */
    private static final class Statistics {
        private final Map<String, Long> events = new TreeMap<>();
        private long runs;
        private long steps;
        private long calls;
        private long faults;
        private long installs;
        private long undecided;
        private long slowest;

        void add(Outcome outcome) {
            runs++;
            outcome.events().forEach((name, count) -> events.merge(name, count, Long::sum));
            steps += outcome.steps();
            calls += outcome.calls();
            faults += outcome.faults();
            installs += outcome.installs();
            undecided += outcome.undecided();
            slowest = Math.max(slowest, outcome.recoveryMillis());
        }

        @Override
        public String toString() {
            String common =
                    "%d seeds on the real driver: %d steps of threads, %d requests of clients, %d faults, %d snapshots installed, "
                            .formatted(runs, steps, calls, faults, installs);
            return common
                    + (events.isEmpty()
                            ? "%d histories undecided, slowest recovery %d ms".formatted(undecided, slowest)
                            : events.toString());
        }
    }
}
