package dev.paxoskv.operator.dependent;

import dev.paxoskv.operator.job.PodDefaults;
import dev.paxoskv.operator.plan.Action;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A change of the StatefulSet.
 *
 * @param pods the new pods; null to keep the current ones
 * @param old the observed StatefulSet; null if there is none
 * @param frozen the operator rejected the spec, so the pod template must not change
 * @param options the options of new pods
 */
public record SetChange(
        Action.@Nullable PodChange pods,
        @Nullable StatefulSet old,
        boolean frozen,
        PodDefaults defaults,
        MemberOptions options) {

    /** Whether the StatefulSet exists or is created. */
    boolean hasSet() {
        return old != null || pods != null;
    }

    int replicas() {
        return pods != null ? pods.replicas() : old == null ? 0 : old.getSpec().getReplicas();
    }

    /** The lowest ordinal of the pods. During a recovery in which only the survivor runs, this is the survivor's ordinal. */
    int firstOrdinal() {
        if (pods != null) {
            return pods.first();
        }
        return old == null || old.getSpec().getOrdinals() == null
                ? 0
                : Objects.requireNonNullElse(old.getSpec().getOrdinals().getStart(), 0);
    }
}
