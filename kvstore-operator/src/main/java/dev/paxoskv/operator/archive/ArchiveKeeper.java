package dev.paxoskv.operator.archive;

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
import dev.paxoskv.operator.dependent.Verifier;
import dev.paxoskv.operator.job.PodDefaults;
import dev.paxoskv.operator.job.PodImage;
import dev.paxoskv.operator.plan.ClusterObservation;
import dev.paxoskv.operator.plan.TlsStage;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClientException;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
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
    private final Verifier verifier;
    private final ArchiverObserver observer;

    @Inject
    public ArchiveKeeper(Archiver archiver, Verifier verifier, NodeAdmin admin, Clock clock) {
        this.archiver = archiver;
        this.verifier = verifier;
        this.observer = new ArchiverObserver(admin, clock);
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
                verifier.delete(cluster);
                return Optional.empty();
            }
            if (seen.isCopy() && !seen.intent().paused()) {
                // It has the cluster id of the original, and would write into its archive.
                verifier.delete(cluster);
                archiver.delete(cluster);
                return Optional.of(notCreated());
            }
            if (clusterId == null) {
                return Optional.of(notCreated());
            }
            if (applies && spec != null) {
                // The archiver outlasts the members, so that it gets their last writes.
                boolean stopped = seen.intent().hibernate() && seen.pods().isEmpty();
                archiver.apply(cluster, spec, defaults, certificates(seen, trust), stopped);
            }
            Deployment deployment = archiver.find(cluster).orElse(null);
            if (deployment == null) {
                return Optional.of(notCreated());
            }
            List<Pod> pods = archiver.pods(cluster);
            ArchiveState state = observer.observe(deployment, pods, clusterId, old.archive());
            return Optional.of(
                    spec == null
                            ? state
                            : state.with(verify(
                                    cluster, target(spec, clusterId, deployment, pods, state), defaults, applies)));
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

    /** The schedule waits for the first restorable point, because the verification of an empty archive fails. */
    private static Verifier.Target target(
            ArchiveSpec spec, String clusterId, Deployment deployment, List<Pod> pods, ArchiveState state) {
        ArchiveStatus window = state.window();
        return new Verifier.Target(
                spec,
                clusterId,
                PodImage.of(deployment.getSpec().getTemplate()),
                pods.stream()
                        .anyMatch(pod ->
                                ArchiverObserver.isAlive(pod) && pod.getSpec().getNodeName() != null),
                window != null && window.clusterId().equals(clusterId) && state.reason() != Reason.Hibernating);
    }

    private @Nullable Verification verify(
            PaxosKVCluster cluster, Verifier.Target target, PodDefaults defaults, boolean applies) {
        try {
            if (applies) {
                verifier.apply(cluster, target, defaults);
            }
            return target.verification().schedule() == null
                    ? null
                    : Verification.of(verifier.jobs(cluster, target), verifier::progress);
        } catch (KubernetesClientException | ForeignObjectException e) {
            return new Verification(Verification.Reason.VerificationRejected, Rejection.text(e));
        }
    }
}
