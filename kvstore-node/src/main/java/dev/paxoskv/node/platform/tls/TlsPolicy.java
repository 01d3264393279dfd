package dev.paxoskv.node.platform.tls;

import dev.paxoskv.client.internal.tls.CertificateHosts;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * What a TLS connection needs besides a trusted certificate.
 *
 * @param protocols the versions of TLS, by their names in Java
 * @param cipherSuites those of all versions; empty for the default of Java
 * @param allowedNames the common names of which the other side needs one; empty for any
 * @param allowedHosts the hosts for one of which its certificate must be valid; empty for any
 * @param identifiesUsers whether a client is the user that its certificate names
 * @param hasPlainListener whether a URL for clients asks for plain text, so that these clients need no certificate
 */
public record TlsPolicy(
        List<String> protocols,
        List<String> cipherSuites,
        List<String> allowedNames,
        List<String> allowedHosts,
        boolean identifiesUsers,
        boolean hasPlainListener) {

    public static final TlsPolicy DEFAULT =
            new TlsPolicy(List.of("TLSv1.3", "TLSv1.2"), List.of(), List.of(), List.of(), true, false);

    /** Whether only some of the trusted certificates are allowed. */
    public boolean restrictsNames() {
        return !allowedNames.isEmpty() || !allowedHosts.isEmpty();
    }

    boolean allows(X509Certificate certificate) {
        return (allowedNames.isEmpty() || allowedNames.contains(CommonName.of(certificate)))
                && (allowedHosts.isEmpty()
                        || allowedHosts.stream().anyMatch(host -> CertificateHosts.include(certificate, host)));
    }
}
