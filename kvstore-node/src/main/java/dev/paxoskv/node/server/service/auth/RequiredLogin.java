package dev.paxoskv.node.server.service.auth;

import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;

/**
 * Whether a node stays closed while authentication is disabled, and why. Authentication is part of the replicated state, so it is
 * disabled in a new cluster, after some restores, and at a member that has not caught up.
 */
public enum RequiredLogin {
    /** The node serves every client that reaches it. */
    NO,
    /** Other machines can connect without a certificate, and no setting says that they may use the data. */
    BY_DEFAULT,
    /** The setting {@code login.required} is true. */
    BY_SETTING,
    /** The node has a {@link RootPassword}. */
    BY_PASSWORD_FILE;

    private static final Principal ROOT = Principal.ofCertificate(AuthState.ROOT);

    /** Whether a client is served while authentication is disabled. */
    public boolean admits(Principal client) {
        return this == NO || client.equals(ROOT);
    }

    /** The answer to other clients. They can try again, or use another member, because their credentials may be right. */
    public static RequestException rejection() {
        return new RequestException(
                RequestException.Kind.NOT_SERVING,
                "this node requires a login, and serves only the certificate of root until authentication is enabled;"
                        + " see the setting paxoskv.login.required");
    }

    /**
     * Checks a change of the users.
     *
     * @throws ProtectedAdministrationException if it disables authentication, which would lock all other clients out, or
     *     sets a password of root that differs from the file
     */
    public void check(Operation change) {
        if (this == BY_PASSWORD_FILE
                && change instanceof Operation.ChangePassword(String user, byte[] _)
                && user.equals(AuthState.ROOT)) {
            throw new ProtectedAdministrationException(
                    "the password of root comes from paxoskv.login.root-password-file:"
                            + " change that file. On Kubernetes, change its Secret");
        }
        if (this == NO || !change.equals(new Operation.SwitchAuth(false))) {
            return;
        }
        throw new ProtectedAdministrationException(
                this == BY_PASSWORD_FILE
                        ? "authentication cannot be disabled while paxoskv.login.root-password-file is set:"
                                + " restart all nodes without it"
                        : "authentication cannot be disabled while this node requires a login: restart all nodes with"
                                + " paxoskv.login.required=false. On Kubernetes, set spec.auth.enabled to false");
    }
}
