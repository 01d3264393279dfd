package dev.paxoskv.operator.scenario;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the Kubernetes controllers that the operator depends on. They create the pods and claims of StatefulSets,
 * protect the claims of running pods, and delete the pods of deleted jobs.
 */
final class SimulatedControllers {

    private static final String PROTECTION = "kubernetes.io/pvc-protection";
    private static final int CONFLICT = 409;

    private final KubernetesClient client;
    private final String namespace;
    private final SimulatedKubelet kubelet;

    /** Whether new pods are rejected, as by a quota. */
    boolean rejectsPods;

    SimulatedControllers(KubernetesClient client, String namespace, SimulatedKubelet kubelet) {
        this.client = client;
        this.namespace = namespace;
        this.kubelet = kubelet;
    }

    void step() {
        collectPodsOfDeletedJobs();
        releaseDeletedClaims();
        client.apps().statefulSets().inNamespace(namespace).list().getItems().forEach(set -> {
            List<Pod> pods = podsOf(set.getMetadata().getName());
            control(set, pods);
            countDisruptions(set, pods);
        });
    }

    private List<Pod> podsOf(String cluster) {
        return kubelet.pods().stream()
                .filter(pod -> SimulatedKubelet.cluster(pod).equals(cluster))
                .toList();
    }

    private void control(StatefulSet set, List<Pod> pods) {
        String revision = revision(set);
        String cluster = set.getMetadata().getName();
        int first = set.getSpec().getOrdinals() == null
                ? 0
                : set.getSpec().getOrdinals().getStart();
        int replicas = set.getSpec().getReplicas();
        int end = first + replicas;
        for (int ordinal = first; ordinal < end; ordinal++) {
            String name = cluster + "-" + ordinal;
            if (!rejectsPods
                    && pods.stream()
                            .noneMatch(pod -> pod.getMetadata().getName().equals(name))) {
                createClaim(set, name);
                createPod(set, name, revision);
            }
        }
        pods.stream()
                .filter(pod -> ordinal(pod) >= end || ordinal(pod) < first)
                .forEach(pod -> client.resource(pod)
                        .inNamespace(namespace)
                        .withGracePeriod(0)
                        .delete());
        boolean current = set.getStatus() != null
                && revision.equals(set.getStatus().getUpdateRevision())
                && Objects.equals(
                        set.getStatus().getObservedGeneration(),
                        set.getMetadata().getGeneration());
        if (!current) {
            updateStatus(new StatefulSetBuilder(set)
                    .withNewStatus()
                    .withReplicas(replicas)
                    .withUpdateRevision(revision)
                    .withObservedGeneration(set.getMetadata().getGeneration())
                    .endStatus()
                    .build());
        }
    }

    /** Updates the disruption budget. A real API server evicts no pod until the status of the budget is set. */
    private void countDisruptions(StatefulSet set, List<Pod> pods) {
        String cluster = set.getMetadata().getName();
        PodDisruptionBudget budget = client.policy()
                .v1()
                .podDisruptionBudget()
                .inNamespace(namespace)
                .withName(cluster)
                .get();
        if (budget == null) {
            return;
        }
        int expected = set.getSpec().getReplicas();
        int healthy = (int) pods.stream().filter(Readiness::isPodReady).count();
        PodDisruptionBudget counted = new PodDisruptionBudgetBuilder(budget)
                .withNewStatus()
                .withObservedGeneration(budget.getMetadata().getGeneration())
                .withExpectedPods(expected)
                .withCurrentHealthy(healthy)
                .withDesiredHealthy(Math.max(0, expected - 1))
                .withDisruptionsAllowed(Math.max(0, healthy - Math.max(0, expected - 1)))
                .endStatus()
                .build();
        if (!counted.equals(budget)) {
            updateStatus(counted);
        }
    }

    /** Updates the status. After a conflict, the next step tries again. */
    private void updateStatus(HasMetadata object) {
        try {
            var _ = client.resource(object).inNamespace(namespace).updateStatus();
        } catch (KubernetesClientException e) {
            if (e.getCode() != CONFLICT) {
                throw e;
            }
        }
    }

    private static String revision(StatefulSet set) {
        return set.getMetadata().getName() + "-"
                + HexFormat.of().toHexDigits(set.getSpec().getTemplate().hashCode());
    }

    private static int ordinal(Pod pod) {
        return Integer.parseInt(pod.getMetadata().getName().replaceFirst("^.*-", ""));
    }

    private void createClaim(StatefulSet set, String pod) {
        if (kubelet.claimOf(pod) != null) {
            return;
        }
        PersistentVolumeClaim template = set.getSpec().getVolumeClaimTemplates().getFirst();
        var _ = client.resource(new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withName("data-" + pod)
                        .withNamespace(namespace)
                        .withFinalizers(PROTECTION)
                        .withLabels(template.getMetadata().getLabels())
                        .withAnnotations(template.getMetadata().getAnnotations())
                        .endMetadata()
                        .withSpec(template.getSpec())
                        .build())
                .inNamespace(namespace)
                .create();
    }

    private void createPod(StatefulSet set, String name, String revision) {
        PodTemplateSpec template = set.getSpec().getTemplate();
        Map<String, String> labels = new HashMap<>(template.getMetadata().getLabels());
        labels.put("controller-revision-hash", revision);
        var _ = client.resource(new PodBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace(namespace)
                        .withLabels(labels)
                        .withAnnotations(template.getMetadata().getAnnotations())
                        .endMetadata()
                        .withSpec(template.getSpec())
                        .editSpec()
                        .withNodeName(template.getMetadata().getAnnotations().get("node-of/" + name))
                        .addNewVolume()
                        .withName("data")
                        .withNewPersistentVolumeClaim()
                        .withClaimName("data-" + name)
                        .endPersistentVolumeClaim()
                        .endVolume()
                        .endSpec()
                        .build())
                .inNamespace(namespace)
                .create();
    }

    /** A deleted claim exists as long as a pod uses it, even a finished one. */
    private void releaseDeletedClaims() {
        List<PersistentVolumeClaim> deleted =
                client.persistentVolumeClaims().inNamespace(namespace).list().getItems().stream()
                        .filter(claim -> claim.getMetadata().getDeletionTimestamp() != null)
                        .toList();
        if (deleted.isEmpty()) {
            return;
        }
        Set<String> used = client.pods().inNamespace(namespace).list().getItems().stream()
                .flatMap(pod -> pod.getSpec().getVolumes().stream())
                .filter(volume -> volume.getPersistentVolumeClaim() != null)
                .map(volume -> volume.getPersistentVolumeClaim().getClaimName())
                .collect(Collectors.toSet());
        deleted.stream()
                .filter(claim -> !used.contains(claim.getMetadata().getName()))
                .forEach(claim -> client.resource(claim).inNamespace(namespace).edit(held -> {
                    held.getMetadata().setFinalizers(List.of());
                    return held;
                }));
    }

    /** Deletes the pods of deleted jobs. */
    private void collectPodsOfDeletedJobs() {
        client.pods().inNamespace(namespace).withLabel(SimulatedKubelet.JOB).list().getItems().stream()
                .filter(pod -> client.batch()
                                .v1()
                                .jobs()
                                .inNamespace(namespace)
                                .withName(pod.getMetadata().getLabels().get(SimulatedKubelet.JOB))
                                .get()
                        == null)
                .forEach(pod -> client.resource(pod)
                        .inNamespace(namespace)
                        .withGracePeriod(0)
                        .delete());
    }

    /** Adds the status of a finished job, with all conditions that an API server requires. */
    static Job ended(Job job, boolean succeeded, @Nullable String reason) {
        String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        return new JobBuilder(job)
                .withNewStatus()
                .withStartTime(now)
                .withCompletionTime(succeeded ? now : null)
                .addNewCondition()
                .withType(succeeded ? "SuccessCriteriaMet" : "FailureTarget")
                .withStatus("True")
                .withReason(reason)
                .endCondition()
                .addNewCondition()
                .withType(succeeded ? "Complete" : "Failed")
                .withStatus("True")
                .withReason(reason)
                .endCondition()
                .endStatus()
                .build();
    }
}
