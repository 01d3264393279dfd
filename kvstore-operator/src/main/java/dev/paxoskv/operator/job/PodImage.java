package dev.paxoskv.operator.job;

import dev.paxoskv.operator.Names;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;

/** An image, and how a Kubernetes node gets it. */
public record PodImage(String name, String pullPolicy, List<LocalObjectReference> pullSecrets) {

    /** The image of the first container of a template. */
    public static PodImage of(PodTemplateSpec template) {
        return of(template.getSpec(), template.getSpec().getContainers().getFirst());
    }

    private static PodImage of(PodSpec pod, Container container) {
        return new PodImage(container.getImage(), container.getImagePullPolicy(), pod.getImagePullSecrets());
    }

    /** The images of the ready members of a cluster. Unlike the image in its spec, they are known to work. */
    public static List<PodImage> ofReadyMembers(KubernetesClient client, HasMetadata cluster) {
        return client
                .pods()
                .inNamespace(cluster.getMetadata().getNamespace())
                .withLabels(Names.selector(cluster.getMetadata().getName()))
                .list()
                .getItems()
                .stream()
                .filter(PodImage::isReady)
                .map(Pod::getSpec)
                // A service mesh may put its container first.
                .flatMap(pod -> pod.getContainers().stream()
                        .filter(container -> container.getName().equals("paxoskv"))
                        .map(container -> of(pod, container)))
                .toList();
    }

    private static boolean isReady(Pod pod) {
        return pod.getStatus() != null
                && pod.getStatus().getConditions().stream()
                        .anyMatch(condition ->
                                "Ready".equals(condition.getType()) && "True".equals(condition.getStatus()));
    }
}
