package dev.paxoskv.operator.dependent;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the scheduler from placing two members together.
 *
 * <p>Required anti-affinity could not be taken back: that of the running pods would still repel a pending one, and they
 * cannot restart without it. A spread constraint binds only its own pod.
 */
final class RequiredSpread {
    /** With fewer domains than this, the scheduler assumes an empty one. So the skew is the limit for each domain. */
    private static final int MORE_THAN_EXIST = 1_000_000;

    private RequiredSpread() {}

    /** Adds the constraint. It replaces others for the same label. */
    static List<TopologySpreadConstraint> addTo(
            List<TopologySpreadConstraint> others, String cluster, PaxosKVClusterSpec.@Nullable Spread spread) {
        if (spread == null || spread == PaxosKVClusterSpec.Spread.Preferred) {
            return others;
        }
        String label = spread == PaxosKVClusterSpec.Spread.Zones ? Names.ZONE : "kubernetes.io/hostname";
        List<TopologySpreadConstraint> all = new ArrayList<>(others);
        all.removeIf(other -> label.equals(other.getTopologyKey()));
        all.add(new TopologySpreadConstraintBuilder()
                .withTopologyKey(label)
                .withWhenUnsatisfiable("DoNotSchedule")
                .withMaxSkew(1)
                .withMinDomains(MORE_THAN_EXIST)
                .withNodeAffinityPolicy("Ignore")
                .withNewLabelSelector()
                .withMatchLabels(Names.selector(cluster))
                .endLabelSelector()
                .build());
        return all;
    }
}
