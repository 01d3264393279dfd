package dev.paxoskv.operator.users;

import dev.paxoskv.client.model.RoleInfo.Permission;
import dev.paxoskv.client.model.UserInfo;
import dev.paxoskv.operator.admin.NodeUsers.UserChange;
import dev.paxoskv.operator.admin.NodeUsers.UserTable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Compares the desired users and roles with those of a cluster.
 *
 * <p>Withdrawals come before grants, unless a grant {@linkplain #exchanged may take their place}. The user
 * root always exists, because the operator logs in with it.
 *
 * @param exclusive whether to delete other users, roles and permissions
 * @param users the desired users by name
 * @param roles the permissions of each desired role
 */
record UserPlan(boolean exclusive, Map<String, DesiredUser> users, Map<String, Set<Permission>> roles) {

    static final String ROOT = "root";

    /**
     * A user of the spec. Without a password, it logs in with a certificate.
     *
     * @param problem why its password is unknown. Then it is not created, keeps its password, and can only lose roles
     */
    record DesiredUser(
            Optional<String> password,
            Set<String> roles,
            @Nullable String problem) {

        static DesiredUser unusable(Set<String> roles, String problem) {
            return new DesiredUser(Optional.empty(), roles, problem);
        }

        /** A user without a password cannot get one later, nor the reverse. */
        private boolean replaces(UserInfo held) {
            return problem == null && held.hasPassword() != password.isPresent();
        }
    }

    UserPlan {
        users = new TreeMap<>(users);
        roles = new TreeMap<>(roles);
    }

    /** The changes that take away what this plan does not give. */
    List<UserChange> withdrawals(UserTable now) {
        List<UserChange> changes = new ArrayList<>();
        new TreeMap<>(now.users()).forEach((name, held) -> withdrawFromUser(name, held, changes));
        if (exclusive) {
            new TreeMap<>(now.roles()).forEach((role, held) -> withdrawFromRole(role, held, changes));
        }
        return changes;
    }

    private void withdrawFromUser(String name, UserInfo held, List<UserChange> changes) {
        DesiredUser user = users.get(name);
        if (user == null ? exclusive && !name.equals(ROOT) : user.replaces(held)) {
            changes.add(new UserChange.DeleteUser(name));
        } else if (user != null && exclusive) {
            held.roles().stream()
                    .filter(role -> !user.roles().contains(role))
                    .sorted()
                    .forEach(role -> changes.add(new UserChange.RevokeRole(name, role)));
        }
    }

    private void withdrawFromRole(String role, Set<Permission> held, List<UserChange> changes) {
        Set<Permission> desired = roles.get(role);
        if (desired != null) {
            held.stream()
                    .filter(old -> desired.stream().noneMatch(permission -> KeyAccess.haveSameKeys(permission, old)))
                    .forEach(old -> changes.add(new UserChange.Revoke(role, old)));
            desired.stream()
                    .filter(permission -> !held.contains(permission) && narrows(permission, held))
                    .forEach(permission -> changes.add(new UserChange.Grant(role, permission)));
        } else if (!role.equals(ROOT)) {
            changes.add(new UserChange.DeleteRole(role));
        }
    }

    /** A new permission replaces one for the same keys, and so can take an access away. */
    private static boolean narrows(Permission permission, Set<Permission> held) {
        return !permission.access().equals("readwrite")
                && held.stream().anyMatch(old -> KeyAccess.haveSameKeys(permission, old));
    }

    /** The changes that follow the {@link #withdrawals} from the same table, without passwords of users that have one. */
    List<UserChange> grants(UserTable now) {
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
        return changes;
    }

    /**
     * Selects the withdrawals from users that stay and also gain a right. These follow the grants, so that a client keeps an
     * access that only moves to another role or range.
     */
    Predicate<UserChange> exchanged(UserTable now) {
        Set<String> gaining = new HashSet<>();
        Set<String> theirRoles = new HashSet<>();
        users.forEach((name, user) -> {
            UserInfo held = now.users().get(name);
            if (held != null && !user.replaces(held) && gains(user, held, now)) {
                gaining.add(name);
                theirRoles.addAll(held.roles());
            }
        });
        return change -> switch (change) {
            case UserChange.RevokeRole revoke -> gaining.contains(revoke.user());
            case UserChange.Revoke revoke -> theirRoles.contains(revoke.role());
            case UserChange.Grant narrower -> theirRoles.contains(narrower.role());
            case UserChange.DeleteRole(String role) -> theirRoles.contains(role);
            case UserChange _ -> false;
        };
    }

    private boolean gains(DesiredUser user, UserInfo held, UserTable now) {
        return user.roles().stream()
                .anyMatch(role -> held.roles().contains(role) ? grows(role, now) : user.problem() == null);
    }

    private boolean grows(String role, UserTable now) {
        Set<Permission> held = now.roles().getOrDefault(role, Set.of());
        return roles.getOrDefault(role, Set.of()).stream()
                .anyMatch(permission -> !held.contains(permission) && !narrows(permission, held));
    }

    private static void grantPermissions(
            String role, Set<Permission> permissions, UserTable now, List<UserChange> changes) {
        Set<Permission> held = now.roles().get(role);
        if (held == null) {
            changes.add(new UserChange.AddRole(role));
        }
        permissions.stream()
                .filter(permission -> held == null || (!held.contains(permission) && !narrows(permission, held)))
                .forEach(permission -> changes.add(new UserChange.Grant(role, permission)));
    }

    private static void grantRoles(String name, DesiredUser user, UserTable now, List<UserChange> changes) {
        if (user.problem() != null) {
            return;
        }
        UserInfo held = now.users().get(name);
        boolean replaced = held != null && user.replaces(held);
        if (held == null || replaced) {
            changes.add(new UserChange.AddUser(name, user.password()));
        }
        user.roles().stream()
                .filter(role -> held == null || replaced || !held.roles().contains(role))
                .sorted()
                .forEach(role -> changes.add(new UserChange.GrantRole(name, role)));
    }
}
