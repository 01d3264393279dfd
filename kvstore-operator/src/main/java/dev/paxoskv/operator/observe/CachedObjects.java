package dev.paxoskv.operator.observe;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.job.JobProgress;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.util.List;
import java.util.Optional;

/** Reads objects from the caches of the informers, which may be outdated. Rarely needed objects come from the API server. */
public final class CachedObjects implements ClusterObjects {

    private final PaxosKVCluster resource;
    private final Context<PaxosKVCluster> context;
    private final LiveObjects live;
    private final String cluster;

    public CachedObjects(PaxosKVCluster resource, Context<PaxosKVCluster> context) {
        this.resource = resource;
        this.context = context;
        this.live = new LiveObjects(resource, context.getClient());
        this.cluster = resource.getMetadata().getName();
    }

    @Override
    public Optional<StatefulSet> set() {
        return context.getSecondaryResourcesAsStream(StatefulSet.class)
                .filter(set -> set.getMetadata().getName().equals(cluster) && Names.isOwned(set, resource))
                .findFirst();
    }

    @Override
    public List<PersistentVolumeClaim> claims() {
        return context.getSecondaryResourcesAsStream(PersistentVolumeClaim.class)
                .toList();
    }

    @Override
    public Optional<PersistentVolumeClaim> claim(int ordinal) {
        return live.claim(ordinal);
    }

    @Override
    public List<Pod> pods() {
        return context.getSecondaryResourcesAsStream(Pod.class).toList();
    }

    @Override
    public Optional<ConfigMap> formed() {
        return live.formed();
    }

    @Override
    public Optional<Job> job(String name) {
        return live.job(name);
    }

    @Override
    public JobProgress progressOf(Job job) {
        return live.progressOf(job);
    }

    @Override
    public Optional<String> warningOf(HasMetadata object) {
        return live.warningOf(object);
    }

    @Override
    public boolean isNodeGone(PersistentVolumeClaim claim) {
        return live.isNodeGone(claim);
    }

    @Override
    public boolean isVolumeRetained(PersistentVolumeClaim claim) {
        return live.isVolumeRetained(claim);
    }
}
