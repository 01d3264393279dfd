package dev.paxoskv.node.paxos.formation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.paxoskv.node.paxos.formation.Formation.Question;
import dev.paxoskv.node.paxos.formation.FormationPlan.Mode;
import dev.paxoskv.node.paxos.formation.FormationStatus.Phase;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.Member.Role;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how a node with a new disk reacts to the clusters that it finds. */
class JoiningTest {
    private static final MemberId SELF = new MemberId(4);
    private static final Member FIRST = member(1, "n1", Role.VOTER);
    private static final Genesis GENESIS = new Genesis(new ClusterId(0xc), 8, new Configuration(1, List.of(FIRST)));

    private static final Change.Reserve PLACE = new Change.Reserve(new MemberId(77), "host:3004", true);
    private static final Configuration RESERVED = GENESIS.configuration().after(PLACE);

    private final Formation node = node(Mode.JOIN, "host:3001");

    @Test
    void waitsForAnswerAndReportsItsSeeds() {
        assertThat(node.ask()).extracting(Question::address).containsExactly("host:3001");
        assertThat(node.conclude()).isEmpty();
        assertThat(node.status().phase()).isEqualTo(Phase.WAITING);
        assertThat(node.status().text()).contains("host:3001", "never forms", SELF.toString());
    }

    @Test
    void waitsToBeAddedAndReportsTheCommand() {
        assertThat(learnsOf(configuration(2, List.of(FIRST)))).isEmpty();
        assertThat(node.status().phase()).isEqualTo(Phase.JOINING);
        assertThat(node.status().text()).contains("as member " + SELF, "paxoskv member add host:4004", "does not vote");
    }

    @Test
    void reportsOldMemberWithSameName() {
        learnsOf(configuration(2, List.of(FIRST, member(3, "n4", Role.VOTER))));
        assertThat(node.status().text()).contains("paxoskv member remove " + new MemberId(3));
    }

    @Test
    void asksMembersOfClusterThatItHasFound() {
        learnsOf(configuration(2, List.of(FIRST, member(2, "n2", Role.VOTER))));
        assertThat(node.ask()).extracting(Question::address).containsExactly("host:3001", "host:3002");
    }

    @Test
    void learnerStoresGenesisAndLearnsConfigurations() {
        Configuration latest = configuration(3, List.of(FIRST, member(4, "n4", Role.LEARNER)));
        assertThat(learnsOf(latest)).contains(GENESIS);
        assertThat(node.introduction().membership()).as("not durable yet").isNull();
        node.stored();
        assertThat(node.introduction().membership()).isEqualTo(new Membership(GENESIS, latest));
        assertThat(node.status().phase()).isEqualTo(Phase.FORMED);
        Configuration next = configuration(4, List.of(FIRST, member(4, "n4", Role.VOTER)));
        node.learned(next);
        node.learned(latest);
        assertThat(node.introduction().membership()).isEqualTo(new Membership(GENESIS, next));
    }

    @Test
    void ignoresAnswerOfLaggingMember() {
        learnsOf(configuration(5, List.of(FIRST), SELF));
        assertThat(learnsOf(configuration(4, List.of(FIRST, member(4, "n4", Role.LEARNER)))))
                .isEmpty();
        assertThat(node.status().phase()).isEqualTo(Phase.REMOVED);
        assertThat(node.status().text()).contains("was removed", "empty data directory");
    }

    @Test
    void rejectsVoterThatHasLostItsPromises() {
        assertThat(learnsOf(configuration(5, List.of(FIRST, member(4, "n4", Role.VOTER)))))
                .isEmpty();
        assertThat(node.status().phase()).isEqualTo(Phase.REJECTED);
        assertThat(node.status().text()).contains("has lost the promises", "paxoskv member remove " + SELF);
    }

    @Test
    void foundingMemberThatWasRemovedBeforeItsStartStaysRemoved() {
        Genesis founded =
                new Genesis(new ClusterId(0xd), 8, new Configuration(1, List.of(FIRST, member(4, "n4", Role.VOTER))));
        assertThat(answer(node, new Membership(founded, configuration(2, List.of(FIRST), SELF))))
                .isEmpty();
        assertThat(node.status().phase()).isEqualTo(Phase.REMOVED);
    }

    @Test
    void reportsMemberWithAnotherName() {
        assertThat(learnsOf(configuration(2, List.of(FIRST, member(4, "other", Role.LEARNER)))))
                .isEmpty();
        assertThat(node.status().phase()).isEqualTo(Phase.MISMATCH);
        assertThat(node.status().text()).contains("as other", "is n4");
    }

    @Test
    void joinsClusterThatListsItDespiteOtherClusters() {
        answer(node, Membership.of(new Genesis(new ClusterId(0xd), 8, new Configuration(1, List.of(FIRST)))));
        assertThat(learnsOf(configuration(2, List.of(FIRST, member(4, "n4", Role.LEARNER)))))
                .contains(GENESIS);
    }

    @Test
    void keepsClustersWithOneIdApart() {
        Configuration other = new Configuration(1, List.of(member(9, "n9", Role.VOTER)));
        answer(node, Membership.of(new Genesis(GENESIS.cluster(), 8, other)));
        assertThat(learnsOf(configuration(2, List.of(FIRST, member(4, "n4", Role.LEARNER)))))
                .contains(GENESIS);
    }

    // --- reserved members ---

    @Test
    void takesAReservedIdOnlyWhenItsClaimIsChosen() {
        assertThat(learnsOf(RESERVED)).isEmpty();
        assertThat(node.status().text()).contains("is claiming member " + PLACE.id());
        assertThat(learnsOf(claimedBy(SELF))).contains(GENESIS);
        assertThat(node.member()).isEqualTo(PLACE.id());
        node.stored();
        assertThat(node.introduction().member()).isEqualTo(PLACE.id());
        assertThat(node.introduction().claim(PLACE.member())).isEmpty();
    }

    @Test
    void aSecondDirectoryStaysOutAndSaysWhy() {
        assertThat(learnsOf(claimedBy(new MemberId(5)))).isEmpty();
        assertThat(node.status().phase()).isEqualTo(Phase.TAKEN);
        assertThat(node.status().text())
                .contains("has already started with another directory", "member remove " + PLACE.id());
    }

    @Test
    void aCopyFromBeforeTheClaimDoesNotReturnAsVoter() {
        assertThat(learnsOf(claimedBy(SELF).after(new Change.Promote(PLACE.id()))))
                .isEmpty();
        assertThat(node.status().text()).contains("has lost the promises", "member remove " + PLACE.id());
    }

    @Test
    void aCopyFromBeforeTheClaimDoesNotReturnAsDemotedVoter() {
        assertThat(learnsOf(demoted())).isEmpty();
        assertThat(node.status().text()).contains("has lost the promises");
    }

    @Test
    void aDemotedMemberKeepsItsDirectoryAndAsksForNothing() {
        Member listed = demoted().ofDirectory(SELF).orElseThrow();
        assertThat(claimedBy(SELF).ofDirectory(SELF).orElseThrow().awaitsPromotion())
                .isTrue();
        assertThat(Publication.of(listed).next(listed)).isEmpty();
    }

    private Configuration demoted() {
        return claimedBy(SELF).after(new Change.Promote(PLACE.id())).after(new Change.Demote(PLACE.id()));
    }

    @Test
    void aWipedFounderThatListsOnlyItselfFoundsNothingOnceItIsCalled() {
        Formation founder = node(Mode.STATIC);
        founder.calledBy("host:3001");
        assertThat(founder.conclude()).isEmpty();
        assertThat(founder.ask()).extracting(Question::address).containsExactly("host:3001");
        answer(founder, new Membership(GENESIS, configuration(2, List.of(FIRST, member(3, "n4", Role.VOTER)))));
        assertThat(founder.conclude()).isEmpty();
        assertThat(founder.status().phase()).isEqualTo(Phase.TAKEN);
    }

    @Test
    void hostsMatchRegardlessOfCaseAndFinalDot() {
        PeerList other = new PeerList(List.of(new ListedPeer(1, "HOST.:3001", "", "")));
        assertThat(FormationWorld.list(1).merge(other)).isPresent();
        var claim = new MemberLocations.Claim(SELF, 1, "HOST.:3001", MemberLocations.Origin.UNKNOWN);
        assertThat(new MemberLocations().isMember(claim, "host:3001")).isTrue();
    }

    private static Configuration claimedBy(MemberId directory) {
        Member described = new Member(PLACE.id(), "n4", Role.LEARNER, PLACE.peerAddress(), "host:4004", "host:5004");
        return RESERVED.after(new Change.Claim(described, directory));
    }

    // --- bootstrap ---

    @Test
    void managedNodeIsBootstrappedOnceWithItsOwnId() {
        Formation managed = node(Mode.MANAGED);
        assertThat(managed.ask()).isEmpty();
        assertThat(managed.conclude()).isEmpty();
        assertThat(managed.status().text()).contains("/api/v1/admin/bootstrap", SELF.toString());

        rejected(managed.bootstrap(GENESIS.cluster(), new MemberId(5)), "this is member " + SELF);
        Genesis created = ((BootstrapOutcome.Store) managed.bootstrap(GENESIS.cluster(), SELF)).genesis();
        assertThat(created.cluster()).isEqualTo(GENESIS.cluster());
        assertThat(created.configuration().members()).containsExactly(member(4, "n4", Role.VOTER));
        assertThat(managed.introduction().membership()).as("not durable yet").isNull();
        rejected(managed.bootstrap(GENESIS.cluster(), SELF), "about to");
        managed.stored();

        assertThat(managed.bootstrap(GENESIS.cluster(), SELF)).isEqualTo(new BootstrapOutcome.Done(created));
        rejected(managed.bootstrap(new ClusterId(0xe), SELF), "belongs to cluster " + GENESIS.cluster());
        rejected(managed.bootstrap(GENESIS.cluster(), new MemberId(5)), "this is member " + SELF);
    }

    @Test
    void rejectsBootstrapOfUnmanagedNode() {
        rejected(node.bootstrap(GENESIS.cluster(), SELF), "not managed");
        rejected(node(Mode.STATIC).bootstrap(GENESIS.cluster(), SELF), "not managed");
    }

    @Test
    void rejectsBootstrapAfterNodeHasFoundCluster() {
        Formation managed = node(Mode.MANAGED, "host:3001");
        answer(managed, Membership.of(GENESIS));
        rejected(managed.bootstrap(new ClusterId(0xe), SELF), "has found cluster " + GENESIS.cluster());
    }

    @Test
    void rejectsBootstrapOfClusterMember() {
        Formation member = Formation.formed(
                SELF,
                node(Mode.MANAGED).introduction().line().map(JoiningTest::plan).orElseThrow(),
                Membership.of(GENESIS));
        rejected(member.bootstrap(GENESIS.cluster(), SELF), "belongs to cluster");
    }

    private static FormationPlan plan(ListedPeer own) {
        return new FormationPlan(Mode.MANAGED, "n4", 4, new PeerList(List.of(own)), List.of(), 8);
    }

    private static void rejected(BootstrapOutcome outcome, String part) {
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        BootstrapOutcome.Rejected.class,
                        rejected -> assertThat(rejected.text()).contains(part));
    }

    // --- nodes that only join give no pledge ---

    @Test
    void joiningNodeGivesNoPledge() {
        Formation second = new Formation(
                SELF, new FormationPlan(Mode.JOIN, "n2", 2, FormationWorld.list(3), List.of(), 8), new ClusterId(1));
        Introduction coordinator =
                new Introduction(new MemberId(1), "n1", 1, FormationWorld.list(3), null, MemberId.NONE);
        assertThat(second.introduce(coordinator).pledgedTo()).isEqualTo(MemberId.NONE);
    }

    @Test
    void rejectsJoiningNodeWithoutSeeds() {
        assertThatIllegalArgumentException().isThrownBy(() -> node(Mode.JOIN)).withMessageContaining("seeds");
    }

    private Optional<Genesis> learnsOf(Configuration latest) {
        return answer(node, new Membership(GENESIS, latest));
    }

    private static Optional<Genesis> answer(Formation node, Membership membership) {
        Question question = node.ask().getFirst();
        return node.answered(
                question,
                new Introduction(new MemberId(1), "n1", 1, FormationWorld.list(1), membership, MemberId.NONE));
    }

    private static Formation node(Mode mode, String... seeds) {
        return new Formation(
                SELF,
                new FormationPlan(mode, "n4", 4, new PeerList(List.of(FormationWorld.line(4))), List.of(seeds), 8),
                new ClusterId(0xa));
    }

    private static Configuration configuration(long epoch, List<Member> members, MemberId... removed) {
        return new Configuration(epoch, members, List.of(removed), Configuration.BASE_LEVEL);
    }

    private static Member member(long id, String name, Role role) {
        return new Member(
                new MemberId(id), name, role, "host:" + (3000 + id), "host:" + (4000 + id), "host:" + (5000 + id));
    }
}
