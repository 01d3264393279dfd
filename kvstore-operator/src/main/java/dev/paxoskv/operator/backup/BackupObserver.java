package dev.paxoskv.operator.backup;

import dev.paxoskv.client.internal.input.Durations;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackup;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackupSpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackupStatus;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.backup.BackupObservation.ClaimState;
import dev.paxoskv.operator.backup.BackupObservation.ClusterState;
import dev.paxoskv.operator.backup.BackupObservation.Ended;
import dev.paxoskv.operator.backup.BackupObservation.JobView;
import dev.paxoskv.operator.job.JobProgress;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Observes the dependencies of a backup in the API server. It requests nothing for a backup that has ended. */
@Singleton
public final class BackupObserver {

    private static final Duration TIMEOUT = Duration.ofHours(1);

    private final KubernetesClient client;
    private final Clock clock;

    @Inject
    public BackupObserver(KubernetesClient client, Clock clock) {
        this.client = client;
        this.clock = clock;
    }

    /** Observes a backup. */
    public BackupLook look(PaxosKVBackup backup) {
        PaxosKVBackupSpec spec = backup.getSpec();
        PaxosKVBackupStatus status = backup.getStatus();
        boolean terminating = backup.getMetadata().getDeletionTimestamp() != null;
        Ended ended = ended(status);
        boolean settled = ended != Ended.NOT_YET && !terminating;
        PaxosKVCluster cluster = settled ? null : cluster(backup);
        BackupJobs jobs = new BackupJobs(backup);
        BackupObservation observation = new BackupObservation(
                clock.instant(),
                deadline(backup),
                ended,
                terminating,
                spec.deletionPolicy() == PaxosKVBackupSpec.DeletionPolicy.Delete,
                status != null && status.job() != null,
                state(cluster),
                settled ? ClaimState.PRESENT : claim(backup),
                settled ? null : job(backup, jobs.saveName()),
                terminating ? job(backup, jobs.deleteName()) : null);
        return new BackupLook(observation, observation.cluster() == ClusterState.UNREADABLE ? null : cluster);
    }

    /** The result of a backup, from its conditions. */
    public static Ended ended(@Nullable PaxosKVBackupStatus status) {
        if (holds(status == null ? null : status.conditions(), "Complete")) {
            return Ended.SAVED;
        }
        return holds(status == null ? null : status.conditions(), "Failed") ? Ended.FAILED : Ended.NOT_YET;
    }

    private static boolean holds(@Nullable List<Condition> conditions, String type) {
        return Objects.requireNonNullElse(conditions, List.<Condition>of()).stream()
                .anyMatch(condition -> condition.getType().equals(type) && "True".equals(condition.getStatus()));
    }

    private static Instant deadline(PaxosKVBackup backup) {
        String timeout = backup.getSpec().timeout();
        return Instant.parse(backup.getMetadata().getCreationTimestamp())
                .plus(timeout == null ? TIMEOUT : Durations.parse(timeout));
    }

    private @Nullable PaxosKVCluster cluster(PaxosKVBackup backup) {
        return client.resources(PaxosKVCluster.class)
                .inNamespace(backup.getMetadata().getNamespace())
                .withName(backup.getSpec().clusterName())
                .get();
    }

    private static ClusterState state(@Nullable PaxosKVCluster cluster) {
        if (cluster == null) {
            return ClusterState.MISSING;
        }
        if (cluster.problem().isPresent()) {
            return ClusterState.UNREADABLE;
        }
        boolean serves =
                cluster.getStatus() != null && holds(cluster.getStatus().conditions(), "Available");
        return serves ? ClusterState.AVAILABLE : ClusterState.NOT_AVAILABLE;
    }

    /** The state of the claim. A bucket always counts as present, because the job reports a missing one. */
    private ClaimState claim(PaxosKVBackup backup) {
        String name = backup.getSpec().destination().claimName();
        if (name == null) {
            return ClaimState.PRESENT;
        }
        PersistentVolumeClaim claim = client.persistentVolumeClaims()
                .inNamespace(backup.getMetadata().getNamespace())
                .withName(name)
                .get();
        if (claim == null) {
            return ClaimState.MISSING;
        }
        return claim.getMetadata().getDeletionTimestamp() == null ? ClaimState.PRESENT : ClaimState.DELETING;
    }

    private @Nullable JobView job(PaxosKVBackup backup, String name) {
        String namespace = backup.getMetadata().getNamespace();
        Job job =
                client.batch().v1().jobs().inNamespace(namespace).withName(name).get();
        if (job == null) {
            return null;
        }
        JobProgress progress = JobProgress.read(client, job);
        JobView.Stage stage = switch (progress.end()) {
            case NOT_YET -> JobView.Stage.RUNNING;
            case DONE -> JobView.Stage.DONE;
            case FAILED -> JobView.Stage.FAILED;
        };
        return new JobView(
                stage,
                job.hasOwnerReferenceFor(backup),
                job.getMetadata().getDeletionTimestamp() != null,
                progress.text(),
                stage == JobView.Stage.DONE ? SavedFile.parse(progress.text()).orElse(null) : null);
    }
}
