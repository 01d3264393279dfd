package dev.paxoskv.operator.status;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.takeover.TakeoverState;
import java.time.Instant;
import java.util.Objects;

/** Reports a deleted cluster that stays for the sake of its cut-over. */
public final class HeldDeletion {
    /** The reason of the conditions and the event. */
    public static final String REASON = "DeletionHeld";

    private HeldDeletion() {}

    /** Keeps {@code status.follow}, which tells whether the takeover was complete before the deletion. */
    public static PaxosKVClusterStatus status(PaxosKVCluster cluster, String message, Instant now) {
        PaxosKVClusterStatus old = Objects.requireNonNullElse(cluster.getStatus(), PaxosKVClusterStatus.NONE);
        Long generation = cluster.getMetadata().getGeneration();
        ConditionList conditions = new ConditionList(old.conditions(), generation, now);
        conditions.setUnknown("Available", REASON, message);
        conditions.set("Ready", false, REASON, message);
        conditions.set("Progressing", false, REASON, message);
        conditions.set(TakeoverState.CONDITION, false, REASON, message);
        return old.withConditions(generation, conditions.list());
    }
}
