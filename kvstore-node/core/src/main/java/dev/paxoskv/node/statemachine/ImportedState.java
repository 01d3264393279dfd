package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.Limits;
import dev.paxoskv.node.statemachine.command.OperationValidator;
import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.session.SessionTable;
import dev.paxoskv.node.statemachine.store.BinaryWriter;
import dev.paxoskv.node.statemachine.store.StateHash;
import dev.paxoskv.node.statemachine.store.StateSink;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/**
 * The leases, users, roles and counters of a state that comes from another system, for example from etcd. A state machine on a
 * {@link StateSink} that received the versions and then this continues with the revisions, leases and logins of that system.
 */
public final class ImportedState {
    private final LeaseTable leases = new LeaseTable();
    private final TreeMap<String, Role> roles = new TreeMap<>();
    private final TreeMap<String, User> users = new TreeMap<>();
    private boolean loginRequired;
    private long authRevision = AuthState.INITIAL.revision();

    /**
     * Adds a lease. Its time begins anew when the cluster has a leader. It gets those keys whose current version names it.
     *
     * @param id not 0
     * @param ttl how long it lives after a renewal, in seconds
     * @throws IllegalArgumentException if the lease is not valid, or if there are too many
     */
    public void addLease(long id, long ttl) {
        if (id == 0 || ttl <= 0 || ttl > OperationValidator.MAX_TTL) {
            throw new IllegalArgumentException("lease " + id + " with a TTL of " + ttl + " seconds is not valid");
        }
        if (leases.size() == LeaseTable.MAX_LEASES) {
            throw new IllegalArgumentException("there are more than " + LeaseTable.MAX_LEASES + " leases");
        }
        leases.grant(id, Math.max(LeaseCommands.MIN_TTL, ttl));
    }

    /**
     * Adds a role. Permissions that grant nothing in etcd are left out.
     *
     * @throws IllegalArgumentException if there are too many roles, or if the role has too many permissions
     */
    public void addRole(String name, Collection<Permission> permissions) {
        requireRoom("roles", roles.size(), AuthTable.MAX_ROLES);
        Role role = Role.imported(name, permissions);
        requireRoom(
                "permissions of the role \"" + name + "\"", role.permissions().size() - 1, AuthTable.MAX_PERMISSIONS);
        roles.put(name, role);
    }

    /**
     * Adds a user.
     *
     * @param password the hash of the password; empty if the user cannot log in with one
     * @throws IllegalArgumentException if there are too many
     */
    public void addUser(String name, byte[] password, Collection<String> granted) {
        requireRoom("users", users.size(), AuthTable.MAX_USERS);
        users.put(name, new User(name, password, AuthState.INITIAL.revision(), granted));
    }

    private static void requireRoom(String what, int count, int limit) {
        if (count >= limit) {
            throw new IllegalArgumentException("there are more than " + limit + " " + what);
        }
    }

    /**
     * Sets whether clients have to log in.
     *
     * @param revision the number of changes of users and roles
     */
    public void auth(boolean enabled, long revision) {
        loginRequired = enabled;
        authRevision = Math.max(AuthState.INITIAL.revision(), revision);
    }

    /**
     * Completes a state.
     *
     * @param sink has received all versions
     * @param limits the limits of the new cluster
     * @param slot the slot that the new cluster continues after
     * @param revision the current revision
     * @param compactRevision the least revision that can be read; 0 if nothing was compacted
     */
    public void complete(StateSink sink, Limits limits, long slot, long revision, long compactRevision) {
        byte[] counters = SavedState.counters(
                slot,
                revision,
                compactRevision == 0 ? Revisions.NEVER : compactRevision,
                new StateHash(limits.fingerprint()).value());

        BinaryWriter others = LeaseTableCodec.encode(new SessionTable(limits), leases);
        SavedState.put(
                sink::putMeta,
                counters,
                AuthTableCodec.encode(authState(), others).toBytes());
    }

    /** Returns the users and roles that were added. */
    public AuthState authState() {
        return new AuthState(loginRequired, authRevision, new TreeMap<>(users), new TreeMap<>(roles), List.of());
    }
}
