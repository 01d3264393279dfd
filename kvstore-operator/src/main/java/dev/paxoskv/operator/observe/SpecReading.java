package dev.paxoskv.operator.observe;

import dev.paxoskv.client.internal.wire.AdminWire;
import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.api.v1alpha1.FollowSpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterSpec;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.api.v1alpha1.RecoverySpec;
import dev.paxoskv.operator.api.v1alpha1.StorageSpec;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec;
import dev.paxoskv.operator.api.v1alpha1.UpdateStrategySpec;
import dev.paxoskv.operator.dependent.Protections;
import dev.paxoskv.operator.plan.ClaimClass;
import dev.paxoskv.operator.plan.Intent;
import dev.paxoskv.operator.plan.Setbacks;
import dev.paxoskv.operator.plan.TlsStage;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The desired state from the spec and the annotations of a resource, or why the spec is rejected.
 *
 * @param intent the desired state, with all defaults
 * @param rejection why the spec is rejected; null if it is accepted
 */
public record SpecReading(Intent intent, @Nullable Rejection rejection) {

    private static final int DEFAULT_REPLICAS = 3;

    /** The lifetime of a recovery request. */
    private static final Duration REQUEST_LIFETIME = Duration.ofMinutes(15);

    /** The maximum time by which the user's clock may be ahead. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

    /**
     * Why a spec is rejected.
     *
     * @param reason one word, for programs
     * @param text what to do, for users
     */
    public record Rejection(String reason, String text) {

        /** The reason for a cluster that is too old for the operator. */
        public static final String UNSUPPORTED = "UnsupportedVersion";
    }

    /** Whether the cluster is too old for the operator, which then treats it as paused. */
    public boolean isUnsupported() {
        return isUnsupported(rejection);
    }

    private static boolean isUnsupported(@Nullable Rejection rejection) {
        return rejection != null && rejection.reason().equals(Rejection.UNSUPPORTED);
    }

    /** Whether the operator must change nothing, because of the annotation or an unsupported version. */
    public static boolean isPaused(PaxosKVCluster cluster, @Nullable Rejection rejection) {
        return isUnsupported(rejection) || "true".equals(annotations(cluster).get(PaxosKVCluster.PAUSED));
    }

    private static Map<String, String> annotations(PaxosKVCluster cluster) {
        return Objects.requireNonNullElse(cluster.getMetadata().getAnnotations(), Map.of());
    }

    /**
     * Reads a resource.
     *
     * @param rejection the result of {@link #check}
     * @param setbacks what the operator does not try again for now
     * @param tls which connections the members should accept
     */
    public static SpecReading of(
            PaxosKVCluster cluster, @Nullable Rejection rejection, Setbacks setbacks, TlsStage tls, Instant now) {
        return new SpecReading(intent(cluster, setbacks, rejection, tls, now), rejection);
    }

    private static Intent intent(
            PaxosKVCluster cluster, Setbacks setbacks, @Nullable Rejection rejection, TlsStage tls, Instant now) {
        PaxosKVClusterSpec spec = cluster.getSpec();
        UpdateStrategySpec strategy = spec.updateStrategy();
        RecoverySpec recovery = spec.recovery();
        return new Intent(
                cluster.getMetadata().getName(),
                Objects.requireNonNullElse(spec.replicas(), DEFAULT_REPLICAS),
                isPaused(cluster, rejection),
                Boolean.TRUE.equals(spec.hibernate()),
                rejection != null,
                spec.storage().deletionPolicy() == StorageSpec.DeletionPolicy.Delete,
                strategy == null || strategy.type() != UpdateStrategySpec.Type.Manual,
                new Quantity(spec.storage().size()).getNumericalAmount().longValue(),
                ClaimClass.nameOf(spec.storage().storageClassName()),
                setbacks,
                spec.bootstrap() != null
                        && (spec.bootstrap().restore() != null
                                || spec.bootstrap().archive() != null
                                || spec.bootstrap().follow() != null),
                tls,
                annotations(cluster).get(PaxosKVCluster.REPLACE),
                recovery == null ? null : recovery(cluster.getMetadata().getName(), recovery, now));
    }

    private static Intent.Recovery recovery(String name, RecoverySpec recovery, Instant now) {
        return new Intent.Recovery(
                recovery.survivor() == null ? -1 : Names.ordinalOfPod(name, recovery.survivor()),
                recovery.acknowledgeDataLoss(),
                Long.parseLong(recovery.configEpoch()),
                !isTimely(recovery.requestedAt(), now),
                Boolean.TRUE.equals(recovery.deleteOtherVolumes()));
    }

    /** The resource definition accepts some invalid times, such as a 13th month. */
    private static boolean isTimely(String requestedAt, Instant now) {
        try {
            Instant requested = OffsetDateTime.parse(requestedAt).toInstant();
            return requested.isAfter(now.minus(REQUEST_LIFETIME)) && requested.isBefore(now.plus(CLOCK_SKEW));
        } catch (DateTimeParseException e) {
            return false;
        }
    }

    /**
     * Rejects a cluster that is too old for the operator, as far as its resource tells. Once its members have stopped, only
     * the version with which they will start counts.
     */
    public static Optional<Rejection> unsupported(PaxosKVCluster cluster, ClusterObjects objects) {
        boolean stopped = objects.pods().isEmpty()
                && objects.set().filter(set -> set.getSpec().getReplicas() > 0).isEmpty();
        String last = cluster.getStatus() == null ? null : cluster.getStatus().version();
        String wanted = cluster.getSpec().version();
        if (last != null && !VersionSkew.isUnsupported(last)) {
            return Optional.empty(); // an older version in the spec is a skew, which stops no repair
        }
        return unsupported(cluster, Stream.of(last == null || stopped ? wanted : last));
    }

    /** Rejects a cluster of which a member reports a version that is too old. A restored resource has no status to say so. */
    public static Optional<Rejection> unsupported(PaxosKVCluster cluster, Observed seen) {
        return unsupported(cluster, seen.statuses().values().stream().map(AdminWire.Status::version));
    }

    private static Optional<Rejection> unsupported(PaxosKVCluster cluster, Stream<String> versions) {
        return versions.filter(VersionSkew::isUnsupported)
                .sorted()
                .findFirst()
                .map(version -> VersionSkew.unsupported(cluster, version));
    }

    /** The version that the status keeps while no member answers. An unsupported one ends when its members have stopped. */
    public @Nullable String lastVersion(PaxosKVClusterStatus old) {
        return VersionSkew.isUnsupported(old.version()) && !isUnsupported() ? null : old.version();
    }

    /** Why the spec is rejected; null if it is accepted. A reconciliation checks this before it changes anything. */
    public static @Nullable Rejection check(PaxosKVCluster cluster) {
        PaxosKVClusterSpec spec = cluster.getSpec();
        PaxosKVClusterStatus status = Objects.requireNonNullElse(cluster.getStatus(), PaxosKVClusterStatus.NONE);
        if (spec.replicas() != null && spec.replicas() % 2 == 0) {
            return new Rejection("EvenReplicas", "replicas must be odd: an even number tolerates no more failures");
        }
        boolean disablesTls = spec.tls() != null && spec.tls().mode() == TlsSpec.Mode.Disabled;
        if (disablesTls && needsTls(status)) {
            return new Rejection(
                    "LoginNeedsTls",
                    "clients log in, and this needs TLS: restore the previous spec.tls, and set spec.auth.enabled to false."
                            + " When the cluster is ready, remove spec.auth, and set spec.tls.mode to Disabled");
        }
        boolean copiesUsers = FollowSpec.of(cluster).isPresent()
                && (status.follow() == null || !status.follow().complete());
        if (copiesUsers && spec.auth() != null) {
            return new Rejection(
                    "UsersFollowEtcd",
                    "the cluster has the users of etcd: remove spec.auth until the condition TakenOver is true");
        }
        Optional<String> unprotected = Protections.problem(cluster);
        if (unprotected.isPresent()) {
            return new Rejection("UnsafeSetting", unprotected.get());
        }
        String running = status.version();
        return running == null ? null : VersionSkew.rejection(running, spec.version());
    }

    /** Without TLS, the operator could not log in to this cluster, and could not manage it any more. */
    private static boolean needsTls(PaxosKVClusterStatus status) {
        boolean usesTls = status.tls() != null && status.tls().mode() != TlsSpec.Mode.Disabled;
        boolean byDefault = status.clusterId() != null && Boolean.TRUE.equals(status.loginByDefault());
        return usesTls && (byDefault || Boolean.TRUE.equals(status.loginRequired()));
    }
}
