package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.ErrorCode;
import dev.paxoskv.node.statemachine.command.FollowOperation.Account;
import dev.paxoskv.node.statemachine.command.FollowOperation.AuthVersion;
import dev.paxoskv.node.statemachine.command.FollowOperation.ReplaceUsers;
import dev.paxoskv.node.statemachine.command.Operation.AddRole;
import dev.paxoskv.node.statemachine.command.Operation.AddTokenKey;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Operation.AuthOperation;
import dev.paxoskv.node.statemachine.command.Operation.ChangePassword;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRole;
import dev.paxoskv.node.statemachine.command.Operation.DeleteUser;
import dev.paxoskv.node.statemachine.command.Operation.GrantPermission;
import dev.paxoskv.node.statemachine.command.Operation.GrantRole;
import dev.paxoskv.node.statemachine.command.Operation.RevokePermission;
import dev.paxoskv.node.statemachine.command.Operation.RevokeRole;
import dev.paxoskv.node.statemachine.command.Operation.SwitchAuth;
import dev.paxoskv.node.statemachine.command.Permission;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Executes the commands that concern users and roles, with etcd's rules and errors. The applier's thread only. The constants may
 * change only together with the cluster's feature level.
 */
final class AuthTable {
    static final int MAX_USERS = 10_000;
    static final int MAX_ROLES = 10_000;
    static final int MAX_PERMISSIONS = 1_000;
    private static final int MAX_TOKEN_KEYS = 32;

    private AuthState state = AuthState.INITIAL;

    AuthState state() {
        return state;
    }

    void restore(AuthState stored) {
        state = stored;
    }

    /** Executes a command. Returns why it failed, and changes nothing then; null if it succeeded. */
    @Nullable ErrorCode execute(AuthOperation operation) {
        return switch (operation) {
            case SwitchAuth(boolean on) -> on ? enable() : disable();
            case AddUser add -> addUser(add);
            case DeleteUser(String name) -> deleteUser(name);
            case ChangePassword change -> changePassword(change);
            case GrantRole(String user, String role) -> grantRole(user, role);
            case RevokeRole(String user, String role) -> revokeRole(user, role);
            case AddRole(String name) -> addRole(name);
            case DeleteRole(String name) -> deleteRole(name);
            case GrantPermission(String role, Permission permission) -> grantPermission(role, permission);
            case RevokePermission revoke -> revokePermission(revoke);
            case AddTokenKey(byte[] key) -> addTokenKey(key);
        };
    }

    /** Takes over etcd's users, and returns like {@link #execute}. Logins stay valid unless their password has changed. */
    @Nullable ErrorCode replace(ReplaceUsers copy) {
        AuthVersion version = copy.version();
        ErrorCode error = check(copy);
        if (error != null || !version.isAfter(new AuthVersion(state.revision(), state.isEnabled()))) {
            return error;
        }
        TreeMap<String, Role> roles = new TreeMap<>();
        copy.roles().forEach((name, permissions) -> roles.put(name, Role.copied(name, permissions)));
        TreeMap<String, User> users = new TreeMap<>();
        copy.users().forEach((name, account) -> {
            User old = state.user(name);
            long credential = old != null && Arrays.equals(old.password(), account.password())
                    ? old.credential()
                    : version.revision();
            users.put(name, new User(name, account.password(), credential, account.roles()));
        });
        state = new AuthState(version.enabled(), version.revision(), users, roles, state.tokenKeys());
        return null;
    }

    private static @Nullable ErrorCode check(ReplaceUsers copy) {
        if (copy.users().size() > MAX_USERS) {
            return ErrorCode.TOO_MANY_USERS;
        }
        if (copy.roles().size() > MAX_ROLES) {
            return ErrorCode.TOO_MANY_ROLES;
        }
        if (copy.roles().values().stream().anyMatch(permissions -> permissions.size() > MAX_PERMISSIONS)) {
            return ErrorCode.TOO_MANY_PERMISSIONS;
        }
        Account root = copy.users().get(AuthState.ROOT);
        boolean hasAdministrator = root != null && root.roles().contains(AuthState.ROOT);
        return copy.version().enabled() && !hasAdministrator ? ErrorCode.INVALID_AUTH_MANAGEMENT : null;
    }

    private @Nullable ErrorCode enable() {
        User root = state.user(AuthState.ROOT);
        if (state.isEnabled()) {
            return null;
        }
        if (root == null) {
            return ErrorCode.ROOT_USER_NOT_FOUND;
        }
        if (!root.isAdministrator()) {
            return ErrorCode.ROOT_ROLE_NOT_GRANTED;
        }
        state = new AuthState(true, state.revision(), state.users(), state.roles(), state.tokenKeys());
        return null;
    }

    private @Nullable ErrorCode disable() {
        if (state.isEnabled()) {
            state = new AuthState(false, state.revision() + 1, state.users(), state.roles(), state.tokenKeys());
        }
        return null;
    }

    private @Nullable ErrorCode addUser(AddUser add) {
        if (add.name().isEmpty()) {
            return ErrorCode.USER_NAME_EMPTY;
        }
        if (state.user(add.name()) != null) {
            return ErrorCode.USER_EXISTS;
        }
        if (state.users().size() >= MAX_USERS) {
            return ErrorCode.TOO_MANY_USERS;
        }
        put(new User(add.name(), add.password(), state.revision() + 1, List.of()));
        return null;
    }

    private @Nullable ErrorCode deleteUser(String name) {
        if (state.isEnabled() && name.equals(AuthState.ROOT)) {
            return ErrorCode.INVALID_AUTH_MANAGEMENT;
        }
        if (state.user(name) == null) {
            return ErrorCode.USER_NOT_FOUND;
        }
        TreeMap<String, User> users = new TreeMap<>(state.users());
        users.remove(name);
        change(users, state.roles());
        return null;
    }

    /** A user that cannot log in with a password never can, as in etcd. */
    private @Nullable ErrorCode changePassword(ChangePassword change) {
        User user = state.user(change.name());
        if (user == null) {
            return ErrorCode.USER_NOT_FOUND;
        }
        byte[] password = user.password().length == 0 ? user.password() : change.password();
        put(new User(user.name(), password, state.revision() + 1, user.roles()));
        return null;
    }

    private @Nullable ErrorCode grantRole(String name, String role) {
        User user = state.user(name);
        if (user == null) {
            return ErrorCode.USER_NOT_FOUND;
        }
        if (!role.equals(AuthState.ROOT) && !state.roles().containsKey(role)) {
            return ErrorCode.ROLE_NOT_FOUND;
        }
        if (!user.roles().contains(role)) {
            TreeSet<String> roles = new TreeSet<>(user.roles());
            roles.add(role);
            put(new User(name, user.password(), user.credential(), roles));
        }
        return null;
    }

    private @Nullable ErrorCode revokeRole(String name, String role) {
        if (state.isEnabled() && name.equals(AuthState.ROOT) && role.equals(AuthState.ROOT)) {
            return ErrorCode.INVALID_AUTH_MANAGEMENT;
        }
        User user = state.user(name);
        if (user == null) {
            return ErrorCode.USER_NOT_FOUND;
        }
        if (!user.roles().contains(role)) {
            return ErrorCode.ROLE_NOT_GRANTED;
        }
        TreeSet<String> roles = new TreeSet<>(user.roles());
        roles.remove(role);
        put(new User(name, user.password(), user.credential(), roles));
        return null;
    }

    private @Nullable ErrorCode addRole(String name) {
        if (name.isEmpty()) {
            return ErrorCode.ROLE_NAME_EMPTY;
        }
        if (state.roles().containsKey(name)) {
            return ErrorCode.ROLE_EXISTS;
        }
        if (state.roles().size() >= MAX_ROLES) {
            return ErrorCode.TOO_MANY_ROLES;
        }
        put(new Role(name, List.of()));
        return null;
    }

    private @Nullable ErrorCode deleteRole(String name) {
        if (state.isEnabled() && name.equals(AuthState.ROOT)) {
            return ErrorCode.INVALID_AUTH_MANAGEMENT;
        }
        if (!state.roles().containsKey(name)) {
            return ErrorCode.ROLE_NOT_FOUND;
        }
        TreeMap<String, Role> roles = new TreeMap<>(state.roles());
        roles.remove(name);
        TreeMap<String, User> users = new TreeMap<>(state.users());
        for (User user : state.users().values()) {
            if (user.roles().contains(name)) {
                TreeSet<String> left = new TreeSet<>(user.roles());
                left.remove(name);
                users.put(user.name(), new User(user.name(), user.password(), user.credential(), left));
            }
        }
        change(users, roles);
        return null;
    }

    private @Nullable ErrorCode grantPermission(String name, Permission permission) {
        if (!permission.isValid()) {
            return ErrorCode.INVALID_AUTH_MANAGEMENT;
        }
        Role role = state.roles().get(name);
        if (role == null) {
            return ErrorCode.ROLE_NOT_FOUND;
        }
        List<Permission> permissions = new ArrayList<>(role.permissions());
        permissions.removeIf(old -> old.hasRange(permission.key(), permission.rangeEnd()));
        if (permissions.size() >= MAX_PERMISSIONS) {
            return ErrorCode.TOO_MANY_PERMISSIONS;
        }
        permissions.add(permission);
        permissions.sort(Permission.ORDER);
        put(new Role(name, permissions));
        return null;
    }

    private @Nullable ErrorCode revokePermission(RevokePermission revoke) {
        Role role = state.roles().get(revoke.role());
        if (role == null) {
            return ErrorCode.ROLE_NOT_FOUND;
        }
        List<Permission> permissions = new ArrayList<>(role.permissions());
        if (!permissions.removeIf(old -> old.hasRange(revoke.key(), revoke.rangeEnd()))) {
            return ErrorCode.PERMISSION_NOT_GRANTED;
        }
        put(new Role(role.name(), permissions));
        return null;
    }

    private @Nullable ErrorCode addTokenKey(byte[] key) {
        List<byte[]> keys = new ArrayList<>(state.tokenKeys());
        keys.add(key);
        List<byte[]> newest = keys.subList(Math.max(0, keys.size() - MAX_TOKEN_KEYS), keys.size());
        state = new AuthState(state.isEnabled(), state.revision(), state.users(), state.roles(), newest);
        return null;
    }

    private void put(User user) {
        TreeMap<String, User> users = new TreeMap<>(state.users());
        users.put(user.name(), user);
        change(users, state.roles());
    }

    private void put(Role role) {
        TreeMap<String, Role> roles = new TreeMap<>(state.roles());
        roles.put(role.name(), role);
        change(state.users(), roles);
    }

    private void change(SortedMap<String, User> users, SortedMap<String, Role> roles) {
        state = new AuthState(state.isEnabled(), state.revision() + 1, users, roles, state.tokenKeys());
    }
}
