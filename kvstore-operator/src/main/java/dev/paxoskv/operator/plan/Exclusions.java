package dev.paxoskv.operator.plan;

import dev.paxoskv.operator.plan.Action.MarkClaim;
import dev.paxoskv.operator.plan.Action.Wait;
import dev.paxoskv.operator.plan.Action.Why;
import java.util.Optional;

/**
 * Protects the data of members that are out. The cause is recorded on the claim, because a node no longer reports it once it is
 * stopped or removed. Only the user gives up such a volume: by deleting its claim.
 */
final class Exclusions {
    private Exclusions() {}

    /** Records the cause, and clears it when the member serves again. */
    static Optional<Action> record(ClusterState now) {
        for (ClaimView claim : now.claims()) {
            PodView pod = now.pod(claim.ordinal()).orElse(null);
            NodeReport report = pod == null ? null : pod.report();
            if (pod != null && report != null && isOfCluster(now, claim, report) && isOutdated(claim, report)) {
                return Optional.of(
                        new MarkClaim(claim.ordinal(), claim.uid(), claim.version(), report.memberId(), pod.uid()));
            }
        }
        return Optional.empty();
    }

    /** A mark also records the namespace and the cluster, so it would hide where another volume is from. */
    private static boolean isOfCluster(ClusterState now, ClaimView claim, NodeReport report) {
        return !claim.deleting()
                && !claim.isCopy()
                && report.clusterId() != null
                && report.clusterId().equals(now.memory().clusterId());
    }

    private static boolean isOutdated(ClaimView claim, NodeReport report) {
        Exclusion cause = report.exclusion();
        return cause == null
                ? report.takesPart() && claim.exclusion() != null
                : cause.keepsVolume() && cause != claim.exclusion();
    }

    /** Whether the process of a pod holds deleted files, and no quorum is known to have their writes. */
    static boolean hasLastCopy(ClusterState now, PodView pod) {
        return !now.hasMembership() && !pod.deleting() && pod.exclusion() == Exclusion.FILES_MISSING;
    }

    /** Returns the action, or a wait if it leads to the stop of all pods while one of them {@link #hasLastCopy}. */
    static Action guard(ClusterState now, Action action) {
        boolean stopsAll = action instanceof Action.RecordRecovery
                || (action instanceof Action.PodChange pods && pods.replicas() == 0);
        return now.pods().stream()
                .filter(pod -> stopsAll && hasLastCopy(now, pod))
                .findFirst()
                .<Action>map(pod -> new Wait(
                        Why.UNSAFE,
                        "cannot stop " + now.name(pod) + ": its process may have the last copy of the data"))
                .orElse(action);
    }
}
