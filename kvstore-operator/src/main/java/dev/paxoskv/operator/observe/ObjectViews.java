package dev.paxoskv.operator.observe;

import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.MemberStatus;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.api.v1alpha1.RecoveryStatus;
import dev.paxoskv.operator.job.FollowOptions;
import dev.paxoskv.operator.job.JobProgress;
import dev.paxoskv.operator.plan.BootstrapRecord;
import dev.paxoskv.operator.plan.ClaimClass;
import dev.paxoskv.operator.plan.ClaimView;
import dev.paxoskv.operator.plan.Exclusion;
import dev.paxoskv.operator.plan.FormingRecord;
import dev.paxoskv.operator.plan.Memory;
import dev.paxoskv.operator.plan.RestoreJob;
import dev.paxoskv.operator.plan.RestoreRecord;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetOrdinals;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts Kubernetes objects to the types of the planner. */
final class ObjectViews {

    /** The time between the end of a pod's grace period and the confirmation that it has stopped. */
    private static final Duration STOP_DELAY = Duration.ofSeconds(30);

    private ObjectViews() {}

    static @Nullable FormingRecord forming(@Nullable Map<String, String> data) {
        String cluster = data == null ? null : data.get("clusterId");
        String member = data == null ? null : data.get("memberId");
        String claim = data == null ? null : data.get("restoreClaimUid");
        if (cluster == null) {
            return null;
        }
        return member != null
                ? new BootstrapRecord(cluster, member)
                : claim == null ? null : new RestoreRecord(cluster, claim);
    }

    /**
     * The job of a restore.
     *
     * @param clusterId the recorded id of the new cluster
     */
    static RestoreJob restore(PaxosKVCluster resource, Job job, JobProgress progress, String clusterId) {
        String version = job.getMetadata().getResourceVersion();
        Map<String, String> annotations =
                Objects.requireNonNullElse(job.getMetadata().getAnnotations(), Map.of());
        if (!job.hasOwnerReferenceFor(resource) || !clusterId.equals(annotations.get(Names.RESTORED))) {
            return new RestoreJob(
                    RestoreJob.Stage.FAILED,
                    version,
                    "the job " + job.getMetadata().getName() + " belongs to another cluster");
        }
        boolean suspended = Boolean.TRUE.equals(job.getSpec().getSuspend());
        RestoreJob.Stage stage = switch (progress.end()) {
            case DONE -> RestoreJob.Stage.DONE;
            case FAILED -> RestoreJob.Stage.FAILED;
            case NOT_YET -> suspended ? RestoreJob.Stage.PREPARED : RestoreJob.Stage.RUNNING;
        };
        return new RestoreJob(
                stage,
                version,
                stage == RestoreJob.Stage.DONE
                        ? RestoreResult.describe(progress.text())
                        : FollowOptions.asFields(progress.text()));
    }

    static Memory memory(String cluster, PaxosKVClusterStatus status, ClusterObjects objects) {
        List<MemberStatus> members = Objects.requireNonNullElse(status.members(), List.of());
        int top = members.stream()
                .filter(member -> member.role() != MemberStatus.Role.None)
                .mapToInt(member -> Names.ordinalOfPod(cluster, member.name()))
                .max()
                .orElse(-1);
        RecoveryStatus recovery = status.recovery();
        return new Memory(
                status.clusterId(),
                status.configEpoch() == null ? 0 : Long.parseLong(status.configEpoch()),
                top,
                recovery == null ? null : RecoveryViews.of(cluster, recovery, objects));
    }

    static int firstOrdinal(StatefulSet set) {
        StatefulSetOrdinals ordinals = set.getSpec().getOrdinals();
        return ordinals == null || ordinals.getStart() == null ? 0 : ordinals.getStart();
    }

    static long storage(StatefulSet set) {
        return set.getSpec().getVolumeClaimTemplates().stream()
                .findFirst()
                .map(ObjectViews::requested)
                .orElse(0L);
    }

    /** The template of an older operator cannot get a record, so its StatefulSet does. */
    static String storageClass(PaxosKVCluster resource, StatefulSet set) {
        return set.getSpec().getVolumeClaimTemplates().stream()
                .findFirst()
                .map(ObjectViews::storageClass)
                .map(template -> Objects.requireNonNullElse(
                        template.requested(),
                        set.getMetadata()
                                .getAnnotations()
                                .getOrDefault(
                                        Names.STORAGE_CLASS,
                                        ClaimClass.ofOlderTemplate(
                                                template.actual(),
                                                resource.getSpec().storage().storageClassName(),
                                                resource.hasObservedSpec()))))
                .orElse(ClaimClass.DEFAULT);
    }

    static ClaimClass storageClass(PersistentVolumeClaim claim) {
        Map<String, String> annotations =
                Objects.requireNonNullElse(claim.getMetadata().getAnnotations(), Map.of());
        return new ClaimClass(
                ClaimClass.nameOf(claim.getSpec().getStorageClassName()), annotations.get(Names.STORAGE_CLASS));
    }

    private static long requested(PersistentVolumeClaim claim) {
        Map<String, Quantity> requests = claim.getSpec().getResources() == null
                ? null
                : claim.getSpec().getResources().getRequests();
        Quantity size = requests == null ? null : requests.get("storage");
        return size == null ? 0 : size.getNumericalAmount().longValue();
    }

    /** Whether an object has the cluster's label. */
    static boolean isOf(String cluster, HasMetadata object) {
        Map<String, String> labels =
                Objects.requireNonNullElse(object.getMetadata().getLabels(), Map.of());
        return cluster.equals(labels.get(Names.CLUSTER));
    }

    static ClaimView claim(
            PaxosKVCluster resource,
            PersistentVolumeClaim claim,
            int ordinal,
            boolean nodeGone,
            boolean volumeRetained,
            AdminWire.@Nullable Status node) {
        Map<String, String> annotations =
                Objects.requireNonNullElse(claim.getMetadata().getAnnotations(), Map.of());
        List<OwnerReference> owners =
                Objects.requireNonNullElse(claim.getMetadata().getOwnerReferences(), List.of());
        String uid = resource.getMetadata().getUid();
        return new ClaimView(
                ordinal,
                claim.getMetadata().getUid(),
                claim.getMetadata().getResourceVersion(),
                VolumeResize.of(claim, requested(claim), annotations),
                storageClass(claim),
                claim.getMetadata().getDeletionTimestamp() != null,
                owners.stream().anyMatch(owner -> owner.getUid().equals(uid)),
                nodeGone,
                volumeRetained,
                annotations.get(Names.MEMBER_ID),
                annotations.get(ClaimMarks.CLUSTER_ID),
                annotations.get(Names.POD_UID),
                ClaimMarks.restoration(resource, annotations),
                ClaimMarks.origin(resource, annotations, node),
                Exclusion.of(annotations.get(ClaimMarks.EXCLUDED)));
    }

    /** Whether the controller of a StatefulSet has seen its latest change. */
    static boolean isObserved(StatefulSet set) {
        StatefulSetStatus status = set.getStatus();
        return status != null
                && status.getUpdateRevision() != null
                && Objects.equals(
                        status.getObservedGeneration(), set.getMetadata().getGeneration());
    }

    /** Whether a pod has an outdated template. False until the controller has seen the current template. */
    static boolean isOutdated(Pod pod, StatefulSet set) {
        if (!isObserved(set)) {
            return false;
        }
        Map<String, String> labels =
                Objects.requireNonNullElse(pod.getMetadata().getLabels(), Map.of());
        return !set.getStatus().getUpdateRevision().equals(labels.get("controller-revision-hash"));
    }

    /**
     * Whether the node of a pod does not answer.
     *
     * <p>Then Kubernetes reports the pod as not ready, although its container was ready in the last report of the node. Or
     * the pod was deleted, and its node has not confirmed that it stopped.
     */
    static boolean isSilent(Pod pod, Instant now) {
        String deletion = pod.getMetadata().getDeletionTimestamp();
        if (deletion != null) {
            return Instant.parse(deletion).plus(STOP_DELAY).isBefore(now);
        }
        return pod.getStatus() != null
                && !isReady(pod)
                && !pod.getStatus().getContainerStatuses().isEmpty()
                && pod.getStatus().getContainerStatuses().stream()
                        .allMatch(container -> Boolean.TRUE.equals(container.getReady()));
    }

    /** Whether a pod has stopped for good. It still shows its address, where a request would wait for its timeout. */
    static boolean hasEnded(Pod pod) {
        String phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        return "Succeeded".equals(phase) || "Failed".equals(phase);
    }

    static boolean isReady(Pod pod) {
        return readiness(pod)
                .filter(condition -> "True".equals(condition.getStatus()))
                .isPresent();
    }

    /** Whether a pod has not been ready for a time. */
    static boolean isNotReadyFor(Pod pod, Duration time, Instant now) {
        Instant since = notReadySince(pod);
        return since != null && since.plus(time).isBefore(now);
    }

    /** The time since which a pod has not been ready; null if it is ready. */
    private static @Nullable Instant notReadySince(Pod pod) {
        if (isReady(pod)) {
            return null;
        }
        String since = readiness(pod)
                .map(PodCondition::getLastTransitionTime)
                .orElse(pod.getMetadata().getCreationTimestamp());
        return since == null ? null : Instant.parse(since);
    }

    private static Optional<PodCondition> readiness(Pod pod) {
        return pod.getStatus() == null
                ? Optional.empty()
                : pod.getStatus().getConditions().stream()
                        .filter(condition -> "Ready".equals(condition.getType()))
                        .findFirst();
    }
}
