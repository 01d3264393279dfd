package dev.paxoskv.operator.backup;

import dev.paxoskv.operator.OperatorSettings;
import dev.paxoskv.operator.Rejection;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackup;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.dependent.MemberPod;
import dev.paxoskv.operator.job.CommandJob;
import dev.paxoskv.operator.job.PodDefaults;
import dev.paxoskv.operator.job.PodImage;
import dev.paxoskv.operator.job.Runner;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Performs the actions of backups. It keeps an existing job, because jobs with the same name do the same. */
@Singleton
public final class BackupActor {

    private static final Logger LOG = Logger.getLogger(BackupActor.class);
    private static final int CONFLICT = 409;
    private static final int FORBIDDEN = 403;

    private final KubernetesClient client;
    private final PodDefaults defaults;

    @Inject
    public BackupActor(KubernetesClient client, OperatorSettings settings) {
        this.client = client;
        this.defaults = PodDefaults.of(settings, client);
    }

    /**
     * The outcome of an action.
     *
     * @param action the action; a {@link BackupAction.Release} instead of a deletion that is no longer possible
     * @param rejected the error if the API server rejected it; null otherwise
     */
    public record Outcome(BackupAction action, @Nullable String rejected) {}

    /** Performs an action. */
    public Outcome perform(PaxosKVBackup backup, BackupLook look, BackupAction action) {
        try {
            switch (action) {
                case BackupAction.StartSave(long seconds) ->
                    create(
                            backup,
                            new BackupJobs(backup).save(runner(backup, look), acceptsTls(look.cluster()), seconds));
                case BackupAction.StartDelete _ -> create(backup, new BackupJobs(backup).delete(runner(backup, look)));
                case BackupAction.Adopt _ -> stopRestoredSave(backup);
                case BackupAction.StopSave _ -> stopSave(backup);
                case BackupAction.Conclude _, BackupAction.Fail _ -> expireSave(backup, look);
                case BackupAction.Idle _, BackupAction.Wait _, BackupAction.Stuck _, BackupAction.Release _ -> {}
            }
            return new Outcome(action, null);
        } catch (KubernetesClientException e) {
            if (action instanceof BackupAction.StartDelete && Rejection.isNamespaceDeleted(e)) {
                return new Outcome(release(backup), null);
            }
            return new Outcome(action, e.getCode() == CONFLICT ? null : Rejection.text(e));
        }
    }

    void annotate(PaxosKVBackup backup, Map<String, String> annotations) {
        client.resources(PaxosKVBackup.class)
                .inNamespace(backup.getMetadata().getNamespace())
                .withName(backup.getMetadata().getName())
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        Serialization.asJson(Map.of(
                                "metadata", Map.of("uid", backup.getMetadata().getUid(), "annotations", annotations))));
    }

    boolean abandons(PaxosKVBackup backup, KubernetesClientException failure) {
        if (failure.getCode() != FORBIDDEN) {
            return false;
        }
        try {
            Namespace namespace = client.namespaces()
                    .withName(backup.getMetadata().getNamespace())
                    .get();
            if (namespace != null && namespace.isMarkedForDeletion()) {
                var _ = release(backup);
                return true;
            }
        } catch (KubernetesClientException e) {
            failure.addSuppressed(e);
        }
        return false;
    }

    /** A job that came back with the resource would replace the file with a snapshot of the present. */
    private void stopRestoredSave(PaxosKVBackup backup) {
        Job job = client.batch()
                .v1()
                .jobs()
                .inNamespace(backup.getMetadata().getNamespace())
                .withName(new BackupJobs(backup).saveName())
                .get();
        if (job != null && job.getMetadata().getLabels().containsKey(CommandJob.CLIENT_OF)) {
            stopSave(backup);
        }
    }

    /** Gives up the file. Only the log can say so, because such a namespace accepts no events either. */
    private static BackupAction release(PaxosKVBackup backup) {
        String text = "the file " + new BackupJobs(backup).file() + " stays, because the namespace "
                + backup.getMetadata().getNamespace() + " is being deleted";
        LOG.warnf("backup %s: %s", backup.getMetadata().getName(), text);
        return new BackupAction.Release(text);
    }

    private static boolean acceptsTls(@Nullable PaxosKVCluster cluster) {
        return cluster != null
                && cluster.getStatus() != null
                && cluster.getStatus().tls() != null
                && cluster.getStatus().tls().accepted();
    }

    private void create(PaxosKVBackup backup, Job job) {
        client.batch()
                .v1()
                .jobs()
                .inNamespace(backup.getMetadata().getNamespace())
                .resource(job)
                .create();
    }

    /**
     * Shortens the life of the finished job, because its pod keeps the claim of the destination in use. Suspends it, so that it
     * does not run again if it is restored without its status.
     */
    private void expireSave(PaxosKVBackup backup, BackupLook look) {
        if (!look.observation().hasSave()) {
            return;
        }
        try {
            client.batch()
                    .v1()
                    .jobs()
                    .inNamespace(backup.getMetadata().getNamespace())
                    .withName(new BackupJobs(backup).saveName())
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            Serialization.asJson(Map.of(
                                    "spec",
                                    Map.of("ttlSecondsAfterFinished", CommandJob.KEPT_SECONDS, "suspend", true))));
        } catch (KubernetesClientException e) {
            LOG.warnf(
                    "cannot change the job of the backup %s: %s",
                    backup.getMetadata().getName(), Rejection.text(e));
        }
    }

    /** Deletes the pods before the job, so that no pod writes to the file when the job is gone. */
    private void stopSave(PaxosKVBackup backup) {
        List<?> _ = client.batch()
                .v1()
                .jobs()
                .inNamespace(backup.getMetadata().getNamespace())
                .withName(new BackupJobs(backup).saveName())
                .withPropagationPolicy(DeletionPropagation.FOREGROUND)
                .delete();
    }

    /** The pod settings of the cluster. If the cluster is gone, these are the ones in the status of the backup. */
    Runner runner(PaxosKVBackup backup, BackupLook look) {
        PaxosKVCluster cluster = look.cluster();
        if (cluster == null) {
            return NotedRunner.of(backup.getStatus(), defaults);
        }
        Runner wanted = new MemberPod(cluster, MemberPod.defaults(cluster, defaults, () -> members(cluster))).runner();
        boolean noted = backup.getStatus() != null && backup.getStatus().image() != null;
        if (noted && !backup.isMarkedForDeletion()) {
            return wanted; // saves a request for each backup that only waits for its expiry
        }
        return PodImage.ofReadyMembers(client, cluster).stream()
                .findFirst()
                .map(wanted::with)
                .orElse(wanted);
    }

    private Optional<PodSpec> members(PaxosKVCluster cluster) {
        return Optional.ofNullable(client.apps()
                        .statefulSets()
                        .inNamespace(cluster.getMetadata().getNamespace())
                        .withName(cluster.getMetadata().getName())
                        .get())
                .map(set -> set.getSpec().getTemplate().getSpec());
    }
}
