package dev.paxoskv.node.statemachine;

import java.util.Collection;
import java.util.Collections;
import java.util.NavigableSet;
import java.util.SortedSet;
import java.util.TreeSet;

/** A user with the names of its roles. Immutable. */
public final class User {
    private final String name;
    private final byte[] password;
    private final long credential;
    private final NavigableSet<String> roles;
    private final long bytes;

    User(String name, byte[] password, long credential, Collection<String> roles) {
        this.name = name;
        this.password = password;
        this.credential = credential;
        this.roles = Collections.unmodifiableNavigableSet(new TreeSet<>(roles));
        bytes = MetadataSize.ofUser(name, password, this.roles);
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

    /** Its part of the {@link MetadataSize}. */
    long bytes() {
        return bytes;
    }
}
