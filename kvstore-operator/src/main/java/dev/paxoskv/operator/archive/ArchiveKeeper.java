package dev.paxoskv.operator.archive;

import dev.paxoskv.client.internal.wire.ArchiverStatus;
import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.Rejection;
import dev.paxoskv.operator.admin.ClusterTrust;
import dev.paxoskv.operator.admin.NodeAdmin;
import dev.paxoskv.operator.api.v1alpha1.ArchiveSpec;
import dev.paxoskv.operator.api.v1alpha1.ArchiveStatus;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.archive.ArchiveState.Reason;
import dev.paxoskv.operator.dependent.Archiver;
import dev.paxoskv.operator.dependent.ForeignObjectException;
import dev.paxoskv.operator.job.PodDefaults;
import dev.paxoskv.operator.observe.PodTrouble;
import dev.paxoskv.operator.plan.ClusterObservation;
import dev.paxoskv.operator.plan.TlsStage;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentCondition;
import io.fabric8.kubernetes.client.KubernetesClientException;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the archiver of a cluster as the spec says, and asks it what the archive can restore. Nothing here delays or changes
 * the members: a rejected request is a result, not an exception.
 *
 * <p>The condition {@code Archived} is written before the Deployment is created, and removed after it is deleted. So a
 * cluster without the condition has no archiver, and needs no request.
 */
@Singleton
public final class ArchiveKeeper {

    private final Archiver archiver;
    private final NodeAdmin admin;
    private final Clock clock;

    @Inject
    public ArchiveKeeper(Archiver archiver, NodeAdmin admin, Clock clock) {
        this.archiver = archiver;
        this.admin = admin;
        this.clock = clock;
    }

    /**
     * Creates, changes or deletes the archiver. Changes nothing while the cluster is paused or its spec is rejected.
     *
     * @param trust the certificates of the cluster; null if it has none
     * @return empty if the cluster has no archiver and wants none
     */
    public Optional<ArchiveState> keep(
            PaxosKVCluster cluster, ClusterObservation seen, @Nullable ClusterTrust trust, PodDefaults defaults) {
        PaxosKVClusterStatus old = Objects.requireNonNullElse(cluster.getStatus(), PaxosKVClusterStatus.NONE);
        ArchiveSpec spec = cluster.getSpec().archive();
        String clusterId =
                seen.membership() == null ? old.clusterId() : seen.membership().clusterId();
        if (!isAnnounced(old)) {
            return spec == null ? Optional.empty() : Optional.of(notCreated());
        }
        boolean applies = !seen.intent().paused() && !seen.intent().frozen();
        try {
            if (applies && spec == null) {
                archiver.delete(cluster);
                return Optional.empty();
            }
            if (clusterId == null) {
                return Optional.of(notCreated());
            }
            if (applies && spec != null) {
                // The archiver outlasts the members, so that it gets their last writes.
                boolean stopped = seen.intent().hibernate() && seen.pods().isEmpty();
                archiver.apply(cluster, spec, defaults, certificates(seen, trust), stopped);
            }
            return Optional.of(archiver.find(cluster)
                    .map(deployment -> observe(cluster, deployment, clusterId, old.archive()))
                    .orElseGet(ArchiveKeeper::notCreated));
        } catch (KubernetesClientException | ForeignObjectException e) {
            return Optional.of(new ArchiveState(Reason.ArchiverRejected, Rejection.text(e), old.archive()));
        }
    }

    private static boolean isAnnounced(PaxosKVClusterStatus status) {
        return status.conditions() != null
                && status.conditions().stream()
                        .anyMatch(condition -> condition.getType().equals(ArchiveState.CONDITION));
    }

    private static ArchiveState notCreated() {
        return new ArchiveState(
                Reason.ArchiverStarting,
                "the archiver starts when the cluster is formed and the spec is applied",
                null);
    }

    /** Null while a member does not accept TLS. Until then, all others also accept plain text. */
    private static @Nullable String certificates(ClusterObservation seen, @Nullable ClusterTrust trust) {
        boolean tls = seen.pods().isEmpty()
                ? seen.intent().tls() != TlsStage.OFF
                : seen.pods().stream().allMatch(pod -> pod.tls() != TlsStage.OFF);
        if (!tls) {
            return null;
        }
        return trust == null ? "" : trust.certificates();
    }

    private ArchiveState observe(
            PaxosKVCluster cluster, Deployment deployment, String clusterId, @Nullable ArchiveStatus before) {
        String location = Archiver.location(deployment.getSpec().getTemplate().getMetadata());
        ArchiveStatus known = before != null && before.location().equals(location) ? before : null;
        if (Objects.equals(deployment.getSpec().getReplicas(), 0)) {
            return new ArchiveState(Reason.Hibernating, "the archiver is stopped with the members", known);
        }
        Pod pod = archiver.pods(cluster).stream()
                .filter(any -> any.getMetadata().getDeletionTimestamp() == null)
                .filter(any -> Archiver.location(any.getMetadata()).equals(location))
                .max(Comparator.comparing(ArchiveKeeper::created))
                .orElse(null);
        if (pod == null) {
            return failure(deployment)
                    .map(text -> new ArchiveState(Reason.ArchiverDown, "the archiver has no pod: " + text, known))
                    .orElseGet(() -> new ArchiveState(Reason.ArchiverStarting, "waiting for the pod", known));
        }
        return ask(pod).map(report -> ArchiveState.of(report, location, clusterId, known, clock.instant()))
                .orElseGet(() -> silent(pod, known));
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
