package dev.paxoskv.operator.plan;

import dev.paxoskv.operator.plan.Action.RestartPod;
import dev.paxoskv.operator.plan.Action.TransferLeader;
import dev.paxoskv.operator.plan.Action.Wait;
import dev.paxoskv.operator.plan.Action.Why;
import dev.paxoskv.operator.plan.Membership.Member;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Restarts pods with an outdated template: first those that do not work, then one follower at a time, and last the leader.
 *
 * <p>The next restart waits until all restarted members work again. Before the leader restarts, the leadership is
 * transferred.
 */
final class Rolling {

    private static final String TEXT = "its template changed";

    private Rolling() {}

    static Optional<Action> roll(ClusterState now) {
        List<PodView> outdated = outdated(now);
        Optional<Action> down = outdated.stream()
                .filter(pod -> ClusterState.isDown(pod) && !now.isClaimDeleted(pod))
                .findFirst()
                .map(pod -> new RestartPod(pod.ordinal(), pod.uid(), false, TEXT));
        if (down.isPresent()) {
            return down;
        }
        if (outdated.isEmpty() || !now.intent().rolls()) {
            return Optional.empty();
        }
        List<Optional<PodView>> awaited = awaited(now);
        if (!awaited.isEmpty()) {
            return Optional.of(waitFor(now, awaited));
        }
        return next(now, outdated);
    }

    private static Action waitFor(ClusterState now, List<Optional<PodView>> awaited) {
        MissingPods missing = now.existingSet().missing();
        if (missing != null && missing.late()) {
            return stalledBy(missing.text());
        }
        return awaited.stream()
                .flatMap(Optional::stream)
                .filter(PodView::late)
                .findFirst()
                .map(pod -> stalledBy(now.name(pod) + " was not ready in time: " + trouble(pod)))
                .orElseGet(() -> new Wait(Why.ROLLING, "waiting until the restarted members are ready"));
    }

    private static String trouble(PodView pod) {
        Exclusion cause = pod.exclusion();
        return cause == null
                ? Objects.requireNonNullElse(pod.trouble(), "Kubernetes reports no reason")
                : "it is excluded as " + cause.text();
    }

    private static Action stalledBy(String cause) {
        return new Wait(Why.STALLED, "the rollout stopped: " + cause + "; fix the cause, or revert the spec");
    }

    /** Reports a rollout that cannot continue. Earlier rules may change the members, which may help. */
    static Optional<Action> stalled(ClusterState now) {
        List<PodView> outdated = outdated(now);
        if (outdated.isEmpty()) {
            return Optional.empty();
        }
        return now.intent().rolls()
                ? ClusterState.waitFor(Why.UNSAFE, unsafeText(now))
                : ClusterState.waitFor(
                        Why.MANUAL,
                        "delete the pods " + names(now, outdated)
                                + " one at a time, and wait each time until all members are ready: updateStrategy.type is Manual");
    }

    private static String unsafeText(ClusterState now) {
        return isOnlyMember(now) && outdated(now).stream().anyMatch(now::isClaimDeleted)
                ? "the claim of the only member was deleted, so its volume is deleted with its pod: set replicas to 3, so that"
                        + " other volumes get the data"
                : "cannot restart a pod: the other members would have no quorum";
    }

    private static String names(ClusterState now, List<PodView> pods) {
        return pods.stream().map(now::name).collect(Collectors.joining(", "));
    }

    private static List<PodView> outdated(ClusterState now) {
        return now.pods().stream()
                .filter(pod -> pod.outdated() && !pod.deleting())
                .toList();
    }

    /** The pods of restarted members that do not work yet. An element is empty if the pod does not exist. */
    private static List<Optional<PodView>> awaited(ClusterState now) {
        return now.membership().voters().stream()
                .filter(member -> member.ordinal() >= 0 && !now.works(member))
                .map(member -> now.pod(member.ordinal()))
                .filter(pod ->
                        pod.filter(any -> any.outdated() && !any.deleting()).isEmpty())
                .toList();
    }

    private static Optional<Action> next(ClusterState now, List<PodView> outdated) {
        Optional<PodView> follower = outdated.stream()
                .filter(pod -> !isLeader(now, pod))
                .max(Comparator.comparing((PodView pod) -> isBroken(now, pod)).thenComparingInt(PodView::ordinal));
        return follower.isPresent() ? restart(now, follower.get()) : restartLeader(now, outdated.getFirst());
    }

    private static boolean isBroken(ClusterState now, PodView pod) {
        return now.membership()
                .at(pod.ordinal())
                .filter(member -> member.voter() && !now.works(member))
                .isPresent();
    }

    private static Optional<Action> restart(ClusterState now, PodView pod) {
        boolean votes = now.membership().at(pod.ordinal()).filter(Member::voter).isPresent();
        return !votes || now.majorityWithout(pod)
                ? Optional.of(new RestartPod(pod.ordinal(), pod.uid(), votes, TEXT))
                : Optional.empty();
    }

    private static Optional<Action> restartLeader(ClusterState now, PodView pod) {
        if (isOnlyMember(now)) {
            return now.isClaimDeleted(pod)
                    ? Optional.empty()
                    : Optional.of(new RestartPod(
                            pod.ordinal(), pod.uid(), true, TEXT + "; clients are not served in the meantime"));
        }
        Member leader = now.membership().leader().orElseThrow();
        return now.majorityWithout(pod)
                ? now.successorOf(leader).map(successor -> new TransferLeader(successor.ordinal(), successor.id()))
                : Optional.empty();
    }

    private static boolean isOnlyMember(ClusterState now) {
        return now.membership().voters().size() == 1;
    }

    private static boolean isLeader(ClusterState now, PodView pod) {
        return now.membership()
                .leader()
                .filter(leader -> leader.ordinal() == pod.ordinal())
                .isPresent();
    }
}
