package dev.paxoskv.node.paxos.standing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.ContentComparison.Hash;
import dev.paxoskv.node.paxos.standing.Exclusion.Cause;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContentComparisonTest {
    private static final Hash RIGHT = new Hash(7, 1);
    private static final Hash WRONG = new Hash(7, 2);

    private final TestMember a = new TestMember(1, TestMember.voters(3));
    private final TestMember b = new TestMember(2, TestMember.voters(3));
    private final TestMember c = new TestMember(3, TestMember.voters(3));

    @Test
    void oneAgainstOneIsAnAlarmThatStopsOnlySnapshotsAlsoAfterARestart() {
        dispute();
        a.restart();
        for (TestMember each : List.of(a, b)) {
            assertThat(each.cause()).isEmpty();
            assertThat(each.standing.verdict().isDisputed()).isTrue();
            assertThat(each.standing.verdict().corrupt(each.id)).containsExactly(a.id, b.id);
        }
    }

    @Test
    void aThirdMemberDecides() {
        dispute();
        publish(c, RIGHT);
        assertThat(a.cause()).contains(Cause.DIVERGED);
        assertThat(a.standing.verdict().awaitsConfirmation()).isFalse();
        assertThat(List.of(a, b, c))
                .allMatch(each -> each.standing.verdict().corrupt(each.id).equals(List.of(a.id)));

        b.standing.disconnected(c.id);
        hear(b, a);
        assertThat(b.standing.verdict().isDisputed()).isFalse();
    }

    @Test
    void neitherALearnerNorAThirdHashDecides() {
        dispute();
        b.standing.content().heard(new MemberId(4), WRONG);
        publish(c, new Hash(7, 3));
        assertThat(List.of(a, b, c))
                .allMatch(each ->
                        each.cause().isEmpty() && each.standing.verdict().isDisputed());
    }

    @Test
    void theOnlyVoterDoesNotOutvoteItsLearner() {
        ContentComparison learner =
                new ContentComparison(b.id, ContentComparison.State.EMPTY, side -> side.contains(a.id));
        learner.hashed(RIGHT);
        learner.heard(a.id, WRONG);
        assertThat(learner.trust()).isEqualTo(Verdict.Trust.UNCONFIRMED);
        learner.heard(c.id, WRONG);
        assertThat(learner.trust()).isEqualTo(Verdict.Trust.OUTVOTED);
    }

    @Test
    void aDisputeEndsWithALaterAgreement() {
        dispute();
        publish(a, new Hash(8, 5));
        assertThat(a.standing.verdict().isDisputed()).isTrue();
        publish(b, new Hash(8, 5));
        assertThat(List.of(a, b)).allMatch(each -> each.standing.verdict().equals(Verdict.IN));
    }

    @Test
    void aConcessionEndsTheDisputeAndARemovalTheAlarm() {
        dispute();
        b.standing.content().concedes(a.id, true);
        assertThat(b.standing.verdict().corrupt(b.id)).containsExactly(a.id);
        b.standing.configured(List.of(b.configuration.after(new Change.Remove(a.id))));
        assertThat(b.standing.verdict()).isEqualTo(Verdict.IN);
    }

    @Test
    void onlyTheHashOfTheMajorityOrAnAdministratorEndsAnExclusion() {
        dispute();
        publish(c, RIGHT);
        a.restart();
        a.standing.content().hashed(WRONG);
        a.standing.content().hashed(new Hash(8, RIGHT.value()));
        assertThat(a.cause()).contains(Cause.DIVERGED);
        assertThat(a.start(a.standing.state().readmitted(Cause.DIVERGED)).verdict())
                .isEqualTo(Verdict.IN);

        a.standing.content().hashed(RIGHT);
        assertThat(a.standing.verdict()).isEqualTo(Verdict.IN);
    }

    /** The damaged members even agree with each other. */
    @ParameterizedTest
    @CsvSource({"3, 0", "2, 1", "3, 1", "4, 2", "5, 2"})
    void noOrderOfEventsTakesAHealthyMemberOut(int voters, int damaged) {
        SplittableRandom dice = new SplittableRandom(voters);
        List<TestMember> all = IntStream.rangeClosed(1, voters)
                .mapToObj(id -> new TestMember(id, TestMember.voters(voters)))
                .toList();
        for (int step = 0; step < 5000; step++) {
            int who = dice.nextInt(voters);
            TestMember member = all.get(who);
            TestMember other = all.get((who + dice.nextInt(1, voters)) % voters);
            long revision = step / 100 + dice.nextLong(1, 3);
            switch (dice.nextInt(20)) {
                case 0 -> member.restart();
                case 1 -> member.standing.disconnected(other.id);
                case 2, 3, 4 ->
                    member.standing.content().hashed(new Hash(revision, who < damaged ? -revision : revision));
                default -> hear(member, other);
            }
            if (who >= damaged) {
                assertThat(member.cause()).isEmpty();
                assertThat(member.standing.verdict().suspects()).allMatch(id -> id.value() <= damaged);
            }
        }
        assertThat(all.subList(0, damaged)).allMatch(each -> each.cause().isPresent() == (2 * damaged < voters));
    }

    private void dispute() {
        publish(a, WRONG);
        publish(b, RIGHT);
    }

    private void publish(TestMember member, Hash hash) {
        member.standing.content().hashed(hash);
        for (TestMember other : List.of(a, b, c)) {
            if (!other.equals(member)) {
                hear(other, member);
            }
        }
    }

    private static void hear(TestMember receiver, TestMember sender) {
        receiver.standing
                .content()
                .heard(sender.id, sender.standing.content().own().orElse(null));
    }
}
