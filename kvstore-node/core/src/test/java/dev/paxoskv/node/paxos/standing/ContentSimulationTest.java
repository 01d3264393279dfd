package dev.paxoskv.node.paxos.standing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.standing.ContentComparison.Hash;
import dev.paxoskv.node.paxos.standing.Verdict.Trust;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lets members scan, probe, disconnect and restart in a seeded order. The damaged members even agree with each other. */
class ContentSimulationTest {
    private static final int SEEDS = 40;
    private static final int STEPS = 1500;

    private List<TestMember> all = List.of();
    private int damaged;

    @ParameterizedTest
    @CsvSource({"3, 0", "2, 1", "3, 1", "4, 1", "4, 2", "5, 2"})
    void afterAnyFaultsOnlyAHealthyMajorityServes(int voters, int damagedVoters) {
        for (int seed = 0; seed < SEEDS; seed++) {
            found(voters, damagedVoters);
            SplittableRandom dice = new SplittableRandom(seed);
            for (int step = 0; step < STEPS; step++) {
                TestMember member = all.get(dice.nextInt(voters));
                TestMember other = another(member, dice);
                switch (dice.nextInt(20)) {
                    case 0 -> member.restart();
                    case 1 -> member.standing.disconnected(other.id);
                    case 2 -> member.meet(other);
                    case 3 -> pass(member, dice.nextInt(2 * ContentComparison.WITNESS_SECONDS));
                    case 4, 5, 6 -> scan(member, step / 100 + dice.nextLong(1, 3));
                    default -> hear(member, other);
                }
                if (!isDamaged(member)) {
                    assertThat(member.standing.verdict().trust()).isNotEqualTo(Trust.OUTVOTED);
                    assertThat(member.standing.verdict().suspects()).allMatch(id -> id.value() <= damaged);
                }
            }
            eachPair(TestMember::meet);
            all.forEach(each -> scan(each, STEPS));
            eachPair(ContentSimulationTest::hear);

            for (TestMember each : all) {
                assertThat(each.cause().isEmpty())
                        .as("seed %d, member %s serves", seed, each.id)
                        .isEqualTo(!isDamaged(each) && 2 * damaged < voters);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"3, 1", "4, 1", "5, 2"})
    void aConnectedHealthyMajorityServesInEveryOrderOfScans(int voters, int damagedVoters) {
        for (int seed = 0; seed < SEEDS; seed++) {
            found(voters, damagedVoters);
            eachPair(TestMember::meet);
            SplittableRandom dice = new SplittableRandom(seed);
            for (int step = 0; step < STEPS; step++) {
                TestMember member = all.get(dice.nextInt(voters));
                switch (dice.nextInt(10)) {
                    case 0 -> scan(member, step / 100 + 1);
                    case 1 -> pass(member, 1);
                    default -> hear(member, another(member, dice));
                }
                assertThat(isDamaged(member) || member.cause().isEmpty())
                        .as("seed %d, step %d", seed, step)
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"3, 1, 2", "5, 1, 3", "5, 2, 4"})
    void withoutTheDecidingVotersNeitherSideServes(int voters, int damagedVoters, int running) {
        found(voters, damagedVoters);
        all = all.subList(0, running);
        eachPair(TestMember::meet);
        all.forEach(each -> scan(each, 1));
        eachPair(ContentSimulationTest::hear);
        assertThat(all).allMatch(each -> each.cause().isPresent());
    }

    private void found(int voters, int damagedVoters) {
        damaged = damagedVoters;
        all = IntStream.rangeClosed(1, voters)
                .mapToObj(id -> new TestMember(id, TestMember.voters(voters)))
                .toList();
    }

    private boolean isDamaged(TestMember member) {
        return member.id.value() <= damaged;
    }

    private TestMember another(TestMember member, SplittableRandom dice) {
        return all.get((all.indexOf(member) + dice.nextInt(1, all.size())) % all.size());
    }

    private void eachPair(BiConsumer<TestMember, TestMember> step) {
        all.forEach(one -> all.stream().filter(other -> !other.equals(one)).forEach(other -> step.accept(one, other)));
    }

    private void scan(TestMember member, long revision) {
        member.standing.content().hashed(new Hash(revision, isDamaged(member) ? -revision : revision));
    }

    private static void pass(TestMember member, int seconds) {
        for (int second = 0; second < seconds; second++) {
            member.standing.content().tick();
        }
    }

    private static void hear(TestMember receiver, TestMember sender) {
        receiver.standing
                .content()
                .heard(sender.id, sender.standing.content().own().orElse(null));
    }
}
