package dev.paxoskv.node.statemachine.command;

/**
 * The identity on whose behalf a command or a read runs.
 *
 * @param user the name of the user; empty for the constants of this class
 * @param credential {@code User.credential()} when the user logged in with a password, so that a new password ends the login; {@link
 *     #CERTIFICATE} if the client has a certificate instead
 */
public record Principal(String user, long credential) {

    /** The credential of a client that has a certificate with the name of the user. */
    public static final long CERTIFICATE = 0;

    /** The node itself, which may do everything. */
    public static final Principal NODE = new Principal("", -1);

    /** A client that has not logged in. */
    public static final Principal ANONYMOUS = new Principal("", 0);

    /** A client whose token is not valid. */
    public static final Principal INVALID = new Principal("", -2);

    /** A client whose login was not checked, because authentication was disabled when its request arrived. */
    public static final Principal UNCHECKED = new Principal("", -3);

    /** The user that a client certificate names. */
    public static Principal ofCertificate(String user) {
        return new Principal(user, CERTIFICATE);
    }
}
