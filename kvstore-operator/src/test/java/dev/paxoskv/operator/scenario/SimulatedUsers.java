package dev.paxoskv.operator.scenario;

import dev.paxoskv.client.model.RoleInfo.Permission;
import dev.paxoskv.client.model.UserInfo;
import dev.paxoskv.operator.admin.NodeAddress;
import dev.paxoskv.operator.admin.NodeAdmin.Reply;
import dev.paxoskv.operator.admin.NodeUsers;
import dev.paxoskv.operator.users.KeyAccess;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** The users and roles of a simulated cluster. */
final class SimulatedUsers implements NodeUsers {

    private final Map<String, String> passwords = new HashMap<>();
    private final Map<String, Set<String>> users = new TreeMap<>();
    private final Map<String, Set<Permission>> roles = new TreeMap<>();
    private boolean enabled;

    /** Whether the members cannot check passwords. */
    volatile boolean overloaded;

    /** Later changes do not arrive. */
    volatile int mostChanges = Integer.MAX_VALUE;

    final AtomicInteger passwordChanges = new AtomicInteger();
    final List<UserChange> changes = new CopyOnWriteArrayList<>();
    private int revision = 1;

    @Override
    public synchronized Optional<String> revision(NodeAddress node) {
        return Optional.of(enabled + " " + revision);
    }

    @Override
    public synchronized Optional<Boolean> isEnabled(NodeAddress node) {
        return Optional.of(enabled);
    }

    @Override
    public synchronized Optional<UserTable> read(NodeAddress node) {
        Map<String, UserInfo> all = new HashMap<>();
        users.forEach(
                (name, held) -> all.put(name, new UserInfo(name, passwords.containsKey(name), List.copyOf(held))));
        return Optional.of(new UserTable(enabled, all, roles));
    }

    @Override
    public synchronized Optional<Boolean> accepts(NodeAddress node, String user, String password) {
        return overloaded ? Optional.empty() : Optional.of(password.equals(passwords.get(user)));
    }

    @Override
    public synchronized Reply change(NodeAddress node, UserChange change) {
        if (changes.size() >= mostChanges) {
            return Reply.rejected("no answer");
        }
        if (change instanceof UserChange.AddUser add && users.containsKey(add.user())) {
            return Reply.rejected("the user exists");
        }
        if (change instanceof UserChange.GrantRole grant
                && !grant.role().equals("root")
                && !roles.containsKey(grant.role())) {
            return Reply.rejected("the role does not exist");
        }
        changes.add(change);
        revision++;
        switch (change) {
            case UserChange.AddRole(String role) -> roles.put(role, new HashSet<>());
            case UserChange.DeleteRole(String role) -> roles.remove(role);
            case UserChange.Grant(String role, Permission permission) -> {
                Set<Permission> held = existing(roles, role);
                held.removeIf(each -> KeyAccess.haveSameKeys(each, permission));
                held.add(permission);
            }
            case UserChange.Revoke(String role, Permission permission) ->
                existing(roles, role).remove(permission);
            case UserChange.AddUser(String user, Optional<String> password) -> {
                users.put(user, new HashSet<>());
                password.ifPresent(text -> passwords.put(user, text));
            }
            case UserChange.DeleteUser(String user) -> {
                users.remove(user);
                passwords.remove(user);
            }
            case UserChange.ChangePassword(String user, String password) -> {
                passwords.put(user, password);
                passwordChanges.incrementAndGet();
            }
            case UserChange.GrantRole(String user, String role) ->
                existing(users, user).add(role);
            case UserChange.RevokeRole(String user, String role) ->
                existing(users, user).remove(role);
            case UserChange.Enable(boolean on) -> enabled = on;
        }
        return Reply.DONE;
    }

    private static <T> Set<T> existing(Map<String, Set<T>> all, String name) {
        return Objects.requireNonNull(all.get(name), name);
    }
}
