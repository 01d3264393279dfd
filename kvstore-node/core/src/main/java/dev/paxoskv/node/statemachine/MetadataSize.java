package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.Operation;
import dev.paxoskv.node.statemachine.command.Operation.AddRole;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Operation.GrantPermission;
import dev.paxoskv.node.statemachine.command.Operation.GrantRole;
import dev.paxoskv.node.statemachine.command.Operation.SetClass;
import dev.paxoskv.node.statemachine.command.Operation.SetQuota;
import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.command.RequestClass;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Estimates the heap for the users, roles, quotas and classes of a state, in bytes. It never decides the result of a command in
 * the log.
 */
public final class MetadataSize {
    /** The objects of a user, a role, a quota or a class. */
    private static final int ENTRY_BYTES = 256;

    /** The objects of a permission, of a role of a user, or of a selector of a class. */
    private static final int PART_BYTES = 128;

    /** Each checkpoint encodes all names and keys, and its buffers hold copies of them. */
    private static final int COPIES = 6;

    private final AuthState auth;
    private final Collection<Quota> quotas;
    private final List<RequestClass> classes;

    MetadataSize(AuthState auth, Collection<Quota> quotas, List<RequestClass> classes) {
        this.auth = auth;
        this.quotas = quotas;
        this.classes = classes;
    }

    public long bytes() {
        return auth.users().values().stream().mapToLong(User::bytes).sum()
                + auth.roles().values().stream().mapToLong(Role::bytes).sum()
                + quotas.stream()
                        .mapToLong(quota -> entry(quota.prefix().length))
                        .sum()
                + classes.stream().mapToLong(MetadataSize::ofClass).sum();
    }

    /** How much an operation adds if it succeeds; 0 if it only repeats, replaces or removes something. */
    public long growthBy(Operation operation) {
        return switch (operation) {
            case AddUser(String name, byte[] password)
            when auth.user(name) == null -> ofUser(name, password, List.of());
            case AddRole(String name) when !auth.roles().containsKey(name) -> ofRole(name, List.of());
            case GrantRole(String user, String role) when lacksRole(user, role) -> part(role.length());
            case GrantPermission(String role, Permission permission)
            when lacksRange(role, permission) -> ofPermission(permission);
            case SetQuota added when lacksQuota(added.prefix()) -> entry(added.prefix().length);
            case SetClass(RequestClass rule) -> Math.max(0, ofClass(rule) - ofClassNamed(rule.name()));
            case Operation _ -> 0;
        };
    }

    private boolean lacksRole(String name, String role) {
        User user = auth.user(name);
        return user == null || !user.roles().contains(role);
    }

    private boolean lacksRange(String name, Permission permission) {
        Role role = auth.roles().get(name);
        return role == null
                || role.permissions().stream().noneMatch(old -> old.hasRange(permission.key(), permission.rangeEnd()));
    }

    private boolean lacksQuota(byte[] prefix) {
        return quotas.stream().noneMatch(quota -> Arrays.equals(quota.prefix(), prefix));
    }

    private long ofClassNamed(String name) {
        return classes.stream()
                .filter(rule -> rule.name().equals(name))
                .mapToLong(MetadataSize::ofClass)
                .sum();
    }

    static long ofUser(String name, byte[] password, Collection<String> roles) {
        return entry(name.length() + password.length) + ofNames(roles.stream());
    }

    static long ofRole(String name, List<Permission> permissions) {
        return entry(name.length())
                + permissions.stream().mapToLong(MetadataSize::ofPermission).sum();
    }

    private static long ofPermission(Permission permission) {
        return part(permission.key().length + permission.rangeEnd().length);
    }

    private static long ofClass(RequestClass rule) {
        return entry(rule.name().length())
                + ofNames(Stream.concat(rule.users().stream(), rule.roles().stream()))
                + rule.prefixes().stream()
                        .mapToLong(prefix -> part(prefix.length))
                        .sum();
    }

    private static long ofNames(Stream<String> names) {
        return names.mapToLong(name -> part(name.length())).sum();
    }

    private static long entry(long length) {
        return ENTRY_BYTES + COPIES * length;
    }

    private static long part(long length) {
        return PART_BYTES + COPIES * length;
    }
}
