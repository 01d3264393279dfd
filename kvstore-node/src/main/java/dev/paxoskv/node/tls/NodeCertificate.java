package dev.paxoskv.node.tls;

import dev.paxoskv.client.internal.tls.CertificateHosts;
import dev.paxoskv.client.internal.tls.CertificateRules;
import dev.paxoskv.client.internal.tls.Credentials;
import dev.paxoskv.client.internal.tls.TlsException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Optional;

/**
 * Checks that a certificate can be that of a node. Open connections outlive a certificate, so an unusable one would cost
 * the quorum only days after it was loaded.
 */
final class NodeCertificate {

    private NodeCertificate() {}

    /**
     * Reads the certificate and its key.
     *
     * @throws TlsException if they cannot be read, or if the validity period, the host or a usage for servers is wrong
     */
    static Credentials read(TlsOptions options) throws TlsException {
        Credentials credentials = Credentials.read(options.certificate(), options.key());
        X509Certificate certificate = credentials.certificate();
        Path file = options.certificate();
        if (!options.host().isEmpty() && !CertificateHosts.include(certificate, options.host())) {
            throw new TlsException("the certificate in " + file + " is not valid for " + options.host()
                    + ", the address for other members: add this host to its subject alternative names");
        }
        Optional<String> missing = CertificateRules.missingServerUsage(certificate, "the certificate in " + file);
        if (missing.isPresent()) {
            throw new TlsException(missing.get());
        }
        return credentials;
    }

    /** Returns why a node cannot connect to other members with this certificate; empty if its usages permit that. */
    static Optional<String> missingClientUsage(X509Certificate certificate, Path file) {
        return CertificateRules.missingClientUsage(certificate, "the certificate in " + file);
    }
}
