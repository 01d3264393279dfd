package dev.paxoskv.node.tls;

import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/**
 * Checks that a certificate can be that of a node. Open connections outlive a certificate, so an unusable one would cost
 * the quorum only days after it was loaded.
 */
final class NodeCertificate {
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
    private static final String ANY_USAGE = "2.5.29.37.0";
    private static final int DIGITAL_SIGNATURE = 0;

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
        boolean[] usages = certificate.getKeyUsage();
        if (usages != null && !usages[DIGITAL_SIGNATURE]) {
            throw new TlsException("the certificate in " + file
                    + " lacks the key usage digitalSignature, which a TLS handshake needs: issue one that has it");
        }
        if (!hasExtendedUsage(certificate, SERVER_AUTH)) {
            throw new TlsException(lacks(file, "serverAuth"));
        }
        return credentials;
    }

    /** Returns why a node cannot connect to other members with this certificate; empty if its usages permit that. */
    static Optional<String> missingClientUsage(X509Certificate certificate, Path file) {
        return hasExtendedUsage(certificate, CLIENT_AUTH) ? Optional.empty() : Optional.of(lacks(file, "clientAuth"));
    }

    private static boolean hasExtendedUsage(X509Certificate certificate, String usage) {
        try {
            List<String> usages = certificate.getExtendedKeyUsage();
            return usages == null || usages.contains(usage) || usages.contains(ANY_USAGE);
        } catch (CertificateParsingException damaged) {
            return false;
        }
    }

    private static String lacks(Path file, String usage) {
        return "the certificate in " + file + " lacks the extended key usage " + usage
                + ": issue one with serverAuth and clientAuth, because members connect to each other";
    }
}
