package dev.paxoskv.operator.admin;

import dev.paxoskv.client.model.RoleInfo.Permission;
import dev.paxoskv.client.model.UserInfo;
import dev.paxoskv.operator.admin.NodeAdmin.Reply;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads and changes the users and roles of a cluster. While authentication is enabled, all calls except {@link #revision}
 * and {@link #isEnabled} need a {@link ClusterTrust#login} as the user {@code root}. Thread-safe.
 */
public interface NodeUsers {

    /** Changes with users, roles, passwords, and the state of authentication. Empty if the node does not answer. */
    Optional<String> revision(NodeAddress node);

    /** Whether authentication is enabled. Empty if the node does not answer. */
    Optional<Boolean> isEnabled(NodeAddress node);

    /** Reads all users and roles. Empty if the node does not answer. */
    Optional<UserTable> read(NodeAddress node);

    /** Tries to log in with a password. Returns whether it is correct. Empty if the node does not know. */
    Optional<Boolean> accepts(NodeAddress node, String user, String password);

    Reply change(NodeAddress node, UserChange change);

    /**
     * All users and roles.
     *
     * @param users by their names
     * @param roles the permissions of each role
     */
    record UserTable(boolean enabled, Map<String, UserInfo> users, Map<String, Set<Permission>> roles) {

        public UserTable {
            users = Map.copyOf(users);
            roles = Map.copyOf(roles);
        }
    }

    /** A change of users or roles. */
    sealed interface UserChange {

        record AddRole(String role) implements UserChange {}

        record DeleteRole(String role) implements UserChange {}

        /** Replaces an earlier permission for the same keys. */
        record Grant(String role, Permission permission) implements UserChange {}

        record Revoke(String role, Permission permission) implements UserChange {}

        record AddUser(String user, Optional<String> password) implements UserChange {}

        record DeleteUser(String user) implements UserChange {}

        record ChangePassword(String user, String password) implements UserChange {}

        record GrantRole(String user, String role) implements UserChange {}

        record RevokeRole(String user, String role) implements UserChange {}

        /** Enables or disables authentication. */
        record Enable(boolean enabled) implements UserChange {}
    }
}
