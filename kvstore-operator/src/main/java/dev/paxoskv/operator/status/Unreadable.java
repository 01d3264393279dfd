package dev.paxoskv.operator.status;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.api.v1alpha1.TolerantResource;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/** Reports a resource that the operator cannot read, and so leaves alone. */
public final class Unreadable {

    /** The reason of the conditions and the event, for all kinds. */
    public static final String REASON = "Unreadable";

    private Unreadable() {}

    /** Publishes the problem of a resource as an event and in the log, and returns the message. Empty if it has none. */
    public static Optional<String> report(TolerantResource<?, ?> resource, Events events) {
        Optional<String> message = resource.problem()
                .map(problem -> problem + "; the operator does not manage this resource until you correct that");
        message.ifPresent(text -> events.tell(resource, true, REASON, text));
        return message;
    }

    /** The status of a cluster with an unreadable spec. It keeps all that later reconciliations need to remember. */
    public static PaxosKVClusterStatus status(PaxosKVCluster cluster, String message, Instant now) {
        PaxosKVClusterStatus old = Objects.requireNonNullElse(cluster.getStatus(), PaxosKVClusterStatus.NONE);
        Long generation = cluster.getMetadata().getGeneration();
        ConditionList conditions = new ConditionList(old.conditions(), generation, now);
        conditions.setUnknown("Available", REASON, message);
        conditions.set("Ready", false, REASON, message);
        conditions.set("Progressing", false, REASON, message);
        conditions.set("SpecAccepted", false, REASON, message);
        conditions.set(StalledCondition.TYPE, true, REASON, new Kubectl(cluster).edit(message));
        return old.withConditions(generation, conditions.list());
    }
}
