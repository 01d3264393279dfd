package dev.paxoskv.operator.plan;

import dev.paxoskv.operator.plan.Action.MarkClaim;
import dev.paxoskv.operator.plan.Action.Remove;
import dev.paxoskv.operator.plan.Action.TransferLeader;
import dev.paxoskv.operator.plan.Membership.Member;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Rules for members that have lost their disk or must be replaced. */
final class Repair {

    private Repair() {}

    /**
     * Replaces members whose volumes are deleted with their pods, before the pods stop for a hibernation. If the spec is
     * invalid, the pods continue to run instead.
     */
    static Optional<Action> rescue(ClusterState now) {
        return Stream.<Rule>of(
                        Repair::lostDisk,
                        Joining::learners,
                        Lifecycle::frozen,
                        Joining::podsWithoutMember,
                        Repair::replacement)
                .map(rule -> rule.apply(now))
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Removes a member if the node in its pod reports an unknown id: the disk of the member is lost. */
    static Optional<Action> lostDisk(ClusterState now) {
        return now.membership().members().stream()
                .filter(member -> member.ordinal() >= 0 && hasLostItsDisk(now, member))
                .filter(member -> !member.voter() || now.majorityAfterRemoving(member))
                .findFirst()
                .map(member -> new Remove(
                        now.membership().epoch(), member.ordinal(), member.id(), "its pod has an empty volume"));
    }

    private static boolean hasLostItsDisk(ClusterState now, Member member) {
        return now.pod(member.ordinal())
                .filter(pod -> !pod.deleting())
                .map(PodView::report)
                .filter(report -> now.membership().member(report.memberId()).isEmpty())
                .isPresent();
    }

    /**
     * Marks each claim with its member, cluster and namespace. So the operator recognizes a volume even if its pod does
     * not start.
     */
    static Optional<Action> unmarkedClaim(ClusterState now) {
        return now.membership().members().stream()
                .flatMap(member -> now.podOf(member).stream()
                        .flatMap(pod -> now.claim(member.ordinal()).stream()
                                .filter(claim -> !claim.deleting() && !isMarked(claim, pod))
                                .map(claim -> new MarkClaim(
                                        claim.ordinal(), claim.uid(), claim.version(), member.id(), pod.uid()))))
                .map(Action.class::cast)
                .findFirst();
    }

    private static boolean isMarked(ClaimView claim, PodView pod) {
        NodeReport report = Objects.requireNonNull(pod.report());
        return report.memberId().equals(claim.memberId())
                && claim.origin() == ClaimView.Origin.THIS_NAMESPACE
                && (report.clusterId() == null || report.clusterId().equals(claim.clusterId()));
    }

    /**
     * Removes the member first. Then another rule replaces its volume and its pod. If the other members have no quorum without
     * it, other rules may help, for example by adding members.
     */
    static Optional<Action> replacement(ClusterState now) {
        return now.membership().voters().stream()
                .filter(member -> member.ordinal() >= 0 && needsReplacement(now, member))
                .filter(now::majorityAfterRemoving)
                .findFirst()
                .flatMap(member -> replace(now, member, "a new member replaces it"));
    }

    static Optional<Action> replace(ClusterState now, Member member, String reason) {
        return member.leader()
                ? now.successorOf(member).map(successor -> new TransferLeader(successor.ordinal(), successor.id()))
                : Optional.of(Leaving.next(now, member, reason));
    }

    /**
     * Whether the user requests a replacement, the volume is permanently unreachable, or the volume would be deleted with
     * its pod.
     */
    static boolean needsReplacement(ClusterState now, Member member) {
        return member.id().equals(now.intent().replace())
                || now.claim(member.ordinal())
                        .filter(claim -> claim.deleting() || claim.nodeGone())
                        .isPresent()
                || now.pod(member.ordinal()).filter(now::isClaimDeleted).isPresent();
    }
}
