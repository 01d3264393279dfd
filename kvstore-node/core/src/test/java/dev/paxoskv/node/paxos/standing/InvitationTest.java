package dev.paxoskv.node.paxos.standing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.formation.Formation;
import dev.paxoskv.node.paxos.formation.FormationPlan;
import dev.paxoskv.node.paxos.formation.FormationPlan.Mode;
import dev.paxoskv.node.paxos.formation.FormationStatus;
import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.formation.Invitation;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.formation.PeerList;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Member 1 of three was recovered with places for the others. Member 2 judges its answers. */
class InvitationTest {
    private static final ClusterId OLD = new ClusterId(7);
    private static final MemberId SELF = new MemberId(2);
    private static final Membership OWN =
            Membership.of(new Genesis(OLD, 8, new Configuration(1, List.of(voter(1, 1), voter(2, 2), voter(3, 3)))));
    private static final Membership RECOVERED = recovered(1, 2, 3);

    private Standing standing = standing(Standing.State.empty());

    @Test
    void needsAServingNodeThatReplacesThisCluster() {
        assertThat(isInvitedBy(answer(1, RECOVERED))).isTrue();
        assertThat(isInvitedBy(answer(1, RECOVERED).running(false, OLD))).isFalse();
        assertThat(isInvitedBy(answer(1, RECOVERED).running(true, null))).isFalse();
        assertThat(isInvitedBy(answer(1, RECOVERED).running(true, new ClusterId(99))))
                .isFalse();
    }

    @Test
    void needsAnOpenPlaceThatTheRecoveryHasReserved() {
        assertThat(isInvitedBy(answer(1, recovered(1, 3)))).isFalse();
        assertThat(isInvitedBy(answer(1, after(recovered(1), reservation(2))))).isFalse();
        assertThat(isInvitedBy(answer(1, after(RECOVERED, new Change.Remove(new MemberId(12))))))
                .isFalse();
        assertThat(isInvitedBy(answer(1, after(RECOVERED, claim(2))))).isFalse();
        assertThat(isInvitedBy(answer(1, after(RECOVERED, claim(3))))).isTrue();
    }

    @Test
    void aCopyInvitesNobody() {
        assertThat(isInvited(plan(Mode.STATIC, 2), 9, answer(9, RECOVERED))).isFalse();
        assertThat(isInvited(plan(Mode.STATIC, 2), 3, answer(1, RECOVERED).running(false, OLD)))
                .isFalse();
        assertThat(standing.verdict().isOut())
                .as("a reservation is not the place of the copy")
                .isFalse();
        assertThat(isInvitedBy(answer(9, RECOVERED)))
                .as("its host has the member's IP address")
                .isFalse();
    }

    @Test
    void neitherACopyNorAManagedNodeIsInvited() {
        assertThat(isInvited(plan(Mode.STATIC, 9), 1, answer(1, RECOVERED))).isFalse();
        assertThat(isInvited(plan(Mode.MANAGED, 2), 1, answer(1, RECOVERED))).isFalse();
    }

    @Test
    void aNodeWithTheLastCopyOfItsFilesStays() {
        standing.misses("journal");
        assertThat(isInvitedBy(answer(1, RECOVERED))).isFalse();
    }

    @Test
    void aMemberOfAServingMajorityKeepsItsDataInPlace() {
        standing.others().serves();
        IntStream.range(1, OtherClusters.ROUNDS_TO_LAPSE)
                .forEach(_ -> standing.others().nextRound());
        assertThat(isInvitedBy(answer(1, RECOVERED))).isFalse();
        assertThat(Objects.requireNonNull(standing.verdict().exclusion()).text())
                .contains("still had a quorum", "stays in place");
        standing = standing(standing.state());
        assertThat(isInvitedBy(answer(1, RECOVERED))).as("after a restart").isFalse();
    }

    @Test
    void aMemberThatHadLostItsQuorumBeforeIsInvited() {
        standing.others().serves();
        IntStream.range(0, OtherClusters.ROUNDS_TO_LAPSE)
                .forEach(_ -> standing.others().nextRound());
        assertThat(isInvitedBy(answer(1, RECOVERED))).isTrue();
    }

    @Test
    void aReadmittedNodeStays() {
        assertThat(isInvitedBy(answer(1, RECOVERED))).isTrue();
        standing = standing(standing.state().readmitted(Exclusion.Cause.SECOND_CLUSTER));
        assertThat(isInvitedBy(answer(1, RECOVERED))).isFalse();
    }

    @Test
    void aSecondRecoveryGivesWayUntilItHasASecondVoter() {
        Membership second = recovered(2, 1, 3);
        standing = new Standing(
                new MemberId(12), Standing.State.replacing(new OtherClusters.Predecessor(OLD, List.of())), 1, 0);
        standing.configured(List.of(second.latest()));
        standing.answered(plan(Mode.STATIC, 2), answer(2, second).running(false, OLD), "h1:1", answer(1, RECOVERED));
        assertThat(standing.verdict().isOutFor(Exclusion.Cause.SECOND_CLUSTER)).isTrue();
        Membership claimed = after(second, claim(3));
        assertThat(isLone(2, claimed)).isTrue();
        assertThat(isLone(3, claimed)).as("the learner").isFalse();
        assertThat(isLone(2, after(claimed, new Change.Promote(new MemberId(13)))))
                .isFalse();
    }

    @Test
    void anEmptiedNodeAsksAndJoinsOnlyItsInviter() {
        PeerList all = new PeerList(IntStream.of(1, 2, 3)
                .mapToObj(host -> new ListedPeer(host, peer(host), ":2", ":3"))
                .toList());
        Formation invited = new Formation(
                new MemberId(23), new FormationPlan(Mode.STATIC, "n3", 3, all, List.of(), 8), new ClusterId(5));
        invited.accepted(new Invitation(RECOVERED.genesis().cluster(), "h1:1"));

        assertThat(invited.answered(invited.ask().getFirst(), answer(1, RECOVERED)))
                .isEmpty();
        assertThat(invited.ask()).extracting(Formation.Question::address).containsExactly("h1:1");
        assertThat(invited.answered(invited.ask().getFirst(), answer(2, after(recovered(2, 1, 3), claim(3)))))
                .isEmpty();
        assertThat(invited.answered(invited.ask().getFirst(), answer(1, after(RECOVERED, claim(2)))))
                .isEmpty();
        assertThat(invited.ask()).extracting(Formation.Question::address).containsExactly("h1:1", "h2:1");
    }

    @Test
    void anEmptiedNodeFoundsNothingAndIgnoresItsOldCluster() {
        MemberId directory = new MemberId(22);
        assertThat(new Formation(directory, plan(Mode.STATIC, 2), new ClusterId(5)).conclude())
                .isPresent();

        Formation invited = new Formation(directory, plan(Mode.STATIC, 2), new ClusterId(5));
        invited.accepted(new Invitation(RECOVERED.genesis().cluster(), "h1:1"));
        invited.calledBy("h3:1");
        assertThat(invited.conclude()).isEmpty();
        assertThat(invited.ask()).extracting(Formation.Question::address).containsExactly("h1:1");
        assertThat(invited.answered(invited.ask().getFirst(), answer(1, OWN))).isEmpty();
        assertThat(invited.status().phase()).isEqualTo(FormationStatus.Phase.WAITING);
        assertThat(invited.answered(invited.ask().getFirst(), answer(1, after(RECOVERED, claim(2)))))
                .contains(RECOVERED.genesis());
    }

    private static boolean isLone(int host, Membership cluster) {
        FormationPlan plan = plan(Mode.STATIC, host);
        return OtherClusters.isLone(
                plan, Formation.formed(new MemberId(10L + host), plan, cluster).introduction());
    }

    private boolean isInvitedBy(Introduction answer) {
        return isInvited(plan(Mode.STATIC, 2), 1, answer);
    }

    private boolean isInvited(FormationPlan plan, int dialed, Introduction answer) {
        Introduction self = Formation.formed(SELF, plan, OWN).introduction();
        standing.answered(plan, self, peer(dialed), answer);
        return standing.isInvited(plan, self, peer(dialed), answer);
    }

    private static Standing standing(Standing.State saved) {
        Standing started = new Standing(SELF, saved, 1, 0);
        started.configured(List.of(OWN.latest()));
        return started;
    }

    private static Introduction answer(int startedAt, Membership cluster) {
        return Formation.formed(cluster.latest().voters().getFirst(), plan(Mode.STATIC, startedAt), cluster)
                .introduction()
                .running(true, OLD);
    }

    private static FormationPlan plan(Mode mode, int host) {
        return new FormationPlan(
                mode, "n" + host, 1, new PeerList(List.of(new ListedPeer(1, peer(host), ":2", ":3"))), List.of(), 8);
    }

    /** The first host is that of the recovered node. */
    private static Membership recovered(int... hosts) {
        List<Member> members = IntStream.of(hosts)
                .mapToObj(host -> host == hosts[0]
                        ? voter(10 + host, host)
                        : reservation(host).member())
                .toList();
        return Membership.of(new Genesis(new ClusterId(100L + hosts[0]), 8, new Configuration(2, members)));
    }

    private static Membership after(Membership cluster, Change change) {
        return new Membership(cluster.genesis(), cluster.latest().after(change));
    }

    private static Change.Reserve reservation(int host) {
        return new Change.Reserve(new MemberId(10L + host), peer(host), true);
    }

    private static Change claim(int host) {
        return new Change.Claim(voter(10 + host, host), new MemberId(20L + host));
    }

    private static Member voter(int id, int host) {
        return new Member(new MemberId(id), "n" + host, Member.Role.VOTER, peer(host), ":2", ":3");
    }

    private static String peer(int host) {
        return "h" + host + ":1";
    }
}
