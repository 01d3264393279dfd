package dev.paxoskv.operator.dependent;

/**
 * How members check the certificates of clients. A change restarts them, but a change of the files does not.
 *
 * @param ownAuthorities whether clients have their own CA file; otherwise the members' CA file also verifies clients
 * @param requiresCertificate whether each client needs a certificate
 * @param revocations whether there are revocation lists
 */
public record ClientChecks(boolean ownAuthorities, boolean requiresCertificate, boolean revocations) {

    /** The defaults of a node. */
    public static final ClientChecks NONE = new ClientChecks(false, false, false);

    /** The key in the members' Secret with the CA certificates that verify clients. */
    public static final String AUTHORITIES = "client-ca.crt";

    /** The key in the members' Secret with the revocation lists. */
    public static final String REVOCATIONS = "ca.crl";
}
