package dev.paxoskv.operator.job;

import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The settings that the pod of a job shares with the members: the image, where it may run, and the common metadata.
 *
 * @param nodeSelector the labels that a Kubernetes node needs
 * @param nodes the Kubernetes nodes that the pod may run on; null for all
 * @param priorityClassName null for the default of Kubernetes
 */
public record Runner(
        String image,
        String pullPolicy,
        List<LocalObjectReference> pullSecrets,
        PodSecurityContext securityContext,
        Map<String, String> nodeSelector,
        @Nullable NodeAffinity nodes,
        List<Toleration> tolerations,
        @Nullable String priorityClassName,
        Map<String, String> labels,
        Map<String, String> annotations) {

    public Runner {
        pullSecrets = List.copyOf(pullSecrets);
        nodeSelector = Map.copyOf(nodeSelector);
        tolerations = List.copyOf(tolerations);
        labels = Map.copyOf(labels);
        annotations = Map.copyOf(annotations);
    }

    /** The same settings with another image. */
    public Runner with(PodImage other) {
        return new Runner(
                other.name(),
                other.pullPolicy(),
                other.pullSecrets(),
                securityContext,
                nodeSelector,
                nodes,
                tolerations,
                priorityClassName,
                labels,
                annotations);
    }
}
