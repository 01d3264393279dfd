package dev.paxoskv.operator.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the planner in a simulated Kubernetes with a simulated PaxosKV cluster and random faults. Users change the spec, and
 * scale the StatefulSet manually. Pods crash, and volumes and nodes are lost. Operators crash between any two changes, or
 * act on outdated observations.
 *
 * <p>The operator must never cause the loss of the quorum, delete the disk of a member, or create two clusters. When the
 * faults end, the cluster must reach the desired state.
 *
 * <p>Each run uses the same seeds. The full tier adds new ones, which it prints. {@code -Dplanner.seeds=100000} runs more
 * seeds. {@code -Dplanner.seed=7} runs only this seed.
 */
@Tag("ci")
class PlannerSimulationTest {

    private static final boolean FULL_TIER = "full".equals(System.getProperty("test.tier"));
    private static final int SEEDS = Integer.getInteger("planner.seeds", FULL_TIER ? 2500 : 500);
    private static final int SEEDS_TO_FIND_A_MISTAKE = Math.max(SEEDS, 2500);
    private static final int NEW_SEEDS = 500;

    @Test
    void convergesForFixedSeeds() {
        Long only = Long.getLong("planner.seed");
        SimRun.Tally tally = run(only == null ? LongStream.range(0, SEEDS) : LongStream.of(only));
        if (only == null) {
            assertThat(tally.actions.keySet())
                    .as("the simulation covers all changes")
                    .containsAll(Changes.names());
            assertThat(tally.unrecoverable).isLessThan(tally.reachedGoal / 10);
        }
    }

    @Test
    @Tag("full")
    void convergesForNewSeeds() {
        long first = ThreadLocalRandom.current().nextLong(SEEDS, 1L << 40);
        System.out.println("new seeds of the planner: " + first + " to " + (first + NEW_SEEDS - 1));
        SimRun.Tally _ = run(LongStream.range(first, first + NEW_SEEDS));
    }

    /** Runs one simulation for each seed, up to the third failure. */
    private static SimRun.Tally run(LongStream seeds) {
        SimRun.Tally tally = new SimRun.Tally();
        List<String> failures = seeds.mapToObj(seed -> SimRun.failure(seed, new Planner(), tally))
                .flatMap(Optional::stream)
                .limit(3)
                .toList();
        assertThat(String.join("\n\n", failures)).isEmpty();
        return tally;
    }

    /** Members without TLS and members that require it cannot connect, so the rollout would never end. */
    @Test
    @Tag("full")
    void detectsSkippedTlsStage() {
        assertThat(LongStream.range(0, SEEDS_TO_FIND_A_MISTAKE)
                        .mapToObj(seed ->
                                SimRun.failure(seed, seen -> seen.intent().tls()))
                        .flatMap(Optional::stream)
                        .findFirst())
                .isPresent();
    }

    /**
     * Checks that the simulation detects wrong planners. {@link LateDeletionTest} covers the excluded mistake, because
     * random simulations rarely reach it.
     */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CLAIMS_NOT_MARKED")
    @Tag("full")
    void detectsEveryMistake(Mistake mistake) {
        Planner wrong = mistake.planner();
        Optional<String> failure = LongStream.range(0, SEEDS_TO_FIND_A_MISTAKE)
                .mapToObj(seed -> SimRun.failure(seed, wrong))
                .flatMap(Optional::stream)
                .findFirst();
        assertThat(failure).as("failure caused by %s", mistake).isPresent();
    }
}
