package dev.paxoskv.node.paxos.preference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class LeaderPreferenceTest {
    private PreferringCluster cluster = new PreferringCluster(1, 2, 0, 0);

    @AfterEach
    void checkTheHistory() {
        cluster.script.finish();
    }

    @Test
    void movesOnceToTheHighestPriorityAfterACalmTime() {
        cluster.priorities[1] = 1;
        assertThat(cluster.run(30)).isEqualTo(2);
        assertThat(cluster.run(20)).isZero();
        assertThat(cluster.run(900)).isZero();
        assertThat(cluster.transfers).isOne();
    }

    @Test
    void equalPrioritiesMoveNothing() {
        cluster.priorities[2] = 2;
        assertThat(cluster.run(900)).isEqualTo(2);
        assertThat(cluster.transfers).isZero();
    }

    @Test
    void theNextBestLeadsDuringADrain() {
        cluster.priorities[1] = 1;
        cluster.run(60);
        cluster.script.transfer("drain", 0, 2);
        cluster.run(10);
        cluster.crash(0);
        assertThat(cluster.run(60)).isOne();
        cluster.restart(0);
        assertThat(cluster.run(30)).isOne();
        assertThat(cluster.run(30)).isZero();
    }

    @Test
    void aManualTransferHoldsForTenMinutes() {
        cluster.priorities[1] = 1;
        cluster.run(60);
        cluster.script.transfer("manual", 0, 2);
        assertThat(cluster.run(590)).isEqualTo(2);
        assertThat(cluster.run(40)).isZero();
        assertThat(cluster.transfers).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void nothingMovesWhileAVoterKeepsRestarting(int node) {
        for (int i = 0; i < 20; i++) {
            cluster.restart(node);
            cluster.run(10 + i % 3 * 10);
        }
        assertThat(cluster.transfers).isZero();
        assertThat(cluster.run(60)).isZero();
    }

    @Test
    void aMemberThatCrashesAsTheLeaderWaitsLongerEachTime() {
        for (int seconds = 0; seconds < 7200; seconds += 10) {
            if (cluster.run(10) == 0) {
                cluster.crash(0);
                assertThat(cluster.run(30)).isPositive();
                cluster.restart(0);
            }
        }
        assertThat(cluster.transfers).isEqualTo(5);
        assertThat(cluster.run(7800)).isZero();

        cluster.crash(0);
        cluster.run(30);
        cluster.restart(0);
        assertThat(cluster.run(60)).as("after an hour as the leader").isZero();
    }

    @Test
    void failedTransfersBecomeRare() {
        cluster.script.hold(envelope -> envelope.message() instanceof Message.TimeoutNow);
        assertThat(cluster.run(3600)).isEqualTo(2);
        assertThat(cluster.transfers).isEqualTo(5);
    }

    @Test
    void aSlowDiskDoesNotGetTheLeadership() {
        cluster.priorities[0] = 0;
        cluster.script.slowDisk(0, true);
        cluster.run(600);
        cluster.priorities[0] = 2;
        assertThat(cluster.run(1200)).isEqualTo(2);
        assertThat(cluster.transfers).isZero();
        cluster.script.slowDisk(0, false);
        assertThat(cluster.run(1200)).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aSuccessorMustReachAsManyMembersAsTheLeader(int links) {
        MemberId self = new MemberId(1);
        MemberId other = new MemberId(2);
        LeaderPreference preference = new LeaderPreference();
        List<MemberId> targets = new ArrayList<>();
        for (long now = 0; now <= LeaderPreference.CALM; now += 10_000) {
            preference
                    .observe(
                            now,
                            self,
                            new Ballot(1, self),
                            List.of(self, other),
                            List.of(
                                    new LeaderPreference.Voter(self, 0, now, 2, true),
                                    new LeaderPreference.Voter(other, 1, now, links, true)))
                    .ifPresent(targets::add);
        }
        assertThat(targets).hasSize(links - 1);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void settlesOnTheBestMemberAfterRandomFaults(long seed) {
        cluster = new PreferringCluster(seed, 3, 2, 2, 0, 0);
        SplittableRandom random = new SplittableRandom(seed);
        for (int i = 0; i < 10; i++) {
            int node = random.nextInt(5);
            cluster.script.loss(random.nextInt(10));
            cluster.crash(node);
            cluster.run(random.nextInt(80));
            cluster.restart(node);
            cluster.run(random.nextInt(80));
        }
        cluster.script.loss(0);
        assertThat(cluster.run(2000)).isZero();
        cluster.script.mark();
        cluster.run(700);
        assertThat(cluster.script.leaderships()).isZero();
    }
}
