package dev.paxoskv.operator.plan;

import dev.paxoskv.operator.plan.Action.MarkClaim;
import dev.paxoskv.operator.plan.Action.Stop;
import dev.paxoskv.operator.plan.Action.Trouble;
import dev.paxoskv.operator.plan.ClaimView.Origin;
import java.util.List;
import java.util.Optional;

/**
 * Rules for claims that were copied from another namespace. Their volumes have the member ids and the addresses of the
 * original cluster, so their pods would call it. Only a {@link Recovering recovery} makes them a cluster of their own.
 */
final class Copies {

    private Copies() {}

    static Optional<Action> copiedClaims(ClusterState now) {
        List<String> copies = now.claims().stream()
                .filter(ClaimView::isCopy)
                .map(claim -> now.name(claim.ordinal()))
                .toList();
        if (copies.isEmpty()) {
            return Optional.empty();
        }
        return recordOrigin(now)
                .or(() -> now.isCopy() ? Lifecycle.stopPods(now) : Optional.empty())
                .or(() -> Optional.of(new Stop(
                        Trouble.COPIED_CLAIM,
                        "the claims of " + String.join(", ", copies)
                                + " are copies from the namespace in their annotation"
                                + " paxoskv.dev/namespace, and belong to the members there. " + advice(now))));
    }

    /** What only a running node reports must be on its claim before the pod stops. */
    private static Optional<Action> recordOrigin(ClusterState now) {
        for (ClaimView claim : now.claims()) {
            PodView pod = now.pod(claim.ordinal()).orElse(null);
            NodeReport report = pod == null ? null : pod.report();
            if (claim.origin() == Origin.REPORTED_ELSEWHERE && pod != null && report != null) {
                return Optional.of(
                        new MarkClaim(claim.ordinal(), claim.uid(), claim.version(), report.memberId(), pod.uid()));
            }
        }
        return Optional.empty();
    }

    private static String advice(ClusterState now) {
        Memory known = now.memory();
        return now.isCopy() && known.clusterId() != null
                ? "To make them a cluster of their own, set spec.recovery with acknowledgeDataLoss \""
                        + known.clusterId() + "\" and configEpoch \"" + known.epoch() + "\""
                : "For a second cluster, create a resource with another name and spec.bootstrap";
    }
}
