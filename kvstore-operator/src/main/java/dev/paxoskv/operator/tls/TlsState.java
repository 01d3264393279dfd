package dev.paxoskv.operator.tls;

import dev.paxoskv.operator.admin.ClusterTrust;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec;
import dev.paxoskv.operator.dependent.ClientChecks;
import dev.paxoskv.operator.plan.TlsStage;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster's certificates.
 *
 * @param mode the source of the certificates
 * @param spec the settings of the last accepted spec; null if they are unknown
 * @param desired the connections that the members should accept
 * @param checks how the members should check clients
 * @param trust verifies members for the operator; null if there is no certificate
 * @param expiresAt when the certificate of the members, or a CA in its chain, expires; null if there is none
 * @param clients the Secret with which applications log in; null if the operator cannot issue certificates
 * @param problem why the operator cannot use the configured source, and what to do; null if it can
 * @param pending whether the problem is only that cert-manager is issuing the certificate
 */
public record TlsState(
        TlsSpec.Mode mode,
        @Nullable TlsSpec spec,
        TlsStage desired,
        ClientChecks checks,
        @Nullable ClusterTrust trust,
        @Nullable String expiresAt,
        @Nullable ClientSecret clients,
        @Nullable String problem,
        boolean pending) {

    /** Whether the problem is that clients reject the certificate of the members. */
    public boolean hasExpired(Instant now) {
        return problem != null && expiresAt != null && now.isAfter(Instant.parse(expiresAt));
    }

    TlsState with(ClientSecret issued) {
        return new TlsState(mode, spec, desired, checks, trust, expiresAt, issued, problem, pending);
    }
}
