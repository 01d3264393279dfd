package dev.paxoskv.operator.plan;

import dev.paxoskv.operator.plan.Action.CreateSet;
import dev.paxoskv.operator.plan.Action.RestartPod;
import dev.paxoskv.operator.plan.Action.SetReplicas;
import dev.paxoskv.operator.plan.Action.Stop;
import dev.paxoskv.operator.plan.Action.Trouble;
import dev.paxoskv.operator.plan.Action.Wait;
import dev.paxoskv.operator.plan.Action.Why;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Rules for the whole cluster: pause, hibernation, the StatefulSet and the quorum. */
final class Lifecycle {

    private Lifecycle() {}

    static Optional<Action> paused(ClusterState now) {
        return now.intent().paused()
                ? ClusterState.waitFor(Why.PAUSED, "the operator changes nothing: see the condition Paused")
                : Optional.empty();
    }

    static Optional<Action> hibernation(ClusterState now) {
        if (!now.intent().hibernate()) {
            return Optional.empty();
        }
        SetView set = now.set();
        if (set == null && !now.pods().isEmpty()) {
            return Optional.of(new CreateSet(0));
        }
        if (set != null && set.replicas() > 0) {
            return Optional.of(
                    now.pods().stream().anyMatch(now::isClaimDeleted)
                            ? rescueBeforeHibernation(now)
                            : new SetReplicas(0, set.version()));
        }
        return ClusterState.waitFor(Why.HIBERNATING, "spec.hibernate is true");
    }

    /** Replaces members whose claims were deleted, because their volumes are deleted when the pods stop. */
    private static Action rescueBeforeHibernation(ClusterState now) {
        return Optional.of(now)
                .filter(ClusterState::hasMembership)
                .flatMap(Repair::rescue)
                .orElse(new Wait(
                        Why.UNSAFE,
                        "cannot stop the members: the claim of a member was deleted, so its volume is deleted with its"
                                + " pod, and the other members have no quorum without it"));
    }

    /** Stops all pods. A new StatefulSet without replicas stops those that have lost theirs. */
    static Optional<Action> stopPods(ClusterState now) {
        SetView set = now.set();
        if (set == null) {
            return now.pods().isEmpty() ? Optional.empty() : Optional.of(new CreateSet(0));
        }
        return set.replicas() > 0 ? Optional.of(new SetReplicas(0, set.version())) : Optional.empty();
    }

    static Optional<Action> splitBrain(ClusterState now) {
        String known = now.memory().clusterId();
        Stream<String> reported = now.reports().map(NodeReport::clusterId).filter(Objects::nonNull);
        long clusters =
                Stream.concat(Stream.ofNullable(known), reported).distinct().count();
        return clusters <= 1
                ? Optional.empty()
                : Optional.of(new Stop(
                        Trouble.SPLIT_BRAIN,
                        "the pods use volumes of different clusters, and any of them may have the newest data: "
                                + clustersOfPods(now)
                                + (known == null ? "" : "; the resource last had cluster " + known)
                                + ". Keep a copy of each volume before you give one up"));
    }

    private static String clustersOfPods(ClusterState now) {
        return now.pods().stream()
                .flatMap(pod -> Stream.ofNullable(pod.report())
                        .filter(report -> report.clusterId() != null)
                        .map(report -> now.name(pod) + " has cluster " + report.clusterId()))
                .collect(Collectors.joining(", "));
    }

    /**
     * Creates a missing StatefulSet. Its size comes from the last known members and pods, or else from the claims, which may
     * contain a cluster.
     */
    static Optional<Action> missingSet(ClusterState now) {
        if (now.set() != null) {
            return Optional.empty();
        }
        if (now.intent().frozen() && now.claims().isEmpty() && now.pods().isEmpty()) {
            return frozen(now);
        }
        int known = Math.max(
                now.topKnownMember(),
                now.pods().stream().mapToInt(PodView::ordinal).max().orElse(-1));
        int top = known >= 0 ? known : now.topClaim();
        return Optional.of(new CreateSet(Math.max(1, top + 1)));
    }

    /** Without a quorum, the operator changes no member. It only helps pods to start. */
    static Optional<Action> noQuorum(ClusterState now) {
        if (now.hasMembership()) {
            return Optional.empty();
        }
        SetView set = now.existingSet();
        int known = now.topKnownMember();
        int wanted = (known >= 0 ? known : now.topClaim()) + 1;
        if (set.replicas() < wanted || set.first() > 0) {
            return Optional.of(new SetReplicas(Math.max(wanted, set.replicas()), set.version()));
        }
        return restartBrokenPod(now)
                .or(() -> Storage.newClaimsWithoutQuorum(now))
                .or(() -> Optional.of(withoutQuorum(now)));
    }

    /**
     * Restarts a pod that does not work and whose template has changed, because the change may fix it. A pod that was ready
     * a moment ago may only lack a leader.
     */
    static Optional<Action> restartBrokenPod(ClusterState now) {
        return now.pods().stream()
                .filter(pod -> pod.outdated() && !pod.deleting() && !now.isClaimDeleted(pod))
                .filter(pod -> !pod.ready() && pod.stuck() && !Exclusions.hasLastCopy(now, pod))
                .findFirst()
                .map(pod ->
                        new RestartPod(pod.ordinal(), pod.uid(), false, "it is not ready, and its template changed"));
    }

    private static Action withoutQuorum(ClusterState now) {
        boolean known = now.memory().clusterId() != null || now.formingRecord() instanceof BootstrapRecord;
        boolean allEmpty = !now.pods().isEmpty()
                && now.pods().stream()
                        .map(PodView::report)
                        .allMatch(report -> report != null && report.clusterId() == null);
        if (known && allEmpty) {
            return new Stop(
                    Trouble.DISK_LOST,
                    "all volumes of the cluster are empty: bring the volumes back, or restore a backup into a new"
                            + " resource");
        }
        Optional<PodView> ready = now.pods().stream().filter(PodView::ready).findFirst();
        if (known && ready.isPresent()) {
            return new Wait(
                    Why.UNREACHABLE,
                    "the operator cannot reach the members, but pod " + now.name(ready.get())
                            + " is ready: check the network policies and the service mesh");
        }
        return known
                ? new Wait(Why.NO_QUORUM, "the members have no quorum")
                : new Wait(Why.BOOTSTRAPPING, "waiting for the first member to start");
    }

    /** A member keeps its pod, even if a user scales the StatefulSet down. */
    static Optional<Action> memberWithoutPod(ClusterState now) {
        int wanted = now.membership().topOrdinal() + 1;
        SetView set = now.existingSet();
        return set.replicas() < wanted || set.first() > 0
                ? Optional.of(new SetReplicas(Math.max(wanted, set.replicas()), set.version()))
                : Optional.empty();
    }

    static Optional<Action> frozen(ClusterState now) {
        return now.intent().frozen()
                ? ClusterState.waitFor(Why.FROZEN, "the spec is invalid: see the condition SpecAccepted")
                : Optional.empty();
    }

    /** Waits until all members are ready, if no other rule applies. */
    static Optional<Action> waitUntilReady(ClusterState now) {
        if (!now.existingSet().observed()) {
            return ClusterState.waitFor(
                    Why.ROLLING, "waiting until Kubernetes has seen the latest change of the StatefulSet");
        }
        Membership membership = now.membership();
        boolean complete = membership.voters().size() == now.intent().replicas()
                && membership.members().size() == now.intent().replicas()
                && membership.voters().stream().allMatch(now::works);
        return complete ? Optional.empty() : ClusterState.waitFor(Why.STARTING, "waiting until all pods are ready");
    }
}
