package dev.paxoskv.node.server.service.auth;

import static dev.paxoskv.node.statemachine.AuthState.ROOT;

import dev.paxoskv.node.statemachine.AuthState;
import dev.paxoskv.node.statemachine.User;
import dev.paxoskv.node.statemachine.command.Operation;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the changes after which authentication is enabled, and no user with the role root can log in. The answer depends on the
 * settings of the node, so the state machine cannot give it. Two concurrent changes can therefore both pass; a {@link RootPassword}
 * then lets the owner in again.
 */
public final class Lockout {
    private final Predicate<String> needsNoPassword;

    /** @param acceptsCertificates whether a client certificate logs in as its common name */
    public Lockout(Authenticator authenticator, boolean acceptsCertificates) {
        needsNoPassword = user -> acceptsCertificates || authenticator.acceptsOtherTokensOf(user);
    }

    /** Whether {@link #follows} can be true for a change, so that it needs the current users. */
    public static boolean canFollow(Operation change) {
        return change.equals(new Operation.SwitchAuth(true))
                || losingAccess(change).isPresent();
    }

    /** Whether a change locks all administrators out. False for changes that the state machine rejects anyway. */
    public boolean follows(Operation change, AuthState auth) {
        List<String> able = auth.users().values().stream()
                .filter(user ->
                        user.isAdministrator() && (isUsable(user.password()) || needsNoPassword.test(user.name())))
                .map(User::name)
                .toList();
        if (!auth.isEnabled()) {
            User root = auth.user(ROOT);
            return change.equals(new Operation.SwitchAuth(true))
                    && root != null
                    && root.isAdministrator()
                    && able.isEmpty();
        }
        return losingAccess(change)
                .filter(user -> !(change instanceof Operation.ChangePassword && needsNoPassword.test(user)))
                .filter(user -> able.equals(List.of(user)))
                .isPresent();
    }

    public static ProtectedAdministrationException rejection() {
        return new ProtectedAdministrationException(
                "no administrator could log in after this change: no user with the role"
                        + " root would have a password, and this node accepts no client certificate or token instead."
                        + " First give that role to a user with a password");
    }

    /** The state machine protects the user root and its role. */
    private static Optional<String> losingAccess(Operation change) {
        if (change instanceof Operation.ChangePassword(String user, byte[] hash) && !isUsable(hash)) {
            return Optional.of(user);
        }
        if (change instanceof Operation.DeleteUser(String user) && !user.equals(ROOT)) {
            return Optional.of(user);
        }
        return change instanceof Operation.RevokeRole(String user, String role)
                        && role.equals(ROOT)
                        && !user.equals(ROOT)
                ? Optional.of(user)
                : Optional.empty();
    }

    private static boolean isUsable(byte[] hash) {
        return Passwords.isHash(hash) || EtcdPassword.isHash(hash);
    }
}
