package dev.paxoskv.operator.tls;

import dev.paxoskv.client.internal.tls.Revocations;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks certificate revocation lists by the rules of a node, which loads no unusable one. */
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
            if (!Revocations.isSignedByAny(list, issuers)) {
                throw new UnusableException(name + " is not signed by a trusted CA: remove it");
            }
            Optional<Instant> expiry = Revocations.expiryBefore(list, now);
            if (expiry.isPresent()) {
                throw new UnusableException(name + " expired at " + expiry.get() + ": get a current one from the CA");
            }
            if (new Revocations(List.of(list)).includeAny(chain)) {
                throw new UnusableException(name + " revokes the certificate of the members: replace that first");
            }
            lists.append(Pem.of(list));
        }
        return lists.toString();
    }
}
