package dev.paxoskv.operator.admin;

import dev.paxoskv.client.internal.http.AuthCalls;
import dev.paxoskv.client.internal.http.Call;
import dev.paxoskv.client.internal.http.KeyCalls;
import dev.paxoskv.client.internal.wire.AuthWire;
import dev.paxoskv.client.model.RoleInfo;
import dev.paxoskv.client.model.RoleInfo.Permission;
import dev.paxoskv.client.model.UserInfo;
import dev.paxoskv.operator.admin.NodeAdmin.Reply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads and changes users and roles over the REST API. */
final class HttpNodeUsers implements NodeUsers {

    /** The code of the error for a wrong password. */
    private static final String WRONG_PASSWORD = "login_failed:";

    /** No path can have these names. They are listed without their rights, so that all others can still be compared. */
    private static final Set<String> DOTS = Set.of(".", "..");

    private final NodeRequests requests;

    HttpNodeUsers(NodeRequests requests) {
        this.requests = requests;
    }

    @Override
    public Optional<String> revision(NodeAddress node) {
        return status(node).map(status -> status.enabled() + " " + status.authRevision());
    }

    @Override
    public Optional<Boolean> isEnabled(NodeAddress node) {
        return status(node).map(AuthWire.Status::enabled);
    }

    private Optional<AuthWire.Status> status(NodeAddress node) {
        return requests.get(node, AuthCalls.STATUS, AuthWire.Status.class);
    }

    @Override
    public Optional<UserTable> read(NodeAddress node) {
        Map<String, UserInfo> users = new HashMap<>();
        Map<String, Set<Permission>> roles = new HashMap<>();
        Optional<Boolean> enabled = isEnabled(node);
        Optional<AuthWire.UserNames> userNames = requests.get(node, AuthCalls.USERS, AuthWire.UserNames.class);
        Optional<AuthWire.RoleNames> roleNames = requests.get(node, AuthCalls.ROLES, AuthWire.RoleNames.class);
        if (enabled.isEmpty() || userNames.isEmpty() || roleNames.isEmpty()) {
            return Optional.empty();
        }
        for (String name : userNames.get().users()) {
            Optional<UserInfo> user = DOTS.contains(name)
                    ? Optional.of(new UserInfo(name, false, List.of()))
                    : requests.get(node, AuthCalls.user(name), UserInfo.class);
            if (user.isEmpty()) {
                return Optional.empty();
            }
            users.put(name, user.get());
        }
        for (String name : roleNames.get().roles()) {
            if (DOTS.contains(name)) {
                roles.put(name, Set.of());
                continue;
            }
            Optional<RoleInfo> role = requests.get(node, AuthCalls.role(name), RoleInfo.class);
            if (role.isEmpty()) {
                return Optional.empty();
            }
            roles.put(name, Set.copyOf(role.get().permissions()));
        }
        return Optional.of(new UserTable(enabled.get(), users, roles));
    }

    @Override
    public Optional<Boolean> accepts(NodeAddress node, String user, String password) {
        Reply reply = requests.send(node, AuthCalls.login(user, password));
        return reply.done() || reply.text().startsWith(WRONG_PASSWORD) ? Optional.of(reply.done()) : Optional.empty();
    }

    @Override
    public Reply change(NodeAddress node, UserChange change) {
        try {
            return requests.send(node, call(change));
        } catch (IllegalArgumentException invalid) {
            return Reply.rejected(String.valueOf(invalid.getMessage()));
        }
    }

    private static Call call(UserChange change) {
        return switch (change) {
            case UserChange.AddRole(String role) -> AuthCalls.addRole(checked(role));
            case UserChange.DeleteRole(String role) -> AuthCalls.deleteRole(checked(role));
            case UserChange.Grant(String role, Permission permission) ->
                forKeys(AuthCalls.grantPermission(checked(role), permission.access()), permission);
            case UserChange.Revoke(String role, Permission permission) ->
                forKeys(AuthCalls.revokePermission(checked(role)), permission);
            case UserChange.AddUser(String user, Optional<String> password) ->
                AuthCalls.addUser(checked(user), password.orElse(null));
            case UserChange.DeleteUser(String user) -> AuthCalls.deleteUser(checked(user));
            case UserChange.ChangePassword(String user, String password) ->
                AuthCalls.setPassword(checked(user), password);
            case UserChange.GrantRole(String user, String role) -> AuthCalls.grantRole(checked(user), checked(role));
            case UserChange.RevokeRole(String user, String role) -> AuthCalls.revokeRole(checked(user), checked(role));
            case UserChange.Enable(boolean enabled) -> AuthCalls.enable(enabled);
        };
    }

    private static Call forKeys(Call call, Permission permission) {
        return KeyCalls.select(call, permission.key(), null, permission.start(), permission.end());
    }

    private static String checked(String name) {
        if (DOTS.contains(name)) {
            throw new IllegalArgumentException("REST does not support the name \"" + name
                    + "\": use another, and delete this one with etcdctl if it exists");
        }
        return name;
    }
}
