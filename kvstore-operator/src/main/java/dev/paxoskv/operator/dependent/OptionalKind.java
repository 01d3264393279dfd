package dev.paxoskv.operator.dependent;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.Map;

/**
 * Objects of a kind that another product defines. The API server may not know this kind, and informers cannot watch it. So
 * this class requests each object by name.
 */
public final class OptionalKind {

    private final KubernetesClient client;
    private final ResourceDefinitionContext type;

    public OptionalKind(KubernetesClient client, ResourceDefinitionContext type) {
        this.client = client;
        this.type = type;
    }

    /**
     * Creates or changes an object of a cluster.
     *
     * @return the object with its status
     * @throws ForeignObjectException if the name is taken
     */
    public GenericKubernetesResource apply(
            PaxosKVCluster cluster, String name, Map<String, String> moreLabels, Map<String, Object> spec) {
        GenericKubernetesResource found = resource(cluster, name).get();
        if (found != null && !Names.isOwned(found, cluster)) {
            throw new ForeignObjectException(type.getKind(), name);
        }
        GenericKubernetesResource desired = desired(cluster, name, moreLabels, spec);
        if (found != null && Subset.contains(found, desired)) {
            return found;
        }
        return client.genericKubernetesResources(type)
                .inNamespace(cluster.getMetadata().getNamespace())
                .resource(desired)
                .patch(Applier.APPLY, desired);
    }

    private GenericKubernetesResource desired(
            PaxosKVCluster cluster, String name, Map<String, String> moreLabels, Map<String, Object> spec) {
        GenericKubernetesResource desired = new GenericKubernetesResourceBuilder()
                .withApiVersion(type.getGroup() + "/" + type.getVersion())
                .withKind(type.getKind())
                .withNewMetadata()
                .withLabels(moreLabels)
                .endMetadata()
                .build();
        desired.setAdditionalProperty("spec", spec);
        OwnedObject.complete(desired, name, cluster);
        Applier.stamp(desired);
        return desired;
    }

    /** Deletes an object if it belongs to the cluster. */
    public void delete(PaxosKVCluster cluster, String name) {
        GenericKubernetesResource found = resource(cluster, name).get();
        if (found != null && found.hasOwnerReferenceFor(cluster)) {
            var _ = resource(cluster, name).delete();
        }
    }

    private Resource<GenericKubernetesResource> resource(PaxosKVCluster cluster, String name) {
        return client.genericKubernetesResources(type)
                .inNamespace(cluster.getMetadata().getNamespace())
                .withName(name);
    }
}
