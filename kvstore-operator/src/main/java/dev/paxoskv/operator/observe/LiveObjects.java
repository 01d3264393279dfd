package dev.paxoskv.operator.observe;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.job.JobProgress;
import dev.paxoskv.operator.job.Warnings;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the current objects from the API server. */
public final class LiveObjects implements ClusterObjects {

    private final PaxosKVCluster resource;
    private final KubernetesClient client;
    private final String namespace;
    private final String cluster;
    private final Map<String, String> selector;

    public LiveObjects(PaxosKVCluster resource, KubernetesClient client) {
        this.resource = resource;
        this.client = client;
        this.namespace = resource.getMetadata().getNamespace();
        this.cluster = resource.getMetadata().getName();
        this.selector = Names.selector(cluster);
    }

    @Override
    public Optional<StatefulSet> set() {
        return Optional.ofNullable(client.apps()
                        .statefulSets()
                        .inNamespace(namespace)
                        .withName(cluster)
                        .get())
                .filter(this::isOurs);
    }

    @Override
    public List<PersistentVolumeClaim> claims() {
        return client.persistentVolumeClaims()
                .inNamespace(namespace)
                .withLabels(selector)
                .list()
                .getItems();
    }

    @Override
    public Optional<PersistentVolumeClaim> claim(int ordinal) {
        return Optional.ofNullable(client.persistentVolumeClaims()
                .inNamespace(namespace)
                .withName(Names.claim(cluster, ordinal))
                .get());
    }

    @Override
    public List<Pod> pods() {
        return client.pods().inNamespace(namespace).withLabels(selector).list().getItems();
    }

    @Override
    public Optional<ConfigMap> formed() {
        return Optional.ofNullable(client.configMaps()
                        .inNamespace(namespace)
                        .withName(Names.formed(cluster))
                        .get())
                .filter(this::isOurs);
    }

    /** Objects of other applications, and of a deleted resource, may have the same name. */
    private boolean isOurs(HasMetadata object) {
        return Names.isOwned(object, resource);
    }

    @Override
    public Optional<Job> job(String name) {
        return Optional.ofNullable(
                client.batch().v1().jobs().inNamespace(namespace).withName(name).get());
    }

    @Override
    public JobProgress progressOf(Job job) {
        return JobProgress.read(client, job);
    }

    @Override
    public Optional<String> warningOf(HasMetadata object) {
        return Warnings.latest(client, object);
    }

    /** Only volumes that are bound to nodes by name, such as local volumes, are lost with their node. */
    @Override
    public boolean isNodeGone(PersistentVolumeClaim claim) {
        return volumeOf(claim)
                .filter(bound -> VolumeNodes.areGone(bound.getSpec().getNodeAffinity(), this::hasNode))
                .isPresent();
    }

    @Override
    public boolean isVolumeRetained(PersistentVolumeClaim claim) {
        try {
            return volumeOf(claim)
                    .filter(bound -> "Retain".equals(bound.getSpec().getPersistentVolumeReclaimPolicy()))
                    .isPresent();
        } catch (KubernetesClientException _) {
            return false;
        }
    }

    private Optional<PersistentVolume> volumeOf(PersistentVolumeClaim claim) {
        return Optional.ofNullable(claim.getSpec().getVolumeName())
                .map(volume -> client.persistentVolumes().withName(volume).get());
    }

    private boolean hasNode(String key, String value) {
        var nodes = VolumeNodes.NAME.equals(key)
                ? client.nodes().withField(key, value)
                : client.nodes().withLabel(key, value);
        return !nodes.list().getItems().isEmpty();
    }
}
