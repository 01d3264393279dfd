package dev.paxoskv.operator.backup;

import dev.paxoskv.operator.api.v1alpha1.BackupPodsStatus;
import dev.paxoskv.operator.api.v1alpha1.ImageSpec.PullPolicy;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVBackupStatus;
import dev.paxoskv.operator.job.PodDefaults;
import dev.paxoskv.operator.job.PodRestrictions;
import dev.paxoskv.operator.job.Runner;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Stores the pod settings of a backup's jobs in its status, for the time when the cluster is gone. */
final class NotedRunner {

    private NotedRunner() {}

    /** The part of the settings that the status stores. */
    static BackupPodsStatus note(Runner runner) {
        return new BackupPodsStatus(
                PullPolicy.valueOf(runner.pullPolicy()),
                orNull(runner.pullSecrets().stream()
                        .map(LocalObjectReference::getName)
                        .toList()),
                runner.nodeSelector().isEmpty() ? null : runner.nodeSelector(),
                runner.nodes(),
                orNull(runner.tolerations()),
                runner.labels().isEmpty() ? null : runner.labels(),
                runner.annotations().isEmpty() ? null : runner.annotations());
    }

    /** Replaces an empty list with null, because the API server omits empty lists too. */
    private static <T> @Nullable List<T> orNull(List<T> list) {
        return list.isEmpty() ? null : list;
    }

    /**
     * Reads the settings from a status.
     *
     * @param defaults the defaults for missing fields of the status
     */
    static Runner of(@Nullable PaxosKVBackupStatus status, PodDefaults defaults) {
        String image = Objects.requireNonNullElse(status == null ? null : status.image(), defaults.image());
        PodSecurityContext security = PodRestrictions.ofPod(defaults.assignsUsers());
        BackupPodsStatus pods = status == null ? null : status.pods();
        if (pods == null) {
            return new Runner(
                    image,
                    PullPolicy.IfNotPresent.name(),
                    List.of(),
                    security,
                    Map.of(),
                    null,
                    List.of(),
                    null,
                    Map.of(),
                    Map.of());
        }
        return new Runner(
                image,
                Objects.requireNonNullElse(pods.pullPolicy(), PullPolicy.IfNotPresent)
                        .name(),
                Objects.requireNonNullElse(pods.pullSecrets(), List.<String>of()).stream()
                        .map(LocalObjectReference::new)
                        .toList(),
                security,
                Objects.requireNonNullElse(pods.nodeSelector(), Map.of()),
                pods.nodeAffinity(),
                Objects.requireNonNullElse(pods.tolerations(), List.<Toleration>of()),
                null,
                Objects.requireNonNullElse(pods.labels(), Map.of()),
                Objects.requireNonNullElse(pods.annotations(), Map.of()));
    }
}
