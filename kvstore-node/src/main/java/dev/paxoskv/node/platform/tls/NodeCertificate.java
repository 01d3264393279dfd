package dev.paxoskv.node.platform.tls;

import dev.paxoskv.client.internal.tls.CertificateHosts;
import dev.paxoskv.client.internal.tls.CertificateRules;
import dev.paxoskv.client.internal.tls.Credentials;
import dev.paxoskv.client.internal.tls.Revocations;
import dev.paxoskv.client.internal.tls.TlsException;
import dev.paxoskv.node.platform.tls.CertificateSource.PemFiles;
import dev.paxoskv.node.platform.tls.CertificateSource.SelfSigned;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the certificate of a node, and finds the reasons for which members or clients would reject it. */
final class NodeCertificate {

    /** A reason to reject a certificate. None stops a node, because the other side of each connection does the rejecting. */
    enum Defect {
        EXPIRED,
        NOT_YET_VALID,
        WRONG_HOST,
        NO_SERVER_USAGE,
        NO_CLIENT_USAGE,
        REVOKED
    }

    private NodeCertificate() {}

    /**
     * Reads or creates the certificate and its key.
     *
     * @throws TlsException if they cannot be read, or do not belong together
     */
    static Credentials read(TlsOptions options) throws TlsException {
        return switch (options.certificate()) {
            case PemFiles files -> Credentials.readPair(files.certificate(), files.key(), null);
            case SelfSigned(List<String> hosts, int days) ->
                LocalAuthority.selfSigned(new LocalAuthority.Subject("paxoskv", hosts, 0, days));
        };
    }

    /** Returns the present defects, each with a message. A self-signed certificate has none, because it proves nothing. */
    static Map<Defect, String> defects(Credentials credentials, TlsOptions options, Revocations revocations) {
        Map<Defect, String> defects = new EnumMap<>(Defect.class);
        if (!(options.certificate() instanceof PemFiles files)) {
            return defects;
        }
        X509Certificate certificate = credentials.certificate();
        String name = "the certificate in " + files;
        Instant now = Instant.now();
        CertificateRules.expired(certificate, name, now).ifPresent(text -> defects.put(Defect.EXPIRED, text));
        CertificateRules.notYetValid(certificate, name, now).ifPresent(text -> defects.put(Defect.NOT_YET_VALID, text));
        if (!options.host().isEmpty() && !CertificateHosts.include(certificate, options.host())) {
            defects.put(
                    Defect.WRONG_HOST,
                    name + " is not valid for " + options.host()
                            + ", the address for other members: add this host to its subject alternative names");
        }
        if (!files.clientOnly()) {
            CertificateRules.missingServerUsage(certificate, name)
                    .ifPresent(text -> defects.put(Defect.NO_SERVER_USAGE, text));
        }
        missingClientUsage(certificate, options).ifPresent(text -> defects.put(Defect.NO_CLIENT_USAGE, text));
        if (revocations.includeAny(credentials.chain())) {
            defects.put(Defect.REVOKED, name + " is revoked: issue a new one");
        }
        return defects;
    }

    /** Returns why a node cannot connect to other members with this certificate; empty if its usages permit that. */
    static Optional<String> missingClientUsage(X509Certificate certificate, TlsOptions options) {
        return options.authorities() == null || options.outgoing().isPresent()
                ? Optional.empty()
                : CertificateRules.missingClientUsage(certificate, "the certificate in " + options.certificate());
    }
}
