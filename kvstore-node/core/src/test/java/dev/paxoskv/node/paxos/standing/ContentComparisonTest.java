package dev.paxoskv.node.paxos.standing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.ContentComparison.Hash;
import dev.paxoskv.node.paxos.standing.Exclusion.Cause;
import java.util.List;
import org.junit.jupiter.api.Test;

class ContentComparisonTest {
    private static final Hash RIGHT = new Hash(7, 1);
    private static final Hash WRONG = new Hash(7, 2);

    private final TestMember a = new TestMember(1, TestMember.voters(3));
    private final TestMember b = new TestMember(2, TestMember.voters(3));
    private final TestMember c = new TestMember(3, TestMember.voters(3));

    @Test
    void oneAgainstOneStopsBothAlsoAfterARestart() {
        dispute();
        a.restart();
        for (TestMember each : List.of(a, b)) {
            assertThat(each.cause()).contains(Cause.DIVERGED);
            assertThat(each.standing.verdict().isDisputed()).isTrue();
            assertThat(each.standing.verdict().corrupt(each.id)).containsExactly(a.id, b.id);
        }
    }

    @Test
    void aDifferenceWaitsForAConnectedWitnessButNotForever() {
        b.meet(c);
        dispute();
        for (int second = 1; second < ContentComparison.WITNESS_SECONDS; second++) {
            b.standing.content().tick();
        }
        assertThat(b.cause()).isEmpty();
        assertThat(b.standing.verdict().isDisputed()).isTrue();

        b.standing.content().tick();
        assertThat(b.cause()).contains(Cause.DIVERGED);
    }

    @Test
    void aWitnessThatLeavesEndsTheWaitAndOnlyItsHashEndsTheTie() {
        b.meet(c);
        dispute();
        b.standing.disconnected(c.id);
        assertThat(b.cause()).contains(Cause.DIVERGED);

        b.meet(c);
        hear(b, c);
        assertThat(b.cause()).contains(Cause.DIVERGED);
        publish(c, RIGHT);
        assertThat(b.cause()).isEmpty();
    }

    @Test
    void aMemberThatStartsTiedAsksForARound() {
        dispute();
        for (TestMember each : List.of(a, c)) {
            each.restart();
            each.standing.rounds().heard(b.id, each.standing.rounds().progress());
            each.standing.rounds().tick(7, 60);
            each.standing.rounds().tick(7, 60);
        }
        assertThat(a.standing.rounds().open()).isPresent();
        assertThat(c.standing.rounds().open()).isEmpty();
    }

    @Test
    void aThirdMemberDecides() {
        dispute();
        publish(c, RIGHT);
        assertThat(List.of(b, c)).allMatch(each -> each.cause().isEmpty());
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
        assertThat(List.of(a, b, c)).allMatch(each -> each.standing.verdict().awaitsConfirmation());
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
    void theOnlyVoterServesAgainstItsLearner() {
        TestMember voter = new TestMember(1, TestMember.voters(1));
        TestMember learner = new TestMember(2, TestMember.voters(1));
        voter.meet(learner);
        voter.standing.content().hashed(RIGHT);
        learner.standing.content().hashed(WRONG);
        hear(voter, learner);
        hear(learner, voter);
        voter.restart();
        assertThat(voter.cause()).isEmpty();
        assertThat(learner.cause()).contains(Cause.DIVERGED);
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
