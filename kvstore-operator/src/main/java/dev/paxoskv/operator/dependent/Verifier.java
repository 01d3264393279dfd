package dev.paxoskv.operator.dependent;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.ArchiveSpec;
import dev.paxoskv.operator.api.v1alpha1.BackupDestinationSpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.VerificationSpec;
import dev.paxoskv.operator.job.CommandJob;
import dev.paxoskv.operator.job.CommandPod;
import dev.paxoskv.operator.job.JobProgress;
import dev.paxoskv.operator.job.MemoryLimit;
import dev.paxoskv.operator.job.PodDefaults;
import dev.paxoskv.operator.job.PodImage;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The CronJob that runs {@code paxoskv archive verify}. Without a schedule it is suspended, but it exists: {@code deploy/undo}
 * makes its jobs from this template, and depends on the name of the container and the order of its arguments.
 */
@Singleton
public final class Verifier {

    private static final String COMPONENT = "verify";
    private static final long TIMEOUT_SECONDS = 24 * 3600;

    private final KubernetesClient client;
    private final Applier applier;

    @Inject
    public Verifier(KubernetesClient client, Applier applier) {
        this.client = client;
        this.applier = applier;
    }

    /**
     * The archive to verify.
     *
     * @param image the image of its archiver
     * @param mounted whether a pod of its archiver is on a Kubernetes node
     * @param due whether the schedule applies now
     */
    public record Target(ArchiveSpec spec, String clusterId, PodImage image, boolean mounted, boolean due) {

        /** The settings of the jobs. */
        public VerificationSpec verification() {
            return Objects.requireNonNullElse(spec.verification(), VerificationSpec.NONE);
        }

        private String identity() {
            return SnapshotStore.of(spec.destination())
                            .describe(spec.destination().directory()) + " " + clusterId;
        }
    }

    private static String name(PaxosKVCluster cluster) {
        return cluster.getMetadata().getName() + "-" + COMPONENT;
    }

    private Optional<CronJob> find(PaxosKVCluster cluster) {
        return Optional.ofNullable(client.batch()
                        .v1()
                        .cronjobs()
                        .inNamespace(cluster.getMetadata().getNamespace())
                        .withName(name(cluster))
                        .get())
                .filter(found -> Names.isOwned(found, cluster));
    }

    /**
     * Creates or changes the CronJob.
     *
     * @throws ForeignObjectException if the name is taken
     */
    public void apply(PaxosKVCluster cluster, Target target, PodDefaults defaults) {
        String schedule = target.verification().schedule();
        Job job = job(cluster, target, new MemberPod(cluster, defaults));
        CronJob desired = new CronJobBuilder()
                .withNewMetadata()
                .endMetadata()
                .withNewSpec()
                .withSchedule(Objects.requireNonNullElse(schedule, "@yearly"))
                .withTimeZone("Etc/UTC")
                .withSuspend(schedule == null || !target.due())
                .withConcurrencyPolicy("Forbid")
                .withSuccessfulJobsHistoryLimit(1)
                .withFailedJobsHistoryLimit(1)
                .withNewJobTemplate()
                .withNewMetadata()
                .addToLabels(job.getMetadata().getLabels())
                .addToAnnotations(job.getMetadata().getAnnotations())
                .addToAnnotations(Archiver.LOCATION, target.identity())
                .endMetadata()
                .withSpec(job.getSpec())
                .endJobTemplate()
                .endSpec()
                .build();
        OwnedObject.complete(desired, name(cluster), cluster);
        boolean _ = applier.apply(cluster, find(cluster).orElse(null), desired);
    }

    /** Deletes the CronJob and its jobs. */
    public void delete(PaxosKVCluster cluster) {
        find(cluster)
                .ifPresent(found -> client.resource(found)
                        .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                        .delete());
    }

    /** The jobs for this archive, and not for an earlier destination or cluster id. The latest is first. */
    public List<Job> jobs(PaxosKVCluster cluster, Target target) {
        return client
                .batch()
                .v1()
                .jobs()
                .inNamespace(cluster.getMetadata().getNamespace())
                .withLabels(CommandPod.selector(cluster.getMetadata().getName(), COMPONENT))
                .list()
                .getItems()
                .stream()
                .filter(job -> Archiver.location(job.getMetadata()).equals(target.identity()))
                .sorted(Comparator.comparing((Job job) -> job.getMetadata().getCreationTimestamp())
                        .thenComparing(job -> job.getMetadata().getName())
                        .reversed())
                .toList();
    }

    /** Reads the pods of a job. */
    public JobProgress progress(Job job) {
        return JobProgress.read(client, job);
    }

    private Job job(PaxosKVCluster cluster, Target target, MemberPod member) {
        BackupDestinationSpec destination = target.spec().destination();
        SnapshotStore store = SnapshotStore.of(destination);
        Job job = new CommandJob(
                        name(cluster),
                        cluster.getMetadata().getNamespace(),
                        COMPONENT,
                        cluster.getMetadata().getName(),
                        Names.owner(cluster),
                        member.runner().with(target.image()),
                        Objects.requireNonNullElseGet(
                                target.verification().resources(), () -> doubled(member.resources())),
                        List.of(
                                "archive",
                                "verify",
                                store.location(destination.directory()),
                                "--from-cluster",
                                target.clusterId()),
                        store.mounts(),
                        store.access(),
                        TIMEOUT_SECONDS,
                        null,
                        false)
                .build();
        PodSpec pod = job.getSpec().getTemplate().getSpec();
        // Only the mount is read-only, because the archiver has attached the same volume for writing.
        pod.getContainers().getFirst().getVolumeMounts().stream()
                .filter(mount -> mount.getName().equals(SnapshotStore.VOLUME))
                .forEach(mount -> mount.setReadOnly(true));
        if (target.mounted() && destination.claimName() != null && !isShared(cluster, destination.claimName())) {
            placeBesideArchiver(pod, cluster.getMetadata().getName());
        }
        return job;
    }

    private boolean isShared(PaxosKVCluster cluster, String claim) {
        PersistentVolumeClaim found = client.persistentVolumeClaims()
                .inNamespace(cluster.getMetadata().getNamespace())
                .withName(claim)
                .get();
        return found != null && found.getSpec().getAccessModes().contains("ReadWriteMany");
    }

    private static void placeBesideArchiver(PodSpec pod, String cluster) {
        pod.setAffinity(new AffinityBuilder(Objects.requireNonNullElseGet(pod.getAffinity(), Affinity::new))
                .withNewPodAffinity()
                .addNewRequiredDuringSchedulingIgnoredDuringExecution()
                .withTopologyKey("kubernetes.io/hostname")
                .withNewLabelSelector()
                .withMatchLabels(Archiver.selector(cluster))
                .endLabelSelector()
                .endRequiredDuringSchedulingIgnoredDuringExecution()
                .endPodAffinity()
                .build());
    }

    /** A replay needs up to twice the heap of a member. */
    private static ResourceRequirements doubled(ResourceRequirements member) {
        OptionalLong limit = MemoryLimit.of(member);
        return limit.isEmpty()
                ? member
                : new ResourceRequirementsBuilder(member)
                        .addToLimits("memory", new Quantity(Math.ceilDiv(2 * limit.getAsLong(), 1 << 20) + "Mi"))
                        .build();
    }
}
