package dev.paxoskv.operator.archive;

import dev.paxoskv.client.internal.wire.ArchiverStatus;
import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.admin.NodeAdmin;
import dev.paxoskv.operator.api.v1alpha1.ArchiveStatus;
import dev.paxoskv.operator.archive.ArchiveState.Reason;
import dev.paxoskv.operator.dependent.Archiver;
import dev.paxoskv.operator.observe.PodTrouble;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentCondition;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Asks the pods of an archiver what the archive can restore, or finds out why none answers. */
final class ArchiverObserver {

    /** During a rolling update, the old pod works until the new one does. */
    private static final int MOST_ASKED = 2;

    /** How long a pod may outlast its grace period. */
    private static final Duration STOPPING = Duration.ofSeconds(15);

    private final NodeAdmin admin;
    private final Clock clock;

    ArchiverObserver(NodeAdmin admin, Clock clock) {
        this.admin = admin;
        this.clock = clock;
    }

    ArchiveState observe(Deployment deployment, List<Pod> pods, String clusterId, @Nullable ArchiveStatus before) {
        String location = Archiver.location(deployment.getSpec().getTemplate().getMetadata());
        ArchiveStatus known = before != null && before.location().equals(location) ? before : null;
        if (Objects.equals(deployment.getSpec().getReplicas(), 0)) {
            return new ArchiveState(Reason.Hibernating, "the archiver is stopped with the members", known);
        }
        List<Pod> latestFirst = pods.stream()
                .filter(ArchiverObserver::isAlive)
                .filter(pod -> Archiver.location(pod.getMetadata()).equals(location))
                .sorted(Comparator.comparing(ArchiverObserver::created).reversed())
                .limit(MOST_ASKED)
                .toList();
        ArchiveState unanswered =
                latestFirst.isEmpty() ? missing(deployment, known) : silent(latestFirst.getFirst(), known);
        for (Pod pod : latestFirst) {
            ArchiverStatus report = ask(pod).orElse(null);
            if (report != null) {
                ArchiveState state = ArchiveState.of(report, location, clusterId, known, clock.instant());
                boolean successorIsDown =
                        !pod.equals(latestFirst.getFirst()) && unanswered.reason() == Reason.ArchiverDown;
                Optional<String> problem = successorIsDown ? Optional.of(unanswered.text()) : failure(deployment);
                return problem.map(text -> state.despite("its update is stuck: " + text))
                        .orElse(state);
            }
        }
        return stuck(pods)
                .map(text -> new ArchiveState(Reason.ArchiverDown, unanswered.text() + "; " + text, known))
                .orElse(unanswered);
    }

    /** A pod that its kubelet has evicted stays, in a final phase. */
    static boolean isAlive(Pod pod) {
        String phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
        return pod.getMetadata().getDeletionTimestamp() == null
                && !"Failed".equals(phase)
                && !"Succeeded".equals(phase);
    }

    private static ArchiveState missing(Deployment deployment, @Nullable ArchiveStatus known) {
        return failure(deployment)
                .map(text -> new ArchiveState(Reason.ArchiverDown, "the archiver has no pod: " + text, known))
                .orElseGet(() -> new ArchiveState(Reason.ArchiverStarting, "waiting for the pod", known));
    }

    /** Names a deleted pod that still holds the volume of the archive. */
    private Optional<String> stuck(List<Pod> pods) {
        return pods.stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() != null)
                .filter(pod -> Instant.parse(pod.getMetadata().getDeletionTimestamp())
                        .plus(STOPPING)
                        .isBefore(clock.instant()))
                .filter(pod -> pod.getSpec().getVolumes().stream()
                        .anyMatch(volume -> volume.getPersistentVolumeClaim() != null))
                .findFirst()
                .map(pod -> "the pod " + pod.getMetadata().getName()
                        + " does not stop, and holds the volume. When you are sure"
                        + " that its node is off, run: kubectl taint node "
                        + pod.getSpec().getNodeName()
                        + " node.kubernetes.io/out-of-service=nodeshutdown:NoExecute");
    }

    private Optional<ArchiverStatus> ask(Pod pod) {
        String address = pod.getStatus() == null ? null : pod.getStatus().getPodIP();
        return address == null || address.isEmpty() ? Optional.empty() : admin.archiver(address);
    }

    /** Why Kubernetes creates no pod, for example because of a quota or a missing service account. */
    private static Optional<String> failure(Deployment deployment) {
        return deployment.getStatus() == null
                ? Optional.empty()
                : deployment.getStatus().getConditions().stream()
                        .filter(condition -> "ReplicaFailure".equals(condition.getType())
                                || ("Progressing".equals(condition.getType()) && "False".equals(condition.getStatus())))
                        .map(DeploymentCondition::getMessage)
                        .filter(Objects::nonNull)
                        .findFirst();
    }

    private ArchiveState silent(Pod pod, @Nullable ArchiveStatus known) {
        String name = "the pod " + pod.getMetadata().getName();
        String trouble = PodTrouble.of(pod, false);
        if (trouble != null) {
            return new ArchiveState(Reason.ArchiverDown, name + " does not run: " + trouble, known);
        }
        return created(pod).plus(ArchiveState.TOLERATED).isAfter(clock.instant())
                ? new ArchiveState(Reason.ArchiverStarting, name + " starts", known)
                : new ArchiveState(
                        Reason.ArchiverDown,
                        name + " does not answer on port " + Names.ARCHIVER_PORT
                                + ": check its events, and the network between the operator and it",
                        known);
    }

    private static Instant created(Pod pod) {
        return Instant.parse(pod.getMetadata().getCreationTimestamp());
    }
}
