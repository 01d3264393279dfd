package dev.paxoskv.operator.placement;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.Rejection;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Reads the zones of single nodes, because a watch would receive all nodes of Kubernetes. Thread-safe. */
final class NodeZones {
    private static final Duration LIFETIME = Duration.ofMinutes(1);

    private final KubernetesClient client;
    private final Clock clock;
    private final Map<String, Reading> recent = new ConcurrentHashMap<>();

    /** The label of a node, if it has one, or else why the node could not be read. */
    record Reading(@Nullable String zone, @Nullable String problem, Instant at) {}

    NodeZones(KubernetesClient client, Clock clock) {
        this.client = client;
        this.clock = clock;
    }

    Reading of(String node) {
        Instant now = clock.instant();
        recent.values().removeIf(old -> old.at().plus(LIFETIME).isBefore(now));
        Reading reading = recent.get(node);
        if (reading == null) {
            reading = read(node, now);
            recent.put(node, reading);
        }
        return reading;
    }

    private Reading read(String node, Instant now) {
        try {
            // the operator's role allows list, but not get
            return client.nodes().withField("metadata.name", node).list().getItems().stream()
                    .findFirst()
                    .map(found -> new Reading(found.getMetadata().getLabels().get(Names.ZONE), null, now))
                    .orElseGet(() -> new Reading(null, "the node " + node + " does not exist", now));
        } catch (KubernetesClientException e) {
            return new Reading(null, "cannot read the zones of nodes: " + Rejection.text(e), now);
        }
    }
}
