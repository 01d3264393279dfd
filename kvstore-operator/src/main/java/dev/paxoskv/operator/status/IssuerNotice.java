package dev.paxoskv.operator.status;

import dev.paxoskv.operator.api.v1alpha1.PaxosKVClusterStatus;
import dev.paxoskv.operator.api.v1alpha1.TlsSpec;
import dev.paxoskv.operator.api.v1alpha1.TlsStatus;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Tells once that a cluster rejects client certificates of its issuer, which an earlier cluster with its manifest accepted. */
public final class IssuerNotice {
    private IssuerNotice() {}

    /** Returns the message for an event, if the operator has just chosen this default. */
    public static Optional<String> of(
            @Nullable TlsSpec given, @Nullable PaxosKVClusterStatus before, PaxosKVClusterStatus now) {
        boolean isDefault = given != null && given.trustIssuerForClients() == null && given.clientCaSecret() == null;
        return isDefault && distrustsIssuer(now) && !distrustsIssuer(before)
                ? Optional.of("members reject client certificates from the issuer of their own certificate; if clients"
                        + " have such certificates, set spec.tls.trustIssuerForClients to true")
                : Optional.empty();
    }

    private static boolean distrustsIssuer(@Nullable PaxosKVClusterStatus status) {
        TlsStatus tls = status == null ? null : status.tls();
        return tls != null
                && (tls.mode() == TlsSpec.Mode.CertManager || tls.mode() == TlsSpec.Mode.Secret)
                && tls.lastAcceptedSpec() != null
                && Boolean.FALSE.equals(tls.lastAcceptedSpec().trustIssuerForClients());
    }
}
