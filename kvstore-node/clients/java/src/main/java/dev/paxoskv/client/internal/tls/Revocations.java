package dev.paxoskv.client.internal.tls;

import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Optional;

/**
 * Certificate revocation lists (CRLs) from a file. A certificate is revoked if a list of its issuer names it. Unlike the
 * revocation checker of Java, this needs no list of each CA, and never uses the network.
 *
 * @param lists have the signatures of trusted CAs
 */
public record Revocations(List<X509CRL> lists) {
    public static final Revocations NONE = new Revocations(List.of());

    /**
     * Reads the lists of a file, also those that have expired.
     *
     * @param authorities the CA certificates that may have signed them
     * @throws TlsException if the file cannot be read, or if a list has no trusted signature
     */
    public static Revocations read(Path file, List<X509Certificate> authorities) throws TlsException {
        List<X509CRL> lists = Pem.revocationLists(file);
        for (X509CRL list : lists) {
            if (!isSignedByAny(list, authorities)) {
                throw new TlsException(name(list, file) + " is not signed by a trusted CA: add the certificate of its"
                        + " issuer to the CA file, or remove the list");
            }
        }
        return new Revocations(lists);
    }

    /** Returns the message for a list of this file that has expired; empty if it has not. */
    public static Optional<String> expired(X509CRL list, Path file, Instant now) {
        return expiryBefore(list, now)
                .map(expiry -> name(list, file) + " expired on " + expiry + ": get a current one from the CA");
    }

    private static String name(X509CRL list, Path file) {
        return "the revocation list of " + list.getIssuerX500Principal() + " in " + file;
    }

    /** Whether one of these CAs has issued the list. */
    public static boolean isSignedByAny(X509CRL list, List<X509Certificate> authorities) {
        return authorities.stream().anyMatch(authority -> hasSigned(authority, list));
    }

    /** Returns when a list expired; empty if it is still valid. */
    public static Optional<Instant> expiryBefore(X509CRL list, Instant now) {
        return expiryOf(list).filter(now::isAfter);
    }

    private static boolean hasSigned(X509Certificate authority, X509CRL list) {
        if (!authority.getSubjectX500Principal().equals(list.getIssuerX500Principal())) {
            return false;
        }
        try {
            list.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }

    private static Optional<Instant> expiryOf(X509CRL list) {
        return Optional.ofNullable(list.getNextUpdate()).map(Date::toInstant);
    }

    /** Returns when the first list expires; empty if none does. */
    public Optional<Instant> expiry() {
        return lists.stream().flatMap(list -> expiryOf(list).stream()).min(Comparator.naturalOrder());
    }

    /** Whether a certificate of this chain is revoked. */
    public boolean includeAny(List<X509Certificate> chain) {
        for (X509CRL list : lists) {
            for (X509Certificate certificate : chain) {
                if (list.getRevokedCertificate(certificate) != null) {
                    return true;
                }
            }
        }
        return false;
    }
}
