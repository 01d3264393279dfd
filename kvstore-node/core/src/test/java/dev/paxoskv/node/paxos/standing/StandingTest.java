package dev.paxoskv.node.paxos.standing;

import static dev.paxoskv.node.paxos.standing.OtherClusters.ROUNDS_TO_LAPSE;
import static dev.paxoskv.node.paxos.standing.TestMember.address;
import static dev.paxoskv.node.paxos.standing.TestMember.voter;
import static dev.paxoskv.node.paxos.standing.TestMember.voters;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.formation.FormationPlan;
import dev.paxoskv.node.paxos.formation.FormationStatus;
import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.formation.JournalMark;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.formation.PeerList;
import dev.paxoskv.node.paxos.model.Change;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Exclusion.Cause;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StandingTest {
    private static final Membership OLD = cluster(7, voters(3));
    private static final Membership WITHOUT_FIRST =
            new Membership(OLD.genesis(), voters(3).after(new Change.Remove(new MemberId(1))));
    private static final List<JournalMark> LOST = List.of(new JournalMark(new MemberId(1), 200, 0));

    /** A node on a host, with the hosts of its static list. */
    private static final class Node {
        final TestMember member;
        final FormationPlan plan;
        final Membership cluster;
        boolean serves;

        Node(int id, int host, Membership cluster, int... listed) {
            this.cluster = cluster;
            member = new TestMember(id, cluster.latest());
            PeerList list = new PeerList(IntStream.concat(IntStream.of(host), IntStream.of(listed))
                    .distinct()
                    .sorted()
                    .mapToObj(each -> new ListedPeer(each, address(each), ":2", ":3"))
                    .toList());
            plan = new FormationPlan(FormationPlan.Mode.STATIC, "n" + host, host, list, List.of(), 8);
        }

        Node serving() {
            serves = true;
            return this;
        }

        Introduction introduction() {
            return new Introduction(member.id, plan.name(), plan.label(), plan.list(), cluster, MemberId.NONE)
                    .running(serves, member.standing.others().declared().orElse(null));
        }

        /** A node that has not yet asked the cluster that it replaces. */
        Node recoveredFromOld() {
            member.standing = member.start(Standing.State.replacing(
                    new OtherClusters.Predecessor(OLD.genesis().cluster(), List.of(address(2), address(3)))));
            return this;
        }

        Node replacingOld() {
            return recoveredFromOld().afterAsking();
        }

        Node afterAsking() {
            member.standing.others().askedPredecessor();
            return this;
        }

        Optional<Cause> ask(Node other) {
            return findAt(other.plan.label(), other);
        }

        Optional<Cause> findAt(int host, Node other) {
            member.standing.answered(plan, introduction(), address(host), other.introduction());
            return member.cause();
        }

        Optional<Cause> afterSilence(int rounds) {
            IntStream.range(0, rounds).forEach(_ -> member.standing.others().nextRound());
            return member.cause();
        }

        Optional<Cause> findEmpty(int host) {
            member.standing.answered(
                    plan,
                    introduction(),
                    address(host),
                    new Introduction(new MemberId(99), "n", 1, plan.list(), null, MemberId.NONE));
            return member.cause();
        }

        Optional<Cause> accusedBy(Node other) {
            member.standing.testified(introduction(), other.plan.own().peer(), other.introduction(), LOST, 100);
            return member.cause();
        }
    }

    private static Membership cluster(long id, Configuration first) {
        return Membership.of(new Genesis(new ClusterId(id), 8, first));
    }

    private static Node lone(int host, int epoch, int... listed) {
        return new Node(
                10 + host,
                host,
                cluster(10L + host, new Configuration(epoch, List.of(voter(10L + host, host)))),
                listed);
    }

    @ParameterizedTest
    @CsvSource({
        "WAITING, NOT_ADDED, false",
        "JOINING, NOT_ADDED, false",
        "TAKEN, WIPED, true",
        "REJECTED, WIPED, true",
        "REMOVED, REMOVED, true"
    })
    void aNodeWithoutAClusterIsOut(FormationStatus.Phase phase, Cause cause, boolean isFinal) {
        assertThat(Standing.verdict(new FormationStatus(phase, "why")).exclusion())
                .isEqualTo(new Exclusion(cause, "why", isFinal));
    }

    @Test
    void onlyProofAgainstSeveralMembersStopsTheVotes() {
        Node old = new Node(2, 2, OLD);
        assertThat(old.ask(lone(1, 2).serving())).isPresent();
        assertThat(old.member.standing.isReplaced()).as("a provisional claim").isFalse();
        assertThat(old.ask(lone(1, 2).replacingOld())).isPresent();
        old.member.restart();
        assertThat(old.member.standing.isReplaced()).isTrue();
        old.member.readmit();
        assertThat(old.member.standing.isReplaced()).isFalse();

        Node restored = lone(2, 2, 1, 3);
        assertThat(restored.ask(lone(1, 2, 2, 3).serving())).isPresent();
        assertThat(restored.member.standing.isReplaced()).isFalse();
    }

    @Test
    void aRemovalCountsAtOnceButIsFinalOnlyWhenSettled() {
        TestMember member = new TestMember(1, voters(3));
        member.standing.configured(List.of(voters(3), voters(3).after(new Change.Remove(member.id))));
        assertThat(member.standing.verdict().exclusion())
                .isEqualTo(new Exclusion(Cause.REMOVED, Advice.removed(member.id), false));
        member.standing.retire();
        member.restart();
        assertThat(member.standing.verdict().exclusion())
                .isEqualTo(new Exclusion(Cause.REMOVED, Advice.removed(member.id), true));
    }

    @Test
    void aCopyStaysOutUntilAMemberFindsItAtItsAddress() {
        TestMember member = new TestMember(1, voters(3));
        member.standing.displaced("why");
        member.restart();
        assertThat(member.cause()).contains(Cause.OTHER_ADDRESS);
        member.standing.located();
        assertThat(member.cause()).isEmpty();
    }

    @Test
    void aFounderGivesWayUntilAllOldMembersHaveGone() {
        Node founder = lone(1, 1).serving();
        assertThat(founder.ask(new Node(2, 2, OLD))).contains(Cause.SECOND_CLUSTER);
        assertThat(founder.ask(new Node(3, 3, OLD).serving())).isPresent();
        founder.member.restart();
        assertThat(founder.ask(new Node(2, 2, WITHOUT_FIRST).serving()))
                .as("clients still have its address")
                .isPresent();
        assertThat(founder.afterSilence(100)).isPresent();
        assertThat(founder.findEmpty(2)).isPresent();
        assertThat(founder.findEmpty(3)).isEmpty();
    }

    @Test
    void theClaimOfANodeWithoutAQuorumLastsWhileItIsRepeated() {
        Node founder = lone(1, 1).serving();
        assertThat(founder.ask(new Node(2, 2, OLD))).contains(Cause.SECOND_CLUSTER);
        founder.member.restart();
        assertThat(founder.afterSilence(ROUNDS_TO_LAPSE - 1)).isPresent();
        assertThat(founder.ask(new Node(2, 2, OLD))).isPresent();
        assertThat(founder.afterSilence(ROUNDS_TO_LAPSE - 1)).isPresent();
        assertThat(founder.afterSilence(1)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aNodeThatServesRefutesTheClaimOfAMinority(int epoch) {
        Node second = lone(1, epoch);
        assertThat(second.ask(new Node(2, 2, OLD).serving())).isPresent();
        assertThat(second.ask(new Node(2, 2, OLD).serving())).isPresent();
        assertThat(second.ask(new Node(3, 3, WITHOUT_FIRST))).isPresent();
        assertThat(second.ask(new Node(3, 3, WITHOUT_FIRST).serving())).isEmpty();
        assertThat(second.ask(new Node(2, 2, OLD))).as("a member that lags").isEmpty();
        assertThat(second.ask(new Node(2, 2, OLD).serving())).isPresent();
        assertThat(second.ask(new Node(3, 3, OLD).serving())).isPresent();
        assertThat(second.afterSilence(100)).as("a majority").isPresent();
    }

    @Test
    void repeatedAnswersChangeNothingThatIsSaved() {
        Node founder = lone(1, 1);
        assertThat(founder.ask(new Node(2, 2, OLD))).isPresent();
        Standing.State saved = founder.member.standing.state();
        assertThat(founder.ask(new Node(3, 3, OLD))).isPresent();
        assertThat(founder.member.standing.state()).isEqualTo(saved);
    }

    @Test
    void restoresWithOneIdAreSeparateClusters() {
        List<Node> nodes = IntStream.rangeClosed(1, 3)
                .mapToObj(host ->
                        new Node(host, host, cluster(5, new Configuration(2, List.of(voter(host, host)))), 1, 2, 3))
                .toList();
        Node first = nodes.getFirst();
        assertThat(first.findAt(2, first)).as("itself at another address").isEmpty();
        assertThat(first.ask(nodes.get(1))).contains(Cause.SECOND_CLUSTER);
        assertThat(first.ask(nodes.get(2))).isPresent();
        assertThat(first.afterSilence(100)).isPresent();
        assertThat(first.findEmpty(3)).isPresent();
        assertThat(first.findEmpty(2)).isEmpty();
    }

    @Test
    void aBorrowedAddressStopsNobody() {
        Node copy = lone(9, 2, 1, 2).replacingOld().serving();
        assertThat(new Node(2, 2, OLD).serving().findAt(3, copy)).isEmpty();
        assertThat(new Node(2, 2, OLD).findAt(3, copy)).as("without a quorum").isEmpty();
        assertThat(lone(1, 2, 2, 3).findAt(3, copy)).as("a restored node").isEmpty();
    }

    @Test
    void aReplacedMemberStaysOutWhileTheNewClusterExists() {
        Node first = lone(1, 2).replacingOld();
        Node old = new Node(2, 2, OLD).serving();
        assertThat(old.ask(first)).contains(Cause.SECOND_CLUSTER);
        old.member.restart();
        old.member.standing.acceptedBy(new MemberId(3));
        assertThat(old.afterSilence(100)).isPresent();
        Membership grown =
                new Membership(first.cluster.genesis(), new Configuration(4, List.of(voter(11, 1), voter(14, 4))));
        assertThat(old.ask(new Node(14, 4, grown).serving())).isPresent();
        assertThat(old.findEmpty(1)).isPresent();
        assertThat(old.findEmpty(4)).isEmpty();
    }

    @Test
    void aRecoveredNodeReplacesNoClusterThatStillServes() {
        Node recovered = lone(1, 2).recoveredFromOld();
        Node old = new Node(2, 2, OLD).serving();
        assertThat(recovered.member.standing.others().addressesOfPredecessor()).containsExactly(address(2), address(3));
        assertThat(old.ask(recovered)).as("before the check").isEmpty();
        assertThat(recovered.ask(old)).contains(Cause.SECOND_CLUSTER);
        assertThat(old.ask(recovered.afterAsking())).isEmpty();

        recovered.member.restart();
        assertThat(recovered.ask(new Node(2, 2, OLD))).as("they restart later").isPresent();
        assertThat(recovered.afterAsking().afterSilence(100)).isPresent();
        assertThat(old.ask(recovered)).isEmpty();
    }

    @Test
    void aRecoveredNodeReplacesAClusterWithoutQuorum() {
        Node recovered = lone(1, 2).recoveredFromOld();
        Node old = new Node(2, 2, OLD);
        assertThat(recovered.ask(old)).isEmpty();
        assertThat(old.ask(recovered.afterAsking())).contains(Cause.SECOND_CLUSTER);
    }

    @Test
    void aRecoveredNodeWaitsForCallsOnlyIfItsDataListsNoOtherMember() {
        Node node = lone(1, 2).recoveredFromOld();
        assertThat(node.member.standing.others().awaitsCallsOfPredecessor()).isFalse();
        node.member.standing = node.member.start(Standing.State.replacing(
                new OtherClusters.Predecessor(OLD.genesis().cluster(), List.of())));
        assertThat(node.member.standing.others().awaitsCallsOfPredecessor()).isTrue();
        assertThat(node.afterAsking().member.standing.others().awaitsCallsOfPredecessor())
                .isFalse();
    }

    @Test
    void aRecoveredNodeAsksAgainAfterAReadmission() {
        Node recovered = lone(1, 2).recoveredFromOld();
        Node old = new Node(2, 2, OLD).serving();
        assertThat(recovered.ask(old)).isPresent();
        recovered.member.readmit();
        assertThat(recovered.ask(old)).isPresent();
        recovered.member.readmit();
        assertThat(old.ask(recovered.afterAsking()))
                .as("they were stopped meanwhile")
                .isPresent();
    }

    @Test
    void aRecoveredNodeThatHasServedDoesNotGiveWayToMembersThatReturn() {
        Node recovered = lone(1, 2).replacingOld();
        recovered.member.standing.others().serves();
        recovered.member.restart();
        assertThat(recovered.ask(new Node(2, 2, OLD).serving())).isEmpty();
    }

    @Test
    void aRecoveredNodeGivesWayToMembersThatWereReadmittedWhileItWasOff() {
        Node recovered = lone(1, 2).replacingOld().serving();
        recovered.member.standing.others().serves();
        Node old = new Node(2, 2, OLD);
        assertThat(old.ask(recovered)).isPresent();
        old.member.readmit();
        assertThat(old.member.standing.others().mustAskFormerRival()).isTrue();
        old.afterAsking().serving().member.standing.others().serves();

        recovered.member.restart();
        old.member.restart();
        assertThat(old.ask(recovered)).isEmpty();
        assertThat(recovered.ask(old)).contains(Cause.SECOND_CLUSTER);
    }

    @Test
    void aReadmittedMemberStaysOutIfItsRivalStillServes() {
        Node recovered = lone(1, 2).replacingOld().serving();
        Node old = new Node(2, 2, OLD);
        assertThat(old.ask(recovered)).isPresent();
        old.member.readmit();
        assertThat(old.ask(recovered)).contains(Cause.SECOND_CLUSTER);
        assertThat(recovered.ask(old.afterAsking().serving())).isEmpty();
    }

    @Test
    void aRestoredNodeThatIsReadmittedStaysOutIfTheOldClusterStillServes() {
        Node restored = lone(1, 2, 2, 3);
        Node old = new Node(2, 2, OLD).serving();
        assertThat(restored.ask(old)).isPresent();
        restored.member.readmit();
        assertThat(restored.ask(old)).contains(Cause.SECOND_CLUSTER);
        assertThat(old.ask(restored.afterAsking())).isEmpty();
    }

    @Test
    void aReadmittedNodeStaysOutIfAThirdClusterServesAtAnAddressOfItsRival() {
        Node node = lone(1, 2, 2, 3);
        assertThat(node.ask(new Node(2, 2, OLD).serving())).isPresent();
        node.member.readmit();
        Node third = new Node(13, 3, cluster(77, new Configuration(9, List.of(voter(13, 3)))));

        assertThat(node.ask(third)).as("while it does not serve").isEmpty();
        assertThat(node.findAt(4, third.serving())).as("at another address").isEmpty();
        assertThat(node.ask(third)).contains(Cause.SECOND_CLUSTER);
        node.member.readmit();
        assertThat(node.ask(third)).as("an unrelated cluster can be overruled").isEmpty();
    }

    @Test
    void aCopyWithoutFilesDoesNotAdviseToRemoveItsOriginal() {
        Standing standing = new Node(2, 2, OLD).member.standing;
        standing.misses("journal");
        assertThat(String.valueOf(standing.verdict().exclusion())).contains("member remove");
        standing.displaced("elsewhere");
        assertThat(String.valueOf(standing.verdict().exclusion()))
                .contains("--rescue")
                .doesNotContain("member remove");
    }

    @Test
    void aReplacementOutlastsTheReturnOfTheOldDirectory() {
        Node old = new Node(2, 2, OLD).serving();
        assertThat(old.ask(lone(1, 2).replacingOld())).isPresent();
        old.member.restart();
        assertThat(old.ask(new Node(1, 1, OLD).serving())).contains(Cause.SECOND_CLUSTER);
        assertThat(old.ask(new Node(21, 1, OLD).serving()))
                .as("emptied and added meanwhile")
                .isEmpty();
    }

    @Test
    void aLeftoverGivesWayOnlyWhileARestoredClusterServes() {
        Node old = new Node(2, 2, OLD);
        assertThat(old.ask(lone(1, 1).serving())).as("an empty store").isEmpty();
        assertThat(old.ask(lone(1, 2))).isEmpty();
        assertThat(old.ask(lone(1, 2).serving())).isPresent();
        assertThat(old.afterSilence(ROUNDS_TO_LAPSE)).isEmpty();
        assertThat(old.serving().ask(lone(1, 2).serving()))
                .as("it reaches only its leader")
                .isEmpty();
    }

    @Test
    void aLeftoverGivesWayToAnImportButNotToSeveralFoundersAtTheSameLevel() {
        Membership founded = cluster(8, new Configuration(1, voters(2).members(), List.of(), 11));
        Membership imported = cluster(9, new Configuration(1, voters(1).members(), List.of(), 11));
        Node old = new Node(3, 3, OLD);
        assertThat(old.ask(new Node(1, 1, founded).serving())).isEmpty();
        assertThat(old.ask(new Node(1, 1, imported).serving())).isPresent();
    }

    @Test
    void anAdministratorCanKeepTheSecondCluster() {
        Node founder = lone(1, 1);
        assertThat(founder.ask(new Node(2, 2, OLD))).isPresent();
        founder.member.readmit();
        assertThat(founder.ask(new Node(2, 2, OLD))).isEmpty();
    }

    @Test
    void anIntendedClusterOutlivesLeftoversAndStrangers() {
        assertThat(lone(4, 1).ask(new Node(2, 2, OLD).serving())).isEmpty();
        assertThat(lone(1, 2, 2, 3).ask(new Node(2, 2, OLD, 1, 3))).isEmpty();
        Membership grown =
                new Membership(lone(1, 1).cluster.genesis(), new Configuration(3, List.of(voter(11, 1), voter(14, 4))));
        assertThat(new Node(11, 1, grown).ask(new Node(2, 2, OLD).serving())).isEmpty();
    }

    @Test
    void ofRestoresOnEachMemberOnlyTheFirstServes() {
        Node first = lone(1, 2, 2, 3).serving();
        Node second = lone(2, 2, 1, 3);
        assertThat(first.ask(second)).isEmpty();
        assertThat(second.ask(first)).contains(Cause.SECOND_CLUSTER);
        assertThat(lone(3, 2, 1, 2).ask(second)).contains(Cause.SECOND_CLUSTER);
        assertThat(first.ask(lone(3, 5, 1, 2).serving()))
                .as("after a partition")
                .contains(Cause.SECOND_CLUSTER);
    }

    @Test
    void aRestoreThatHasServedKeepsItsPlaceAfterARestart() {
        Node first = lone(1, 2, 2, 3);
        first.member.standing.others().serves();
        first.member.restart();
        assertThat(first.ask(lone(2, 2, 1, 3))).isEmpty();
    }

    @Test
    void anAdministratorOverrulesOnlyTheCauseThatWasShown() {
        Node founder = lone(1, 1);
        founder.member.standing.journal().heard(new JournalMark(founder.member.id, 200, 0), 100);
        assertThat(founder.ask(new Node(2, 2, OLD))).contains(Cause.SECOND_CLUSTER);
        founder.member.readmit();
        assertThat(founder.member.cause()).contains(Cause.ROLLED_BACK);
    }

    @Test
    void aRehearsalAndItsOriginalBothServe() {
        Node original = lone(1, 2, 2, 3).serving();
        assertThat(lone(4, 3, 1, 2).ask(original)).isEmpty();
        assertThat(original.ask(lone(4, 2, 1, 2).serving())).isEmpty();
        assertThat(original.ask(lone(2, 2).serving())).isEmpty();
    }

    @Test
    void aRestoreInThePlaceOfAMemberGivesWayOnlyToAQuorum() {
        Node restored = lone(1, 2, 2, 3).serving();
        Node old = new Node(2, 2, OLD);
        assertThat(old.ask(restored)).contains(Cause.SECOND_CLUSTER);
        old.member.standing.acceptedBy(new MemberId(3));
        assertThat(old.ask(restored)).isEmpty();
        assertThat(restored.ask(old.serving())).contains(Cause.SECOND_CLUSTER);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aRecoveryReplacesItsClusterOnlyAtTheAddressOfAMember(int host) {
        Node recovered = lone(host, 2, 2, 3).replacingOld();
        Node old = new Node(2, 2, OLD).serving();
        old.member.standing.acceptedBy(new MemberId(3));
        assertThat(recovered.ask(old)).isEmpty();
        assertThat(old.ask(recovered).isPresent()).isEqualTo(host == 1);
    }

    @Test
    void anUnknownCallerCountsOnlyIfItsClusterExpectsAMemberHere() {
        Membership alone = cluster(7, voters(1));
        Function<Configuration, Optional<Cause>> after =
                latest -> new Node(1, 1, alone).accusedBy(new Node(2, 2, new Membership(alone.genesis(), latest)));
        List<MemberId> removed = List.of(new MemberId(1));
        assertThat(after.apply(voters(3))).contains(Cause.ROLLED_BACK);
        assertThat(after.apply(new Configuration(9, List.of(voter(5, 1), voter(2, 2)), removed, 1)))
                .contains(Cause.REMOVED);
        assertThat(after.apply(voters(1))).as("no member").isEmpty();
        assertThat(after.apply(new Configuration(9, List.of(voter(1, 4), voter(2, 2)))))
                .as("of a copy")
                .isEmpty();
        assertThat(after.apply(new Configuration(9, List.of(voter(2, 2)), removed, 1)))
                .as("of a copy")
                .isEmpty();
        assertThat(new Node(1, 1, alone).accusedBy(new Node(2, 2, OLD)))
                .as("another genesis")
                .isEmpty();
    }
}
