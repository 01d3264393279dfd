package dev.paxoskv.operator.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Checks certificate revocation lists by the rules of a node, which does not start with an unusable one. */
final class RevocationLists {

    private RevocationLists() {}

    /**
     * Returns the lists of a text as PEM.
     *
     * @param members the credentials of the members
     * @param clientAuthorities the CA certificates that verify clients, as PEM
     * @throws UnusableException if a list is damaged, expired or not from a trusted CA, or if it revokes the members
     */
    static String checked(String text, Credentials members, String clientAuthorities, Instant now)
            throws UnusableException {
        List<X509Certificate> chain = Pem.certificates(members.certificate());
        List<X509Certificate> issuers = new ArrayList<>(chain.subList(1, chain.size()));
        issuers.addAll(Pem.certificates(members.authorities()));
        issuers.addAll(Pem.certificates(clientAuthorities));
        StringBuilder lists = new StringBuilder();
        for (X509CRL list : Pem.revocationLists(text)) {
            String name = "the revocation list of " + list.getIssuerX500Principal();
            if (issuers.stream().noneMatch(issuer -> hasSigned(issuer, list))) {
                throw new UnusableException(name + " is not signed by a trusted CA: remove it");
            }
            if (list.getNextUpdate() != null && list.getNextUpdate().toInstant().isBefore(now)) {
                throw new UnusableException(
                        name + " expired at " + list.getNextUpdate().toInstant() + ": get a current one from the CA");
            }
            if (chain.stream().anyMatch(certificate -> list.getRevokedCertificate(certificate) != null)) {
                throw new UnusableException(name + " revokes the certificate of the members: replace that first");
            }
            lists.append(Pem.of(list));
        }
        return lists.toString();
    }

    private static boolean hasSigned(X509Certificate issuer, X509CRL list) {
        try {
            list.verify(issuer.getPublicKey());
            return issuer.getSubjectX500Principal().equals(list.getIssuerX500Principal());
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }
}
