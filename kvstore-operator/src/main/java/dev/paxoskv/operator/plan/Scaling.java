package dev.paxoskv.operator.plan;

import dev.paxoskv.operator.plan.Action.DeleteClaim;
import dev.paxoskv.operator.plan.Action.SetReplicas;
import dev.paxoskv.operator.plan.Action.TransferLeader;
import dev.paxoskv.operator.plan.Action.Why;
import dev.paxoskv.operator.plan.Membership.Member;
import java.util.Comparator;
import java.util.Optional;

/** Rules for scaling. Up: first the pod, then the member. Down: the clients, the member, the pod, the claim. */
final class Scaling {

    private Scaling() {}

    static Optional<Action> missingPods(ClusterState now) {
        SetView set = now.existingSet();
        return set.replicas() < now.intent().replicas()
                ? Optional.of(new SetReplicas(set.replicas() + 1, set.version()))
                : Optional.empty();
    }

    /** A StatefulSet removes the pod with the highest ordinal first, so this pod must not be a member. */
    static Optional<Action> excessPods(ClusterState now) {
        SetView set = now.existingSet();
        int top = set.replicas() - 1;
        return top >= now.intent().replicas() && now.membership().at(top).isEmpty()
                ? Optional.of(new SetReplicas(top, set.version()))
                : Optional.empty();
    }

    static Optional<Action> excessClaims(ClusterState now) {
        if (!now.intent().deleteClaims()) {
            return Optional.empty();
        }
        int needed = Math.max(now.existingSet().replicas(), now.intent().replicas());
        return now.claims().stream()
                .filter(claim -> claim.ordinal() >= needed && !claim.deleting() && !claim.isKept())
                .filter(claim -> now.pod(claim.ordinal()).isEmpty())
                .filter(claim -> now.membership().at(claim.ordinal()).isEmpty())
                .findFirst()
                .map(claim -> new DeleteClaim(
                        claim.ordinal(), claim.uid(), claim.version(), "no member needs it, and the policy is Delete"));
    }

    static Optional<Action> excessMembers(ClusterState now) {
        int replicas = now.intent().replicas();
        long members = now.membership().voters().stream()
                .filter(member -> member.ordinal() >= 0)
                .count();
        return now.membership().voters().stream()
                .filter(member -> member.ordinal() >= replicas && members > replicas)
                .max(Comparator.comparingInt(Member::ordinal))
                .map(member -> leave(now, member));
    }

    private static Action leave(ClusterState now, Member member) {
        Optional<Member> successor = now.successorOf(member);
        if (member.leader() && successor.isPresent()) {
            return new TransferLeader(successor.get().ordinal(), successor.get().id());
        }
        if (!now.membership().settled()) {
            return new Action.Wait(Why.SETTLING, "waiting until the latest change of the members is committed");
        }
        return now.lastingMajorityAfterRemoving(member)
                ? Leaving.next(now, member, "spec.replicas is lower")
                : new Action.Wait(Why.UNSAFE, "cannot remove a member: the other members would have no quorum");
    }
}
