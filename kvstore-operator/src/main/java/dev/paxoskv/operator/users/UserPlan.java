package dev.paxoskv.operator.users;

import dev.paxoskv.client.model.RoleInfo.Permission;
import dev.paxoskv.client.model.UserInfo;
import dev.paxoskv.operator.admin.NodeUsers.UserChange;
import dev.paxoskv.operator.admin.NodeUsers.UserTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Compares the desired users and roles with those of a cluster.
 *
 * <p>New permissions come before revoked ones, so a client that keeps its permissions never loses them in between. The user
 * root always exists, because the operator logs in with it.
 *
 * @param exclusive whether to delete other users, roles and permissions
 * @param users the desired users by name
 * @param roles the permissions of each desired role
 */
record UserPlan(
        boolean enabled, boolean exclusive, Map<String, DesiredUser> users, Map<String, Set<Permission>> roles) {

    static final String ROOT = "root";

    /** A user of the spec. Without a password, it logs in with a certificate. */
    record DesiredUser(Optional<String> password, Set<String> roles) {}

    UserPlan {
        users = new TreeMap<>(users);
        roles = new TreeMap<>(roles);
    }

    /** The changes that lead from {@code now} to this plan, without passwords of users that have one. */
    List<UserChange> changes(UserTable now) {
        List<UserChange> changes = new ArrayList<>();
        UserInfo root = now.users().get(ROOT);
        if (root == null) {
            changes.add(new UserChange.AddUser(ROOT, Optional.empty()));
        }
        if (root == null || !root.roles().contains(ROOT)) {
            changes.add(new UserChange.GrantRole(ROOT, ROOT));
        }
        roles.forEach((role, permissions) -> grantPermissions(role, permissions, now, changes));
        users.forEach((name, user) -> grantRoles(name, user, now, changes));
        if (exclusive) {
            deleteOthers(now, changes);
        }
        if (now.enabled() != enabled) {
            changes.add(new UserChange.Enable(enabled));
        }
        return changes;
    }

    private void deleteOthers(UserTable now, List<UserChange> changes) {
        users.forEach((name, user) -> revokeRoles(name, user, now, changes));
        roles.forEach((role, permissions) -> revokePermissions(role, permissions, now, changes));
        now.users().keySet().stream()
                .filter(name -> !users.containsKey(name) && !name.equals(ROOT))
                .sorted()
                .forEach(name -> changes.add(new UserChange.DeleteUser(name)));
        now.roles().keySet().stream()
                .filter(role -> !roles.containsKey(role) && !role.equals(ROOT))
                .sorted()
                .forEach(role -> changes.add(new UserChange.DeleteRole(role)));
    }

    private static void grantPermissions(
            String role, Set<Permission> permissions, UserTable now, List<UserChange> changes) {
        Set<Permission> held = now.roles().get(role);
        if (held == null) {
            changes.add(new UserChange.AddRole(role));
        }
        permissions.stream()
                .filter(permission -> held == null || !held.contains(permission))
                .forEach(permission -> changes.add(new UserChange.Grant(role, permission)));
    }

    /** A permission with another access to the same keys was already replaced. */
    private static void revokePermissions(
            String role, Set<Permission> permissions, UserTable now, List<UserChange> changes) {
        now.roles().getOrDefault(role, Set.of()).stream()
                .filter(held -> permissions.stream().noneMatch(permission -> KeyAccess.haveSameKeys(permission, held)))
                .forEach(held -> changes.add(new UserChange.Revoke(role, held)));
    }

    /** A user without a password cannot get one later, and is replaced. */
    private static void grantRoles(String name, DesiredUser user, UserTable now, List<UserChange> changes) {
        UserInfo held = now.users().get(name);
        boolean replaced = held != null && held.hasPassword() != user.password().isPresent();
        if (replaced) {
            changes.add(new UserChange.DeleteUser(name));
        }
        if (held == null || replaced) {
            changes.add(new UserChange.AddUser(name, user.password()));
        }
        user.roles().stream()
                .filter(role -> held == null || replaced || !held.roles().contains(role))
                .sorted()
                .forEach(role -> changes.add(new UserChange.GrantRole(name, role)));
    }

    private static void revokeRoles(String name, DesiredUser user, UserTable now, List<UserChange> changes) {
        UserInfo held = now.users().get(name);
        if (held != null && held.hasPassword() == user.password().isPresent()) {
            held.roles().stream()
                    .filter(role -> !user.roles().contains(role))
                    .sorted()
                    .forEach(role -> changes.add(new UserChange.RevokeRole(name, role)));
        }
    }
}
