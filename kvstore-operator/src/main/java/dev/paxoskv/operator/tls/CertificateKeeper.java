package dev.paxoskv.operator.tls;

import dev.paxoskv.operator.Names;
import dev.paxoskv.operator.OperatorSettings;
import dev.paxoskv.operator.Rejection;
import dev.paxoskv.operator.admin.ClientCertificate;
import dev.paxoskv.operator.admin.ClusterTrust;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVCluster;
import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec.Mode;
import dev.paxoskv.operator.dependent.ForeignObjectException;
import dev.paxoskv.operator.plan.TlsStage;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Provides the certificate of the members. The pods always mount the same Secret. This class fills it from the source:
 * an authority of its own, cert-manager, or a Secret of the user. So renewed certificates and a new source need no restart.
 *
 * <p>It also provides the certificate with which the operator logs in as the user {@code root}. The operator's own authority
 * always issues it, so the members trust this authority in addition to that of the source.
 */
@Singleton
public final class CertificateKeeper {

    private final KubernetesClient client;
    private final OperatorSettings settings;
    private final Clock clock;

    @Inject
    public CertificateKeeper(KubernetesClient client, OperatorSettings settings, Clock clock) {
        this.client = client;
        this.settings = settings;
        this.clock = clock;
    }

    /**
     * Renews certificates that are about to expire or no longer match the spec.
     *
     * @param rejected whether the spec is rejected. Then the settings of the last accepted spec apply
     * @param current the stage in the pod template of the members; null if there is no StatefulSet
     * @param pods the stages of the existing pods, which may be older
     * @param readOnly whether to change nothing
     */
    public TlsState keep(
            PaxosKVCluster cluster,
            boolean rejected,
            @Nullable TlsStage current,
            List<TlsStage> pods,
            boolean readOnly) {
        TlsSpec spec = rejected ? lastAccepted(cluster) : withMode(cluster, current);
        Mode mode = spec != null && spec.mode() != null ? spec.mode() : previousMode(cluster, current);
        boolean used =
                Stream.concat(Stream.ofNullable(current), pods.stream()).anyMatch(stage -> stage != TlsStage.OFF);
        if (mode == Mode.Disabled && !used) {
            return new TlsState(mode, spec, TlsStage.OFF, null, null, null, null);
        }
        Secrets secrets = new Secrets(client, cluster);
        Authority authority = null;
        Rollover held = null;
        ClientCertificate login = null;
        String problem = null;
        try {
            held = secrets.held();
            login = secrets.login();
            if (spec != null && mode != Mode.Disabled && !readOnly) {
                authority = secrets.authority(clock.instant());
                held = renew(cluster, secrets, spec, authority, held);
                login = secrets.renewLogin(authority, held, settings.authorityOverlap(), clock.instant());
            }
        } catch (UnusableException | ForeignObjectException e) {
            problem = e.getMessage();
        } catch (KubernetesClientException e) {
            problem = Rejection.text(e);
        }
        TlsState state = state(cluster, mode, spec, desired(mode, spec, current, held), held, login, problem);
        return authority == null || held == null ? state : state.with(clientSecret(cluster, secrets, authority, held));
    }

    /** Applications get a new certificate as soon as the members trust its authority, so they have time to read it. */
    private ClientSecret clientSecret(PaxosKVCluster cluster, Secrets secrets, Authority authority, Rollover members) {
        Duration half = settings.authorityOverlap().dividedBy(2);
        Duration delay = half.compareTo(Rollover.READ_DELAY) < 0 ? half : Rollover.READ_DELAY;
        return new ClientSecret(cluster, secrets, authority, members, delay, clock.instant());
    }

    /** Null if the status has no record of an accepted spec. Then the certificates do not change. */
    private static @Nullable TlsSpec lastAccepted(PaxosKVCluster cluster) {
        PaxosKVClusterStatus status = cluster.getStatus();
        return status == null || status.tls() == null ? null : status.tls().lastAcceptedSpec();
    }

    /** The settings of the spec, with the default mode if they have none. */
    private static TlsSpec withMode(PaxosKVCluster cluster, @Nullable TlsStage current) {
        TlsSpec spec = Objects.requireNonNullElse(cluster.getSpec().tls(), TlsSpec.NONE);
        if (spec.mode() != null) {
            return spec;
        }
        Mode mode = previousMode(cluster, current) == Mode.Disabled ? Mode.Disabled : Mode.SelfManaged;
        return new TlsSpec(mode, spec.allowPlaintext(), spec.secretName(), spec.issuerRef(), spec.hosts());
    }

    /** A cluster that was created before TLS was the default stays without it, because its clients do not use it. */
    private static Mode previousMode(PaxosKVCluster cluster, @Nullable TlsStage current) {
        PaxosKVClusterStatus status = cluster.getStatus();
        if (status != null && status.tls() != null) {
            return status.tls().mode();
        }
        boolean existed = current == null ? status != null && status.clusterId() != null : current == TlsStage.OFF;
        return existed ? Mode.Disabled : Mode.SelfManaged;
    }

    /**
     * The desired stage. Without a usable certificate, a running cluster keeps its stage. New pods wait for their Secret.
     */
    private static TlsStage desired(
            Mode mode, @Nullable TlsSpec spec, @Nullable TlsStage current, @Nullable Rollover held) {
        if (mode == Mode.Disabled) {
            return TlsStage.OFF;
        }
        if (held == null && current != null) {
            return current;
        }
        return spec != null && Boolean.TRUE.equals(spec.allowPlaintext()) ? TlsStage.OPTIONAL : TlsStage.REQUIRED;
    }

    private static TlsState state(
            PaxosKVCluster cluster,
            Mode mode,
            @Nullable TlsSpec spec,
            TlsStage desired,
            @Nullable Rollover held,
            @Nullable ClientCertificate login,
            @Nullable String problem) {
        if (held == null) {
            return new TlsState(mode, spec, desired, null, null, null, problem);
        }
        try {
            ClusterTrust trust = new ClusterTrust(held.credentials().authorities(), domain(cluster), login);
            return new TlsState(
                    mode, spec, desired, trust, held.credentials().expiry().toString(), null, problem);
        } catch (UnusableException e) {
            return new TlsState(mode, spec, desired, null, null, null, e.getMessage());
        }
    }

    private static String domain(PaxosKVCluster cluster) {
        return Names.domain(
                cluster.getMetadata().getName(), cluster.getMetadata().getNamespace());
    }

    private Rollover renew(
            PaxosKVCluster cluster, Secrets secrets, TlsSpec spec, Authority authority, @Nullable Rollover held)
            throws UnusableException {
        Instant now = clock.instant();
        Optional<Credentials> wanted = spec.mode() == Mode.SelfManaged
                ? Optional.of(selfManaged(cluster, spec, authority, held, now))
                : secrets.provided(spec);
        if (wanted.isEmpty()) {
            throw new UnusableException(
                    "waiting for the Secret " + secrets.providedName(spec) + " with tls.crt, tls.key" + " and ca.crt");
        }
        wanted.get().check(domain(cluster), Hosts.ofMembers(cluster), now);
        Credentials trusting = wanted.get().trusting(authority.certificate());
        Rollover next = held == null
                ? new Rollover(trusting, Instant.EPOCH)
                : held.towards(trusting, settings.authorityOverlap(), now);
        if (!next.equals(held)) {
            secrets.write(next);
        }
        return next;
    }

    /** Keeps the current certificate if it is from this authority, for the same hosts, and not about to expire. */
    private static Credentials selfManaged(
            PaxosKVCluster cluster, TlsSpec spec, Authority authority, @Nullable Rollover held, Instant now)
            throws UnusableException {
        List<String> hosts = Hosts.of(cluster, spec);
        if (held != null
                && authority.hasIssued(held.credentials(), hosts)
                && !held.credentials().isOld(now)) {
            Credentials kept = held.credentials();
            return new Credentials(kept.certificate(), kept.key(), Pem.of(authority.certificate()));
        }
        return authority.issue(Objects.requireNonNull(cluster.getMetadata().getName()), hosts, now);
    }
}
