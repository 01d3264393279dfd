package dev.paxoskv.node.service.auth;

import dev.paxoskv.node.replica.request.RequestException;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;

/**
 * The rules of the setting {@code login.required}. Authentication is part of the replicated state, so it is disabled in a new
 * cluster, after some restores, and at a member that has not caught up. The setting keeps a node closed during these times.
 *
 * @param hasRootPassword whether the node has a {@link RootPassword}, which implies the setting
 */
public record RequiredLogin(boolean isSet, boolean hasRootPassword) {
    private static final Principal ROOT = Principal.ofCertificate(AuthState.ROOT);

    /** Whether a client is served while authentication is disabled. */
    public boolean admits(Principal client) {
        return !isSet || client.equals(ROOT);
    }

    /** The answer to other clients. They can try again, or use another member, because their credentials may be right. */
    public static RequestException rejection() {
        return new RequestException(
                RequestException.Kind.NOT_SERVING,
                "this node requires a login, and serves only the certificate of root until authentication is enabled");
    }

    /**
     * Checks a change of the users.
     *
     * @throws ProtectedAdministrationException if it disables authentication, which would lock all other clients out, or
     *     sets a password of root that the next start would take back
     */
    public void check(Operation change) {
        if (hasRootPassword
                && change instanceof Operation.ChangePassword(String user, byte[] _)
                && user.equals(AuthState.ROOT)) {
            throw new ProtectedAdministrationException(
                    "the password of root comes from paxoskv.login.root-password-file:"
                            + " change that file. On Kubernetes, change its Secret");
        }
        if (hasRootPassword && change.equals(new Operation.SwitchAuth(false))) {
            throw new ProtectedAdministrationException("authentication cannot be disabled while"
                    + " paxoskv.login.root-password-file is set: restart all nodes without it");
        }
        if (isSet && change instanceof Operation.SwitchAuth(boolean enabled) && !enabled) {
            throw new ProtectedAdministrationException(
                    "authentication cannot be disabled while paxoskv.login.required is"
                            + " true: restart all nodes without it. On Kubernetes, set spec.auth.enabled to false");
        }
    }
}
