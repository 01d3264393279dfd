package dev.paxoskv.node.paxos.standing;

import dev.paxoskv.node.paxos.formation.FormationPlan;
import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.OtherClusters.Rival;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The facts in one answer from another cluster, which {@link OtherClusters} judges.
 *
 * @param plan the settings of this node
 * @param address what this node has dialed. Addresses are reused, so it need not belong to the node that has answered
 */
record Meeting(
        FormationPlan plan, Introduction self, Membership own, String address, Introduction answer, Membership theirs) {
    ClusterId cluster() {
        return theirs.genesis().cluster();
    }

    Rival rival(String text, boolean isProvisional) {
        return new Rival(cluster(), theirAddresses(), text, isProvisional, false);
    }

    /** Administrators can choose ids, so several rivals may have the same. */
    boolean isWith(Rival rival) {
        return rival.cluster().equals(cluster())
                && theirAddresses().stream().anyMatch(each -> includes(rival.addresses().stream(), each));
    }

    /** Adds the node that has answered to some of their members, and drops those that it does not list. */
    List<MemberId> withAnswering(List<MemberId> members) {
        return theirs.latest().members().stream()
                .map(Member::id)
                .filter(id -> id.equals(answer.member()) || members.contains(id))
                .toList();
    }

    boolean declaresReplacement() {
        return own.genesis().cluster().equals(answer.replaced());
    }

    /** Whether both clusters have a member at the dialed address. A reservation of theirs does not count. */
    boolean isInPlaceOfMember() {
        return includes(addresses(own), address)
                && includes(
                        theirs.latest().members().stream()
                                .filter(member ->
                                        member.isStarted() || member.id().equals(answer.member()))
                                .map(Member::peerAddress),
                        address);
    }

    /**
     * Whether they replace this node's cluster, and have kept its place. Both nodes must have been started with their listed
     * addresses, so that a copy neither invites nor is invited. The operator replaces managed members itself.
     */
    boolean invites() {
        return plan.mode() != FormationPlan.Mode.MANAGED
                && declaresReplacement()
                && isInPlaceOfMember()
                && answer.line().filter(line -> isAt(line, address)).isPresent()
                && isAt(plan.own(), ownAddress())
                && includes(theirs.invited().stream().map(Member::peerAddress), ownAddress());
    }

    private static boolean isAt(ListedPeer line, String listed) {
        return ListedPeer.same(ListedPeer.withHost(line.peer(), ListedPeer.host(listed)), listed);
    }

    /** Their member with the name and the address of this node, which is the only member of its cluster. */
    Optional<Member> memberInOwnPlace() {
        return theirs.latest()
                .named(own.latest().members().getFirst().name())
                .filter(member -> ListedPeer.same(member.peerAddress(), ownAddress()));
    }

    boolean hasMemberAtOwnAddress() {
        return includes(addresses(theirs), ownAddress());
    }

    boolean hasThisNodeInSettings() {
        return includes(answer.list().peers().stream().map(ListedPeer::peer), ownAddress());
    }

    /** Whether this node's settings have an address that the other side calls its own. */
    boolean isInOwnSettings() {
        Stream<String> startedAt =
                answer.line().map(line -> ListedPeer.withHost(line.peer(), ListedPeer.host(address))).stream();
        return Stream.concat(startedAt, addresses(theirs)).anyMatch(each -> includes(plan.contacts().stream(), each));
    }

    /** A restore continues the epochs of its snapshot, so an ancestor has begun with a lower one. */
    boolean isSibling() {
        return theirs.genesis().isRestored()
                && theirs.genesis().configuration().epoch()
                        == own.genesis().configuration().epoch();
    }

    List<String> theirAddresses() {
        return without(Stream.concat(addresses(theirs), Stream.of(address)), ownAddress());
    }

    List<String> theirStartedAddresses() {
        Stream<String> started =
                theirs.latest().members().stream().filter(Member::isStarted).map(Member::peerAddress);
        return without(Stream.concat(started, Stream.of(address)), ownAddress());
    }

    private String ownAddress() {
        return own.latest()
                .member(self.member())
                .map(Member::peerAddress)
                .orElse(plan.own().peer());
    }

    static List<String> without(Stream<String> addresses, String address) {
        return addresses
                .filter(each -> !ListedPeer.same(each, address))
                .distinct()
                .toList();
    }

    private static Stream<String> addresses(Membership cluster) {
        return cluster.latest().members().stream().map(Member::peerAddress);
    }

    private static boolean includes(Stream<String> addresses, String wanted) {
        return addresses.anyMatch(each -> ListedPeer.same(each, wanted));
    }
}
