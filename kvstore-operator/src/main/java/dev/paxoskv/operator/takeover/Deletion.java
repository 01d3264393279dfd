package dev.paxoskv.operator.takeover;

import io.fabric8.kubernetes.api.model.DeleteOptions;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import org.jspecify.annotations.Nullable;

/** Deletes the observed object, and no later one with its name. The client's own deletions cannot name a UID. */
final class Deletion {
    private Deletion() {}

    static void send(KubernetesClient client, HasMetadata object, @Nullable Long graceSeconds) {
        ObjectMeta metadata = object.getMetadata();
        DeleteOptions options = new DeleteOptionsBuilder()
                .withGracePeriodSeconds(graceSeconds)
                .withPropagationPolicy(DeletionPropagation.BACKGROUND.toString())
                .withNewPreconditions()
                .withUid(metadata.getUid())
                .endPreconditions()
                .build();
        String root = object.getApiVersion().contains("/") ? "/apis" : "/api";
        String _ = client.raw(
                String.join(
                        "/",
                        root,
                        object.getApiVersion(),
                        "namespaces",
                        metadata.getNamespace(),
                        object.getPlural(),
                        metadata.getName()),
                "DELETE",
                options);
    }
}
