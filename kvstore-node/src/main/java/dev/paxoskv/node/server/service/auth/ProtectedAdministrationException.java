package dev.paxoskv.node.server.service.auth;

/**
 * A client without the certificate of the user root wants to administer the cluster while authentication is disabled, or a
 * setting forbids the change. Nothing was done.
 */
public final class ProtectedAdministrationException extends IllegalStateException {
    /** Creates the rejection. */
    public ProtectedAdministrationException() {
        super(
                "changes of the members, the leader, the users, quotas and classes need a client certificate with the common"
                        + " name root (--cert, --key). To permit them to all clients, set paxoskv.tls.protect-administration to"
                        + " false on all nodes");
    }

    ProtectedAdministrationException(String message) {
        super(message);
    }
}
