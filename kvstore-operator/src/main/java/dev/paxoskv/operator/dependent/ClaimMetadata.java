package dev.paxoskv.operator.dependent;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Map;
import java.util.Set;

/** Keeps the {@link CommonMetadata} of existing claims, which their StatefulSet never changes. */
final class ClaimMetadata {

    private static final Set<Integer> GONE_OR_CHANGED = Set.of(404, 409);

    private ClaimMetadata() {}

    /** Patches a claim if it differs. One that has changed since it was read waits for the next reconciliation. */
    static void keep(KubernetesClient client, PaxosKVCluster cluster, PersistentVolumeClaim claim) {
        ObjectMeta old = claim.getMetadata();
        ObjectMeta wanted = new ObjectMetaBuilder(old).build();
        CommonMetadata.of(cluster).forClaims().applyTo(wanted);
        if (wanted.getLabels().equals(old.getLabels())
                && wanted.getAnnotations().equals(old.getAnnotations())) {
            return;
        }
        ObjectNode patch = new ObjectMapper().createObjectNode();
        ObjectNode metadata = patch.putObject("metadata").put("resourceVersion", old.getResourceVersion());
        replace(metadata.putObject("labels"), old.getLabels(), wanted.getLabels());
        replace(metadata.putObject("annotations"), old.getAnnotations(), wanted.getAnnotations());
        try {
            client.resource(claim).patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
        } catch (KubernetesClientException e) {
            if (!GONE_OR_CHANGED.contains(e.getCode())) {
                throw e;
            }
        }
    }

    private static void replace(ObjectNode patch, Map<String, String> old, Map<String, String> wanted) {
        old.keySet().forEach(patch::putNull);
        wanted.forEach(patch::put);
    }
}
