package dev.paxoskv.operator.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;

/**
 * Checks a certificate by the rules of a node. Open connections outlive a certificate, so an unusable one would cost the
 * quorum only when members restart, days after it was adopted.
 */
final class MemberCertificate {

    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
    private static final String ANY_USAGE = "2.5.29.37.0";
    private static final int DIGITAL_SIGNATURE = 0;

    private MemberCertificate() {}

    /**
     * Checks the validity period, the usages and the hosts.
     *
     * @param hosts the host names of all members
     * @throws UnusableException if a member could not use the certificate; the message says why
     */
    static void check(X509Certificate certificate, List<String> hosts, Instant now) throws UnusableException {
        checkPeriod(certificate, now);
        try {
            checkUsages(certificate);
            for (String host : hosts) {
                if (!Hosts.include(certificate, host)) {
                    throw new UnusableException("the certificate is not valid for " + host + ": add *"
                            + host.substring(host.indexOf('.')) + " to its subject alternative names");
                }
            }
        } catch (CertificateParsingException damaged) {
            throw new UnusableException("a certificate is damaged: " + damaged.getMessage());
        }
    }

    private static void checkPeriod(X509Certificate certificate, Instant now) throws UnusableException {
        Instant start = certificate.getNotBefore().toInstant();
        Instant end = certificate.getNotAfter().toInstant();
        if (now.isAfter(end)) {
            throw new UnusableException("the certificate expired at " + end + ": renew it");
        }
        if (now.isBefore(start)) {
            throw new UnusableException(
                    "the certificate is not valid before " + start + ": wait, or check the clock of its issuer");
        }
    }

    /** A certificate without one of the two extensions permits all usages of this kind. */
    private static void checkUsages(X509Certificate certificate) throws CertificateParsingException, UnusableException {
        boolean[] usages = certificate.getKeyUsage();
        if (usages != null && !usages[DIGITAL_SIGNATURE]) {
            throw new UnusableException("the certificate lacks the key usage digitalSignature, which a TLS handshake"
                    + " needs: issue one that has it");
        }
        List<String> extended = certificate.getExtendedKeyUsage();
        if (extended == null || extended.contains(ANY_USAGE)) {
            return;
        }
        if (!extended.containsAll(List.of(SERVER_AUTH, CLIENT_AUTH))) {
            throw new UnusableException("the certificate lacks the extended key usage "
                    + (extended.contains(SERVER_AUTH) ? "clientAuth" : "serverAuth")
                    + ": issue one with serverAuth and clientAuth, because members connect to each other");
        }
    }
}
