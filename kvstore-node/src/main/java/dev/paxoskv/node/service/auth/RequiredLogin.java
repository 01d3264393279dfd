package dev.paxoskv.node.service.auth;

import dev.paxoskv.node.replica.request.RequestException;
import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Principal;

/**
 * The rules of the setting {@code login.required}. Authentication is part of the replicated state, so it is disabled in a new
 * cluster, after some restores, and at a member that has not caught up. The setting keeps a node closed during these times.
 */
public record RequiredLogin(boolean isSet) {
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
     * @throws ProtectedAdministrationException if it disables authentication, which would lock all other clients out
     */
    public void check(Operation change) {
        if (isSet && change instanceof Operation.SwitchAuth(boolean enabled) && !enabled) {
            throw new ProtectedAdministrationException(
                    "authentication cannot be disabled while paxoskv.login.required is"
                            + " true: restart all nodes without it. On Kubernetes, set spec.auth.enabled to false");
        }
    }
}
