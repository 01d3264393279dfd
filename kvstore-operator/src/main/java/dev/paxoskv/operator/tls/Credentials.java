package dev.paxoskv.operator.tls;

import dev.paxoskv.client.internal.tls.CertificateChains;
import dev.paxoskv.client.internal.tls.CertificateRules;
import dev.paxoskv.operator.admin.ClientCertificate;
import dev.paxoskv.operator.admin.ClusterTrust;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A certificate with its private key and the trusted authorities, as PEM.
 *
 * @param certificate the certificate, followed by those of intermediate authorities
 * @param key the private key of the certificate
 * @param authorities the certificates of the trusted authorities
 */
record Credentials(String certificate, String key, String authorities) {

    static final String CERTIFICATE = "tls.crt";
    static final String KEY = "tls.key";
    static final String AUTHORITIES = "ca.crt";

    /**
     * Reads the decoded data of a Secret.
     *
     * @throws UnusableException if a key is missing
     */
    static Credentials of(String secret, Map<String, String> data) throws UnusableException {
        for (String key : List.of(CERTIFICATE, KEY, AUTHORITIES)) {
            if (data.getOrDefault(key, "").isBlank()) {
                throw new UnusableException("Secret " + secret + " has no " + key
                        + ": it needs tls.crt, tls.key and ca.crt, the certificate of the issuing authority");
            }
        }
        return new Credentials(
                Objects.requireNonNull(data.get(CERTIFICATE)),
                Objects.requireNonNull(data.get(KEY)),
                Objects.requireNonNull(data.get(AUTHORITIES)));
    }

    Map<String, String> data() {
        return Map.of(CERTIFICATE, certificate, KEY, key, AUTHORITIES, authorities);
    }

    /** Adds a trusted authority, and writes all in the form that members read. */
    Credentials trusting(X509Certificate authority) throws UnusableException {
        Set<X509Certificate> trusted = new LinkedHashSet<>(Pem.certificates(authorities));
        trusted.add(authority);
        return new Credentials(certificate, key, Pem.of(trusted));
    }

    /** The certificate and key for connections to the members. */
    ClientCertificate client() throws UnusableException {
        X509Certificate first = first();
        return new ClientCertificate(first, Pem.key(key, first));
    }

    /** The earliest end in the chain, including its CA. */
    Instant expiry() throws UnusableException {
        return firstToExpire().getNotAfter().toInstant();
    }

    /** Names the certificate of the chain that has expired; empty if none has. */
    Optional<String> lapse(Instant now) throws UnusableException {
        X509Certificate ended = firstToExpire();
        String kind =
                ended.equals(first()) ? "the certificate" : "the CA certificate " + ended.getSubjectX500Principal();
        return CertificateRules.hasExpired(ended, now)
                ? Optional.of(kind + " expired at " + ended.getNotAfter().toInstant())
                : Optional.empty();
    }

    private X509Certificate firstToExpire() throws UnusableException {
        return CertificateChains.firstToExpire(Pem.certificates(certificate), Pem.certificates(authorities));
    }

    private X509Certificate first() throws UnusableException {
        return Pem.certificates(certificate).getFirst();
    }

    /** Whether less than a third of the certificate's lifetime is left. */
    boolean isOld(Instant now) throws UnusableException {
        X509Certificate first = first();
        Duration lifetime = Duration.between(
                first.getNotBefore().toInstant(), first.getNotAfter().toInstant());
        return now.isAfter(first.getNotAfter().toInstant().minus(lifetime.dividedBy(3)));
    }

    /**
     * Checks that members can use this certificate.
     *
     * @param domain the part of the pods' host names that follows the name of the pod
     * @param hosts the host names of all members
     * @throws UnusableException if they cannot; the message says why
     */
    void check(String domain, List<String> hosts, Instant now) throws UnusableException {
        MemberCertificate.check(first(), hosts, now);
        List<X509Certificate> chain = Pem.chain(certificate);
        if (!CertificateRules.isPair(chain.getFirst(), Pem.key(key, chain.getFirst()))) {
            throw new UnusableException("the private key does not belong to the certificate");
        }
        try {
            new ClusterTrust(authorities, domain, null).check(chain);
        } catch (GeneralSecurityException untrusted) {
            throw new UnusableException("members would reject the certificate: " + untrusted.getMessage());
        }
    }
}
