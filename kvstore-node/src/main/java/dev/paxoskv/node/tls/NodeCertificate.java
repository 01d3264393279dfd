package dev.paxoskv.node.tls;

import dev.paxoskv.client.internal.tls.CertificateHosts;
import dev.paxoskv.client.internal.tls.CertificateRules;
import dev.paxoskv.client.internal.tls.Credentials;
import dev.paxoskv.client.internal.tls.TlsException;
import dev.paxoskv.node.tls.CertificateSource.PemFiles;
import dev.paxoskv.node.tls.CertificateSource.SelfSigned;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a certificate can be that of a node. Open connections outlive a certificate, so an unusable one would cost
 * the quorum only days after it was loaded.
 */
final class NodeCertificate {

    private NodeCertificate() {}

    /**
     * Reads or creates the certificate and its key.
     *
     * @throws TlsException if they cannot be read, or if the validity period, the host or a usage is wrong
     */
    static Credentials read(TlsOptions options) throws TlsException {
        return switch (options.certificate()) {
            case PemFiles files -> read(files, options.host(), null);
            case SelfSigned(List<String> hosts, int days) ->
                LocalAuthority.selfSigned(new LocalAuthority.Subject("paxoskv", hosts, 0, days));
        };
    }

    /** The same for files, which may still contain the credentials in use. */
    static Credentials read(PemFiles files, String host, @Nullable Credentials inUse) throws TlsException {
        Path file = files.certificate();
        Credentials credentials = Credentials.read(file, files.key(), inUse);
        X509Certificate certificate = credentials.certificate();
        if (!host.isEmpty() && !CertificateHosts.include(certificate, host)) {
            throw new TlsException("the certificate in " + file + " is not valid for " + host
                    + ", the address for other members: add this host to its subject alternative names");
        }
        String name = "the certificate in " + file;
        Optional<String> missing = files.clientOnly()
                ? CertificateRules.missingClientUsage(certificate, name)
                : CertificateRules.missingServerUsage(certificate, name);
        if (missing.isPresent()) {
            throw new TlsException(missing.get());
        }
        return credentials;
    }

    /** Returns why a node cannot connect to other members with this certificate; empty if its usages permit that. */
    static Optional<String> missingClientUsage(X509Certificate certificate, TlsOptions options) {
        return options.authorities() == null || options.outgoing().isPresent()
                ? Optional.empty()
                : CertificateRules.missingClientUsage(certificate, "the certificate in " + options.certificate());
    }
}
