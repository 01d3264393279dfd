package dev.paxoskv.node.paxos.standing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.standing.Exclusion.Cause;
import dev.paxoskv.node.simulation.Tier;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ComparisonTest {
    private final TestMember a = new TestMember(1, TestMember.voters(3));
    private final TestMember b = new TestMember(2, TestMember.voters(3));
    private final TestMember c = new TestMember(3, TestMember.voters(3));

    static LongStream seeds() {
        return LongStream.range(0, Tier.size(100, 1000));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aHandshakeFindsAForkOfAnyAgeAndNoOtherDifference(long seed) {
        SplittableRandom dice = new SplittableRandom(seed);
        long common = length(dice);
        List.of(a, b, c).forEach(member -> member.apply(1, common));
        a.apply(0, dice.nextInt(2));
        a.apply(2, length(dice));
        for (int terms = dice.nextInt(1, 8); terms > 0; terms--) {
            b.apply(0, dice.nextInt(1, 4));
            b.apply(3, length(dice));
            if (dice.nextBoolean()) {
                b.restart();
            }
        }
        if (dice.nextBoolean()) {
            b.apply(3, a.slot);
        } else {
            a.apply(2, b.slot);
        }
        a.restart();

        c.meet(a);
        c.meet(b);
        assertThat(List.of(a, b, c))
                .allMatch(member -> member.standing.verdict().equals(Verdict.IN));

        a.meet(b);
        assertThat(a.cause()).contains(Cause.DIVERGED);
        assertThat(b.cause())
                .as("a member from before the fork confirms no side")
                .contains(Cause.DIVERGED);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void oneHistoryRaisesNoAlarmAfterCrashesAndSnapshots(long seed) {
        SplittableRandom dice = new SplittableRandom(seed);
        long[] commands = dice.longs(3000, 0, 1 + dice.nextInt(1, 40)).toArray();
        long[] hashes = new long[commands.length + 1];
        for (int i = 0; i < commands.length; i++) {
            hashes[i + 1] = commands[i] == 0 ? hashes[i] : hashes[i] * 31 + commands[i];
        }
        List<TestMember> both = List.of(a, b);
        Standing.State[] saved = {Standing.State.empty(), Standing.State.empty()};
        for (int step = 0; step < 100; step++) {
            int who = dice.nextInt(2);
            TestMember member = both.get(who);
            int distance = dice.nextInt(1 << dice.nextInt(10));
            int action = dice.nextInt(5);
            if (action == 0) {
                saved[who] = member.standing.state();
            } else if (action <= 2) {
                member.slot = Math.clamp(member.slot + (action == 1 ? -distance : distance), 0, commands.length);
                member.hash = hashes[(int) member.slot];
                if (action == 1) {
                    member.standing = member.start(saved[who]);
                } else {
                    member.standing.comparison().loaded(new Digest(member.slot, member.hash));
                }
            } else {
                Arrays.stream(commands).skip(member.slot).limit(distance).forEach(command -> member.apply(command, 1));
            }
            a.meet(b);
            assertThat(both).allMatch(each -> each.standing.verdict().equals(Verdict.IN));
        }
    }

    private static long length(SplittableRandom dice) {
        return 1 + dice.nextLong(1L << dice.nextInt(16));
    }

    @Test
    void aBranchOfOnlyNoOpsIsAForkToo() {
        a.apply(1, 10_000);
        b.apply(1, 20);
        b.apply(0, 1);
        a.meet(b);
        assertThat(b.cause()).contains(Cause.DIVERGED);
    }

    @Test
    void theSideWithAMajorityServesWhileItHasIt() {
        fork();
        assertThat(a.cause()).contains(Cause.DIVERGED);
        assertThat(b.cause()).isEmpty();
        assertThat(a.standing.verdict().corrupt(a.id)).containsExactly(a.id);
        assertThat(b.standing.verdict().corrupt(b.id)).containsExactly(a.id);

        b.standing.disconnected(c.id);
        b.standing.acceptedBy(c.id);
        assertThat(b.cause()).as("the member may have returned with other data").contains(Cause.DIVERGED);
        b.meet(c);
        assertThat(b.cause()).isEmpty();
    }

    @Test
    void oneMemberAgainstAnotherIsUnconfirmedUntilAThirdTakesASide() {
        a.apply(1, 5);
        b.apply(2, 5);
        a.meet(b);
        for (TestMember each : List.of(a, b)) {
            assertThat(each.standing.verdict()).matches(Verdict::isDisputed).matches(Verdict::awaitsConfirmation);
            assertThat(each.standing.verdict().toString()).contains("It may be right");
        }

        c.apply(2, 5);
        c.meet(b);
        c.meet(a);
        assertThat(b.standing.verdict().isDisputed()).isFalse();
        assertThat(a.standing.verdict().isDisputed()).isTrue();
        assertThat(a.standing.verdict().awaitsConfirmation()).isFalse();
        assertThat(a.standing.verdict().toString()).contains("A majority contradicts");
    }

    @Test
    void anotherCauseNeitherHidesADisputeNorWaitsForItsEnd() {
        fork();
        a.standing.retire();
        assertThat(a.standing.verdict().isDisputed()).isTrue();
        assertThat(a.standing.verdict().awaitsConfirmation()).isFalse();
    }

    @Test
    void aDifferenceSurvivesRestartsAndEndsWithTheRemoval() {
        fork();
        a.restart();
        b.restart();
        assertThat(a.cause()).contains(Cause.DIVERGED);
        assertThat(b.standing.verdict().differing()).containsExactly(a.id);

        b.standing.configured(List.of(b.configuration.after(new Change.Remove(a.id))));
        assertThat(b.standing.verdict()).isEqualTo(Verdict.IN);
    }

    @Test
    void aDifferenceEndsWhenAReplayGivesTheRightState() {
        fork();
        a.slot = 0;
        a.hash = 0;
        a.restart();
        a.apply(2, 5);
        a.meet(b);
        assertThat(a.standing.verdict()).isEqualTo(Verdict.IN);
        assertThat(b.standing.verdict()).isEqualTo(Verdict.IN);
    }

    @Test
    void aMemberThatLagsComparesWhenItGetsToTheSlot() {
        for (int i = 0; i < 1000; i++) {
            b.apply(2, 1);
            a.standing.comparison().heard(b.id, List.of(b.standing.comparison().newest()));
        }
        a.apply(2, 3);
        assertThat(a.cause()).isEmpty();
        a.apply(1, 1);
        assertThat(a.cause()).contains(Cause.DIVERGED);
    }

    @Test
    void theSavedDigestsHaveALimit() {
        for (int i = 0; i < 10_000; i++) {
            a.apply(i % 2, 3);
        }
        assertThat(a.standing.state().comparison().digests()).hasSizeLessThan(512 + Long.SIZE);
    }

    private void fork() {
        a.apply(1, 5);
        b.apply(2, 5);
        c.apply(2, 5);
        b.meet(c);
        a.meet(b);
    }
}
