package dev.paxoskv.node.simulation.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.simulation.ClaimSeed;
import dev.paxoskv.node.simulation.PeacefulSeed;
import dev.paxoskv.node.simulation.RetrySeed;
import dev.paxoskv.node.simulation.Seed;
import dev.paxoskv.node.simulation.Simulation;
import dev.paxoskv.node.simulation.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Puts each defect into every node. An oracle must find it within a limited number of seeds. Prints the oracle and the seed.
 * If an assertion of the product is first, the search runs again without assertions, because they would hide a blind oracle.
 */
@Tag("full")
class MutationTest {
    private static final long SEEDS = Long.getLong("simulation.mutation.seeds", 1000);
    private static final String WITHOUT_ASSERTIONS = "without assertions";

    private static final LongFunction<String> INTACT = remembering(new Seed());
    private static final LongFunction<String> INTACT_PEACEFUL = remembering(new PeacefulSeed());

    /** Runs each seed once, because many defects are found with the same seeds. */
    static LongFunction<String> remembering(LongFunction<String> run) {
        Map<Long, String> oracles = new HashMap<>();
        return seed -> oracles.computeIfAbsent(seed, run::apply);
    }

    static Stream<Mutation> mutations() {
        return all().stream();
    }

    static List<Mutation> all() {
        return List.of(
                new Mutation("value not recovered", "defect 1", (g, s) -> new PhaseOneDefects.ValueNotRecovered()),
                new Mutation(
                        "promise overwrites the accepted ballot",
                        "defect 2",
                        (g, s) -> new PhaseOneDefects.PromiseOverwritesAccepted()),
                new Mutation("unchecked commit", "defect 3, rule 6", PhaseTwoDefects.IndexAloneIsBelieved::new, 5),
                new Mutation(
                        "no member finishes the writes of a dead leader",
                        "defect 4",
                        (g, s) -> new ElectionDefects.NoLeaderIsElected()),
                new Mutation("amnesia: promises not written", "defect 5", (g, s) -> DiskDefects.NotWritten.promises()),
                new Mutation("amnesia: accepts not written", "defect 5", (g, s) -> DiskDefects.NotWritten.accepts()),
                new Mutation(
                        "amnesia: restart forgets accepted entries",
                        "defect 5",
                        (g, s) -> new DiskDefects.AcceptedForgotten()),
                new Mutation(
                        "ballot used again after a restart", "defect 6", (g, s) -> new DiskDefects.PromiseForgotten()),
                new Mutation("votes counted by reply", "defect 7", PhaseTwoDefects.VotesCountedByReply::new),
                new Mutation("promises counted by reply", "defect 7", PhaseOneDefects.PromisesCountedByReply::new),
                new Mutation("a retry is a new command", "defect 8", (g, s) -> new PhaseTwoDefects.RetriesAreNew(), 5),
                new Mutation(
                        "repeated commands applied again",
                        "defect 8, rule 9",
                        (g, s) -> new PhaseTwoDefects.CommandsForgotten()),
                new Mutation("local reads", "defect 9", (g, s) -> new ReadDefects.LocalReads()),
                new Mutation("slow catch-up", "defect 10", (g, s) -> new PhaseTwoDefects.SlowCatchUp(), 4),
                new Mutation("dueling proposers", "defect 11", (g, s) -> new ElectionDefects.NeverQuorumConnected()),
                new Mutation("gaps stay open", "defect 12", (g, s) -> new PhaseTwoDefects.GapsStayOpen()),
                new Mutation("promise before it is durable", "rule 5", (g, s) -> DiskDefects.LeavesEarly.promises()),
                new Mutation(
                        "prepare before the proposer's promise is durable",
                        "rule 5",
                        (g, s) -> DiskDefects.LeavesEarly.ownPromises()),
                new Mutation("vote before it is durable", "rule 5", (g, s) -> DiskDefects.LeavesEarly.votes()),
                new Mutation(
                        "leader's own vote before it is durable",
                        "rule 5",
                        (g, s) -> DiskDefects.LeavesEarly.ownVotes()),
                new Mutation("acknowledged without a majority", "rule 5", PhaseTwoDefects.ChosenWhenProposed::new),
                new Mutation(
                        "late completion counts for a later value",
                        "rule 5",
                        (g, s) -> new DiskDefects.LateCompletionReleasesVote(),
                        392),
                new Mutation("failed sync ignored", "rule 5", (g, s) -> new DiskDefects.FailedSyncIgnored(), 2),
                new Mutation(
                        "promise omits accepted entries",
                        "rule 3",
                        (g, s) -> new PhaseOneDefects.PromiseOmitsEntries()),
                new Mutation(
                        "promise counts with its first chunk",
                        "rule 3",
                        (g, s) -> new PhaseOneDefects.FirstChunkIsEnough()),
                new Mutation("ballot raised without Phase 1", "rule 1", PhaseOneDefects.OwnPromiseIsEnough::new),
                new Mutation("rejections ignored", "rule 2", (g, s) -> new ElectionDefects.IgnoresRejections(), 3788),
                new Mutation(
                        "read index before a slot of the leader's ballot",
                        "rule 8 (i)",
                        ReadDefects.BeforeOwnBallot::new,
                        123),
                new Mutation(
                        "read index of an earlier read", "rule 8 (ii)", (g, s) -> new ReadDefects.IndexOfEarlierRead()),
                new Mutation("no heartbeat round", "rule 8 (iii)", ReadDefects.NoRound::new, 46),
                new Mutation(
                        "heartbeat of a preempted leader acknowledged",
                        "rule 8 (iii)",
                        (g, s) -> new ReadDefects.AcknowledgesPreemptedLeaders(),
                        248),
                new Mutation("read index not applied", "rule 8 (iv)", (g, s) -> new ReadDefects.NotApplied()),
                new Mutation(
                        "foreign messages accepted",
                        "rules 11 and 13",
                        ElectionDefects.AcceptsForeignMessages::new,
                        2));
    }

    static Stream<MembershipDefects.Defect> sourceDefects() {
        return Stream.of(MembershipDefects.all(), List.of(ReadDefects.confirmedBeforeOwnBallot()), TimeDefects.all())
                .flatMap(List::stream);
    }

    /** Returns the runs of the mutation with a name, in the classes of a {@link PatchedCore}. */
    public static final class ByName implements Function<String, LongFunction<String>> {
        @Override
        public LongFunction<String> apply(String name) {
            return runs(all().stream()
                    .filter(mutation -> mutation.name().equals(name))
                    .findFirst()
                    .orElseThrow());
        }
    }

    private static LongFunction<String> runs(Mutation mutation) {
        return seed -> {
            Violation violation = Simulation.run(seed, mutation.defect()).violation();
            return violation == null ? "" : violation.oracle();
        };
    }

    @ParameterizedTest
    @MethodSource("mutations")
    @SuppressWarnings("unchecked") // the class is loaded anew, and its interface is the JDK's
    void findsMutation(Mutation mutation) {
        String name = mutation.name();
        if (isAssertion(search(name, mutation.source(), mutation.firstSeed(), INTACT, runs(mutation)))) {
            PatchedCore core = new PatchedCore(List.of());
            core.disableAssertions();
            Function<String, LongFunction<String>> byName = core.create(ByName.class, Function.class);
            assertThat(search(name, WITHOUT_ASSERTIONS, mutation.firstSeed(), INTACT, byName.apply(name)))
                    .isNotEqualTo(Violation.ASSERTION);
        }
    }

    @ParameterizedTest
    @MethodSource("sourceDefects")
    void findsSourceDefect(MembershipDefects.Defect defect) {
        requireFound(defect, INTACT, Seed.class);
    }

    static Stream<MembershipDefects.Defect> peaceDefects() {
        return PeaceDefects.all().stream();
    }

    @ParameterizedTest
    @MethodSource("peaceDefects")
    void findsDefectWithoutFaults(MembershipDefects.Defect defect) {
        requireFound(defect, INTACT_PEACEFUL, PeacefulSeed.class);
    }

    static Stream<MembershipDefects.Defect> claimDefects() {
        return MembershipDefects.ofClaims().stream();
    }

    @ParameterizedTest
    @MethodSource("claimDefects")
    void findsDoubleClaim(MembershipDefects.Defect defect) {
        requireFound(defect, new ClaimSeed(), ClaimSeed.class);
    }

    @Test
    void findsDefectsOfClientSessions() {
        for (MembershipDefects.Defect defect : RetryDefects.all()) {
            requireFound(defect, new RetrySeed(), RetrySeed.class);
        }
    }

    static void requireFound(
            MembershipDefects.Defect defect,
            LongFunction<String> intact,
            Class<? extends LongFunction<String>> kind,
            Class<?>... libraries) {
        LongFunction<?> run = new PatchedCore(defect.patches(), libraries).create(kind, LongFunction.class);
        if (isAssertion(search(defect.name(), defect.rule(), defect.firstSeed(), intact, run))) {
            PatchedCore core = new PatchedCore(defect.patches(), libraries);
            core.disableAssertions();
            LongFunction<?> again = core.create(kind, LongFunction.class);
            assertThat(search(defect.name(), WITHOUT_ASSERTIONS, defect.firstSeed(), intact, again))
                    .isNotEqualTo(Violation.ASSERTION);
        }
    }

    private static boolean isAssertion(Object oracle) {
        return Violation.ASSERTION.equals(oracle);
    }

    /** Returns the first oracle that finds the defect. */
    private static Object search(
            String name, String source, long first, LongFunction<String> intact, LongFunction<?> run) {
        for (long seed = first; seed < first + SEEDS; seed++) {
            Object oracle = run.apply(seed);
            // "simulator" is a run that lost too many disks to continue, which says nothing about the defect
            if (!"".equals(oracle) && !"simulator".equals(oracle) && "".equals(intact.apply(seed))) {
                System.out.printf("%-58s %-20s found by \"%s\" with seed %d%n", name, source, oracle, seed);
                return oracle;
            }
        }
        throw new AssertionError("%s (%s) was not found with %d seeds".formatted(name, source, SEEDS));
    }
}
