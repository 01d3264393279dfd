package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.command.Permission.Access;
import dev.paxoskv.node.statemachine.store.KeyRanges;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/** A role: permissions that users can get together. Immutable. */
public final class Role {
    private static final List<Permission> ALL = List.of(new Permission(Access.READWRITE, new byte[0], new byte[] {0}));

    private final String name;
    private final List<Permission> permissions;
    private final KeyRanges readable;
    private final KeyRanges writable;
    private final long bytes;

    /** Creates a role with permissions in the order of their keys. */
    public Role(String name, List<Permission> permissions) {
        this.name = name;
        this.permissions = List.copyOf(permissions);
        readable = keys(permissions, Access::reads);
        writable = keys(permissions, Access::writes);
        bytes = MetadataSize.ofRole(name, permissions);
    }

    private static KeyRanges keys(List<Permission> permissions, Predicate<Access> kind) {
        return new KeyRanges(permissions.stream()
                .filter(permission -> kind.test(permission.access()))
                .map(Permission::keys));
    }

    /** Returns a role of etcd, without the permissions that grant nothing there: those with an empty key or an empty range. */
    static Role imported(String name, Collection<Permission> permissions) {
        return sorted(name, permissions, Permission::isValid);
    }

    /**
     * Returns a role of a command that copies etcd's users. The follower has {@linkplain #imported imported} it. A command with an
     * empty key keeps that key, because stored logs must replay to the same state.
     */
    static Role copied(String name, Collection<Permission> permissions) {
        return sorted(name, permissions, permission -> !permission.keys().isEmpty());
    }

    private static Role sorted(String name, Collection<Permission> permissions, Predicate<Permission> kept) {
        return new Role(
                name, permissions.stream().filter(kept).sorted(Permission.ORDER).toList());
    }

    public String name() {
        return name;
    }

    /** The permissions, in the order of their keys. */
    public List<Permission> permissions() {
        return permissions;
    }

    /** The permissions that users have through this role: all for {@link AuthState#ROOT}. */
    public List<Permission> effective() {
        return name.equals(AuthState.ROOT) ? ALL : permissions;
    }

    KeyRanges readable() {
        return readable;
    }

    KeyRanges writable() {
        return writable;
    }

    /** Its part of the {@link MetadataSize}. */
    long bytes() {
        return bytes;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Role that && name.equals(that.name) && permissions.equals(that.permissions);
    }

    @Override
    public int hashCode() {
        return 31 * name.hashCode() + permissions.hashCode();
    }
}
