package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.Permission;
import java.util.Collection;
import java.util.List;

/**
 * A role: permissions that users can get together.
 *
 * @param permissions in the order of their keys
 */
public record Role(String name, List<Permission> permissions) {
    private static final List<Permission> ALL =
            List.of(new Permission(Permission.Access.READWRITE, new byte[0], new byte[] {0}));

    public Role {
        permissions = List.copyOf(permissions);
    }

    /** Returns a role of another system, without the permissions that name no key. */
    static Role imported(String name, Collection<Permission> permissions) {
        return new Role(
                name,
                permissions.stream()
                        .filter(permission -> !permission.keys().isEmpty())
                        .sorted(Permission.ORDER)
                        .toList());
    }

    /** The permissions that users have through this role: all for {@link AuthState#ROOT}. */
    public List<Permission> effective() {
        return name.equals(AuthState.ROOT) ? ALL : permissions;
    }
}
