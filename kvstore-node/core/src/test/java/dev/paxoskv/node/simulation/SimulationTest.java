package dev.paxoskv.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.simulation.clients.Newcomers;
import dev.paxoskv.node.simulation.faults.Fault;
import dev.paxoskv.node.simulation.faults.Tamper;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the simulator with {@link Seeds}. The properties {@code simulation.seeds} and {@code simulation.from} set their
 * number and the first one. {@code simulation.seed} runs a single seed, and {@code simulation.trace=true} prints its
 * trace. For runs without faults, use {@code simulation.peace.seeds}, {@code simulation.peace.from} and {@code
 * simulation.peace.seed}.
 */
@Tag("ci")
class SimulationTest {
    /** One in this many seeds runs twice, and must have the same trace. */
    private static final int REPLAY_EVERY = 5;

    /** Enough seeds for everything that can happen to a claim. */
    private static final int CLAIM_SEEDS = 15;

    private static final boolean TRACE = Boolean.getBoolean("simulation.trace");

    @Test
    void everySeedHoldsAndReplays() {
        Long single = Long.getLong("simulation.seed");
        if (single != null) {
            check(single);
            return;
        }
        Statistics statistics = new Statistics();
        Seeds.of("simulation", Tier.size(50, 100), 100).forEach(seed -> statistics.add(check(seed)));
        System.out.println(statistics);
        assertThat(statistics.undecided).as("undecided histories").isLessThanOrEqualTo(statistics.runs / 100);
    }

    /** Without faults, no request fails while members and leaders change. */
    @Test
    void nothingFailsInPeace() {
        Long single = Long.getLong("simulation.peace.seed");
        if (single != null) {
            checkPeaceful(single);
            return;
        }
        Statistics statistics = new Statistics();
        Seeds.of("simulation.peace", Tier.size(8, 15), 15).forEach(seed -> statistics.add(checkPeaceful(seed)));
        System.out.println("without faults: " + statistics);
    }

    /** {@code simulation.claims.from} and {@code simulation.claims.seeds} select the seeds. */
    @Test
    void oneDirectoryClaimsAReservedMember() {
        Map<Newcomers.Event, Integer> events = new TreeMap<>();
        long[] seeds =
                Seeds.of("simulation.claims", Tier.size(CLAIM_SEEDS, 40), 40).toArray();
        for (long seed : seeds) {
            int keptLines = TRACE ? Integer.MAX_VALUE : replays(seed) ? 0 : Trace.COUNT;
            Simulation.WithClaims run = Simulation.runWithClaims(seed, keptLines);
            run.result().lines().forEach(System.out::println);
            assertThat(run.result().violation()).as("seed %d with claims", seed).isNull();
            if (replays(seed)) {
                assertThat(Simulation.runWithClaims(seed, 0).result().hash())
                        .isEqualTo(run.result().hash());
            }
            run.events().forEach((event, count) -> events.merge(event, count, Integer::sum));
        }
        System.out.println(seeds.length + " seeds with claims: " + events);
        if (seeds.length >= CLAIM_SEEDS) {
            assertThat(events).containsOnlyKeys(Newcomers.Event.values());
        }
    }

    /** {@code simulation.demotions.from} and {@code simulation.demotions.seeds} select the seeds. */
    @Test
    void votersBecomeLearnersAndReturn() {
        long[] seeds = Seeds.of("simulation.demotions", Tier.size(15, 60), 60).toArray();
        Map<Long, String> violations = new TreeMap<>();
        int demotions = 0;
        for (long seed : seeds) {
            Simulation.WithDemotions run = Simulation.runWithDemotions(seed, TRACE ? Integer.MAX_VALUE : Trace.COUNT);
            run.result().lines().forEach(System.out::println);
            Violation violation = run.result().violation();
            if (violation != null) {
                violations.put(seed, violation.toString());
            }
            demotions += run.demotions();
        }
        System.out.println(seeds.length + " seeds with " + demotions + " demotions");
        assertThat(violations).as("violations by seed").isEmpty();
        assertThat(demotions).isGreaterThanOrEqualTo(seeds.length / 2);
    }

    private static boolean replays(long seed) {
        return seed % REPLAY_EVERY == 0;
    }

    private static Simulation.Result run(
            long seed,
            LongFunction<Simulation.Result> plain,
            LongFunction<Simulation.Result> hashed,
            LongFunction<Simulation.Result> traced) {
        return (TRACE ? traced : replays(seed) ? hashed : plain).apply(seed);
    }

    private static Simulation.Result checkPeaceful(long seed) {
        Simulation.Result result = run(seed, PeacefulRun::run, PeacefulRun::runHashed, PeacefulRun::runTraced);
        result.lines().forEach(System.out::println);
        Violation violation = result.violation();
        if (violation != null) {
            throw new AssertionError("""
                    seed %d without faults: %s
                    Replay it with its trace:
                      ./mvnw test -pl kvstore-node/core -Dtest=SimulationTest#nothingFailsInPeace -Dsimulation.peace.seed=%d -Dsimulation.trace=true""".formatted(seed, violation.getMessage(), seed), violation);
        }
        if (replays(seed)) {
            assertThat(PeacefulRun.runHashed(seed).hash())
                    .as("trace hash of the second run of seed %d", seed)
                    .isEqualTo(result.hash());
        }
        return result;
    }

    private static Simulation.Result check(long seed) {
        Simulation.Result result = run(seed, Simulation::run, Simulation::runHashed, Simulation::runTraced);
        if (TRACE) {
            result.lines().forEach(System.out::println);
        }
        Violation violation = result.violation();
        if (violation != null) {
            throw new AssertionError(report(result, violation), violation);
        }
        if (replays(seed)) {
            assertThat(Simulation.runHashed(seed).hash())
                    .as("trace hash of the second run of seed %d", seed)
                    .isEqualTo(result.hash());
        }
        return result;
    }

    private static String report(Simulation.Result result, Violation violation) {
        List<Fault> fewest = Shrinker.shrink(result.seed(), result.faults(), violation.oracle(), Tamper.Factory.NONE);
        return """
                seed %d: %s
                %d of its %d faults are enough to cause it: %s
                Replay it with its trace:
                  ./mvnw test -pl kvstore-node/core -Dtest=SimulationTest -Dsimulation.seed=%d -Dsimulation.trace=true""".formatted(
                        result.seed(),
                        violation.getMessage(),
                        fewest.size(),
                        result.faults().size(),
                        fewest,
                        result.seed());
    }

    /** The totals of all seeds. */
    private static final class Statistics {
        private long runs;
        private long events;
        private long slots;
        private long calls;
        private long undecided;
        private int slowest;

        void add(Simulation.Result result) {
            runs++;
            events += result.events();
            slots += result.chosenSlots();
            calls += result.calls();
            undecided += result.undecided();
            slowest = Math.max(slowest, result.convergenceTicks());
        }

        @Override
        public String toString() {
            return ("%d seeds: %d events, %d slots chosen, %d requests of clients, %d histories undecided,"
                            + " slowest convergence %d ticks")
                    .formatted(runs, events, slots, calls, undecided, slowest);
        }
    }
}
