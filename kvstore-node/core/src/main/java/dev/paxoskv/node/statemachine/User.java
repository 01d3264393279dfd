package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.command.Permission;
import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.KeyRanges;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** A user with the roles and, from these, the keys that the user may read and write. Immutable. */
public final class User {
    private final String name;
    private final byte[] password;
    private final long credential;
    private final NavigableSet<String> roles;
    private final KeyRanges readable;
    private final KeyRanges writable;

    User(String name, byte[] password, long credential, Collection<String> roles, SortedMap<String, Role> known) {
        this.name = name;
        this.password = password;
        this.credential = credential;
        this.roles = Collections.unmodifiableNavigableSet(new TreeSet<>(roles));
        List<KeyRange> read = new ArrayList<>();
        List<KeyRange> written = new ArrayList<>();
        for (String role : roles) {
            Role granted = known.get(role);
            for (Permission permission : granted == null ? List.<Permission>of() : granted.permissions()) {
                if (permission.access().reads()) {
                    read.add(permission.keys());
                }
                if (permission.access().writes()) {
                    written.add(permission.keys());
                }
            }
        }
        readable = new KeyRanges(read);
        writable = new KeyRanges(written);
    }

    /** The name. */
    public String name() {
        return name;
    }

    /** The hash of the password; empty if the user cannot log in with one. The array is shared: do not modify it. */
    public byte[] password() {
        return password;
    }

    /** A number that belongs to the password: another password has another number, and so has another user of this name. */
    public long credential() {
        return credential;
    }

    /** The names of the roles. */
    public SortedSet<String> roles() {
        return roles;
    }

    /** Whether the user may do everything. */
    public boolean isAdministrator() {
        return roles.contains(AuthState.ROOT);
    }

    boolean reads(KeyRange keys) {
        return isAdministrator() || readable.contains(keys);
    }

    List<KeyRange> readable(KeyRange keys) {
        return isAdministrator() ? List.of(keys) : readable.within(keys);
    }

    boolean writes(KeyRange keys) {
        return isAdministrator() || writable.contains(keys);
    }

    boolean readsKeysOf(Lease lease) {
        return isAdministrator() || lease.hasKeysOnlyIn(readable);
    }

    boolean writesKeysOf(Lease lease) {
        return isAdministrator() || lease.hasKeysOnlyIn(writable);
    }
}
