package dev.paxoskv.node.statemachine;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The users and roles at one moment, and whether clients have to log in. Immutable; any thread may read it. */
public final class AuthState {

    /** The name of the first administrator, and of the role that permits everything. */
    public static final String ROOT = "root";

    /** No users; clients do not have to log in. */
    public static final AuthState INITIAL = new AuthState(false, 1, new TreeMap<>(), new TreeMap<>(), List.of());

    private final boolean enabled;
    private final long revision;
    private final SortedMap<String, User> users;
    private final SortedMap<String, Role> roles;
    private final List<byte[]> tokenKeys;

    AuthState(
            boolean enabled,
            long revision,
            SortedMap<String, User> users,
            SortedMap<String, Role> roles,
            List<byte[]> tokenKeys) {
        this.enabled = enabled;
        this.revision = revision;
        this.users = Collections.unmodifiableSortedMap(users);
        this.roles = Collections.unmodifiableSortedMap(roles);
        this.tokenKeys = List.copyOf(tokenKeys);
    }

    /** Whether clients have to log in, and may only do what their roles permit. */
    public boolean isEnabled() {
        return enabled;
    }

    /** The number of changes of users and roles, from 1. */
    public long revision() {
        return revision;
    }

    /** All users by name. */
    public SortedMap<String, User> users() {
        return users;
    }

    /** All roles by name. */
    public SortedMap<String, Role> roles() {
        return roles;
    }

    /** The user with this name; null if there is none. */
    public @Nullable User user(String name) {
        return users.get(name);
    }

    /** The public keys of the nodes that issue login tokens, the newest last. The arrays are shared: do not modify them. */
    public List<byte[]> tokenKeys() {
        return tokenKeys;
    }

    /** Whether nothing was ever changed. */
    boolean isUnused() {
        return revision == INITIAL.revision && !enabled && tokenKeys.isEmpty();
    }
}
