package dev.paxoskv.operator.plan;

import dev.paxoskv.operator.plan.Action.Remove;
import dev.paxoskv.operator.plan.Action.StopMember;
import dev.paxoskv.operator.plan.Action.Wait;
import dev.paxoskv.operator.plan.Action.Why;
import dev.paxoskv.operator.plan.Membership.Member;

/**
 * Removes a member while it has no clients, because a removed member rejects their requests.
 *
 * <p>The stop of a pod takes it out of the Service, and then hands its open connections to the other members. The member is
 * removed before the next pod serves. If the operator dies in between, or the user takes the change back, the member has only
 * restarted, so there is nothing to undo.
 */
final class Leaving {

    private Leaving() {}

    /** The next step for a member that does not lead, and that the cluster can do without. */
    static Action next(ClusterState now, Member member, String reason) {
        Action removal = new Remove(now.membership().epoch(), member.ordinal(), member.id(), reason);
        PodView pod = now.pod(member.ordinal()).orElse(null);
        if (pod == null || pod.silent() || !canStop(now, member, pod)) {
            return removal;
        }
        if (pod.deleting()) {
            return new Wait(
                    member.ordinal() < now.intent().replicas() ? Why.REPLACING : Why.SCALING_DOWN,
                    "waiting until the clients of " + now.name(pod) + " have moved to other members");
        }
        return mayHaveClients(member, pod) && !now.intent().setbacks().stopsFailed()
                ? new StopMember(pod.ordinal(), pod.uid(), member.voter() && othersWork(now, member))
                : removal;
    }

    /** The quorum and the data on a volume matter more than a few rejected requests. */
    private static boolean canStop(ClusterState now, Member member, PodView pod) {
        return !now.isClaimDeleted(pod)
                && !now.isForeignClaim(pod.ordinal())
                && (!member.voter() || now.majorityWithout(pod));
    }

    /** A node knows that it serves before Kubernetes does. The leader knows first that it is dead. */
    private static boolean mayHaveClients(Member member, PodView pod) {
        NodeReport report = pod.report();
        return report == null ? pod.ready() && member.caughtUp() : pod.ready() || report.takesPart();
    }

    /** Otherwise the disruption budget is used up, even if the quorum can spare another member. */
    static boolean othersWork(ClusterState now, Member member) {
        return now.membership().voters().stream().allMatch(other -> other.equals(member) || now.works(other));
    }
}
