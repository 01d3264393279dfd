package dev.paxoskv.client.internal.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** Finds the end of a chain's validity. Java ignores the dates of a trusted CA, but clients with OpenSSL or Go do not. */
public final class CertificateChains {
    private static final Comparator<X509Certificate> BY_END =
            Comparator.comparing(certificate -> certificate.getNotAfter().toInstant());

    private CertificateChains() {}

    /**
     * Returns the certificate that expires first on the path from a certificate to its root CA, as far as that path is known. Of
     * several paths, as after the renewal of a CA, the one that lasts longest counts. Unrelated certificates do not.
     *
     * @param chain the certificate, followed by those of intermediate CAs
     * @param authorities the trusted CAs, which verifiers prefer to those in the chain
     */
    public static X509Certificate firstToExpire(List<X509Certificate> chain, List<X509Certificate> authorities) {
        return from(chain.get(0), chain.subList(1, chain.size()), authorities);
    }

    private static X509Certificate from(
            X509Certificate certificate, List<X509Certificate> sent, List<X509Certificate> trusted) {
        if (hasIssued(certificate, certificate)) {
            return certificate;
        }
        Predicate<X509Certificate> isIssuer = issuer -> hasIssued(issuer, certificate);
        List<X509Certificate> sentLeft = sent.stream().filter(isIssuer.negate()).toList();
        List<X509Certificate> trustedLeft =
                trusted.stream().filter(isIssuer.negate()).toList();
        List<X509Certificate> candidates = trustedLeft.size() < trusted.size() ? trusted : sent;
        return candidates.stream()
                .filter(isIssuer)
                .map(issuer -> from(issuer, sentLeft, trustedLeft))
                .max(BY_END)
                .filter(above -> BY_END.compare(above, certificate) < 0)
                .orElse(certificate);
    }

    private static boolean hasIssued(X509Certificate issuer, X509Certificate certificate) {
        if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }
}
