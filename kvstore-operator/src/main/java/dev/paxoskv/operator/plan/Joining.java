package dev.paxoskv.operator.plan;

import dev.paxoskv.operator.plan.Action.AddLearner;
import dev.paxoskv.operator.plan.Action.DeleteClaim;
import dev.paxoskv.operator.plan.Action.MarkClaim;
import dev.paxoskv.operator.plan.Action.Promote;
import dev.paxoskv.operator.plan.Action.RestartPod;
import dev.paxoskv.operator.plan.Action.Why;
import dev.paxoskv.operator.plan.Membership.Member;
import java.util.Optional;

/** Rules for new members: a pod first becomes a learner, and then a voter when it has caught up. */
final class Joining {

    private Joining() {}

    static Optional<Action> learners(ClusterState now) {
        return now.membership().members().stream()
                .filter(member -> !member.voter() && member.ordinal() >= 0)
                .flatMap(learner -> learner(now, learner).stream())
                .findFirst();
    }

    /** A learner that does not answer delays nothing, because it has no vote. */
    private static Optional<Action> learner(ClusterState now, Member learner) {
        long epoch = now.membership().epoch();
        if (!now.intent().frozen() && learner.ordinal() >= now.intent().replicas()) {
            return Optional.of(Leaving.next(now, learner, "it is no longer needed"));
        }
        if (Repair.needsReplacement(now, learner)) {
            return Optional.of(Leaving.next(now, learner, "a new member replaces it"));
        }
        Optional<PodView> pod = now.podOf(learner);
        if (pod.isPresent() && learner.caughtUp()) {
            return now.membership().settled()
                    ? Optional.of(new Promote(epoch, learner.ordinal(), learner.id()))
                    : ClusterState.waitFor(Why.SETTLING, "waiting until the latest change of the members is committed");
        }
        Optional<Action> restart = now.pod(learner.ordinal())
                .filter(any -> any.outdated() && !any.deleting())
                .filter(any -> now.intent().rolls() || ClusterState.isDown(any))
                .map(any -> new RestartPod(any.ordinal(), any.uid(), false, "its template changed"));
        if (restart.isPresent()) {
            return restart;
        }
        return pod.isPresent()
                ? ClusterState.waitFor(Why.CATCHING_UP, "waiting until a new member has caught up")
                : Optional.empty();
    }

    static Optional<Action> podsWithoutMember(ClusterState now) {
        return now.pods().stream()
                .filter(pod -> pod.ordinal() < now.intent().replicas())
                .filter(pod -> now.membership().at(pod.ordinal()).isEmpty())
                .flatMap(pod -> podWithoutMember(now, pod).stream())
                .findFirst();
    }

    private static Optional<Action> podWithoutMember(ClusterState now, PodView pod) {
        if (pod.deleting() || now.isForeignClaim(pod.ordinal())) {
            return Optional.empty();
        }
        NodeReport report = pod.report();
        if (report == null && pod.outdated() && !pod.ready()) {
            return Optional.of(
                    new RestartPod(pod.ordinal(), pod.uid(), false, "it does not start, and its template changed"));
        }
        Optional<ClaimView> claim = now.claim(pod.ordinal());
        String memberId = report != null
                ? report.memberId()
                : claim.map(ClaimView::memberId).orElse(null);
        boolean removed = memberId != null && now.membership().removed().contains(memberId);
        if (claim.isEmpty()) {
            return Optional.of(new RestartPod(pod.ordinal(), pod.uid(), false, "its volume was deleted"));
        }
        if (removed || claim.get().deleting() || claim.get().nodeGone() || now.isCreatedTooLate(claim.get())) {
            return claim.filter(old -> !old.isKept()).map(old -> replaceVolume(pod, old));
        }
        return report == null ? Optional.empty() : Optional.of(join(now, pod, claim.get(), report.memberId()));
    }

    /** Deletes first the claim, which exists until its pod stops, and then the pod. So the next pod gets a new volume. */
    private static Action replaceVolume(PodView pod, ClaimView claim) {
        return claim.deleting()
                ? new RestartPod(pod.ordinal(), pod.uid(), false, "its claim is being deleted")
                : new DeleteClaim(claim.ordinal(), claim.uid(), claim.version(), "no member uses it");
    }

    /**
     * Marks the claim before the pod joins. The mark changes the version of the claim. So an outdated deletion fails, for
     * example by an operator that was paused while this pod did not exist.
     */
    private static Action join(ClusterState now, PodView pod, ClaimView claim, String memberId) {
        if (!memberId.equals(claim.memberId()) || !pod.uid().equals(claim.podUid())) {
            return new MarkClaim(claim.ordinal(), claim.uid(), claim.version(), memberId, pod.uid());
        }
        if (!now.membership().settled()) {
            return new Action.Wait(Why.SETTLING, "waiting until the latest change of the members is committed");
        }
        return new AddLearner(now.membership().epoch(), pod.ordinal(), memberId);
    }
}
