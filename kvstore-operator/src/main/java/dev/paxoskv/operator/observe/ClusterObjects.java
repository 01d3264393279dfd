package dev.paxoskv.operator.observe;

import dev.paxoskv.operator.job.JobProgress;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.List;
import java.util.Optional;

/** The Kubernetes objects of one cluster, from a cache or from the API server. */
public interface ClusterObjects {

    Optional<StatefulSet> set();

    /** The claims with the label of the cluster. */
    List<PersistentVolumeClaim> claims();

    /** The claim with the name that the pod of an ordinal uses, even if another application owns it. Never cached. */
    Optional<PersistentVolumeClaim> claim(int ordinal);

    List<Pod> pods();

    /** The record of how the cluster is formed. */
    Optional<ConfigMap> formed();

    /** A job by its name. Never cached. */
    Optional<Job> job(String name);

    /** The progress of a job. Never cached. */
    JobProgress progressOf(Job job);

    /** Quotes the latest warning event about an object. Never cached. */
    Optional<String> warningOf(HasMetadata object);

    /** Whether the volume of a claim can only be reached from nodes that no longer exist. */
    boolean isNodeGone(PersistentVolumeClaim claim);

    /** Whether the volume of a claim outlives it. False if the operator cannot read the volume. Never cached. */
    boolean isVolumeRetained(PersistentVolumeClaim claim);
}
