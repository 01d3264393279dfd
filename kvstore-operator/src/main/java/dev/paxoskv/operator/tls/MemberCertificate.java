package dev.paxoskv.operator.tls;

import dev.paxoskv.client.internal.tls.CertificateHosts;
import dev.paxoskv.client.internal.tls.CertificateRules;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Checks a certificate by the rules of a node. Open connections outlive a certificate, so an unusable one would cost the
 * quorum only when members restart, days after it was adopted.
 */
final class MemberCertificate {

    private MemberCertificate() {}

    /**
     * Checks the validity period, the usages and the hosts.
     *
     * @param hosts the host names of all members
     * @throws UnusableException if a member could not use the certificate; the message says why
     */
    static void check(X509Certificate certificate, List<String> hosts, Instant now) throws UnusableException {
        checkPeriod(certificate, now);
        checkReadable(certificate);
        Optional<String> missing = CertificateRules.missingServerUsage(certificate, "the certificate")
                .or(() -> CertificateRules.missingClientUsage(certificate, "the certificate"));
        if (missing.isPresent()) {
            throw new UnusableException(missing.get());
        }
        for (String host : hosts) {
            if (!CertificateHosts.include(certificate, host)) {
                throw new UnusableException("the certificate is not valid for " + host + ": add *"
                        + host.substring(host.indexOf('.')) + " to its subject alternative names");
            }
        }
    }

    /** The rules treat a damaged extension as an empty one, which would hide the cause. */
    private static void checkReadable(X509Certificate certificate) throws UnusableException {
        try {
            var _ = certificate.getExtendedKeyUsage();
            var _ = certificate.getSubjectAlternativeNames();
        } catch (CertificateParsingException damaged) {
            throw new UnusableException("a certificate is damaged: " + damaged.getMessage());
        }
    }

    private static void checkPeriod(X509Certificate certificate, Instant now) throws UnusableException {
        Instant start = certificate.getNotBefore().toInstant();
        Instant end = certificate.getNotAfter().toInstant();
        if (CertificateRules.hasExpired(certificate, now)) {
            throw new UnusableException("the certificate expired at " + end + ": renew it");
        }
        if (CertificateRules.isNotYetValid(certificate, now)) {
            throw new UnusableException(
                    "the certificate is not valid before " + start + ": wait, or check the clock of its issuer");
        }
    }
}
