package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.KeyRanges;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What the roles of a user permit, for one request. Any thread may call; a race only repeats work. */
final class UserRights {
    private final AuthState auth;
    private final User user;
    private volatile @Nullable GrantedKeys readable;
    private volatile @Nullable GrantedKeys writable;

    UserRights(AuthState auth, User user) {
        this.auth = auth;
        this.user = user;
    }

    boolean isAdministrator() {
        return user.isAdministrator();
    }

    boolean isUser(String name) {
        return user.name().equals(name);
    }

    boolean hasRole(String name) {
        return user.roles().contains(name);
    }

    boolean reads(KeyRange keys) {
        return isAdministrator() || readableKeys().contains(keys);
    }

    List<KeyRange> readable(KeyRange keys) {
        return isAdministrator() ? List.of(keys) : readableKeys().within(keys);
    }

    boolean writes(KeyRange keys) {
        return isAdministrator() || writableKeys().contains(keys);
    }

    boolean readsKeysOf(Lease lease) {
        return isAdministrator() || lease.hasKeysOnlyIn(readableKeys());
    }

    boolean writesKeysOf(Lease lease) {
        return isAdministrator() || lease.hasKeysOnlyIn(writableKeys());
    }

    private GrantedKeys readableKeys() {
        GrantedKeys known = readable;
        if (known == null) {
            known = ofRoles(Role::readable);
            readable = known;
        }
        return known;
    }

    private GrantedKeys writableKeys() {
        GrantedKeys known = writable;
        if (known == null) {
            known = ofRoles(Role::writable);
            writable = known;
        }
        return known;
    }

    private GrantedKeys ofRoles(Function<Role, KeyRanges> keys) {
        List<KeyRanges> sets = new ArrayList<>(user.roles().size());
        for (String name : user.roles()) {
            Role role = auth.roles().get(name);
            if (role != null) {
                sets.add(keys.apply(role));
            }
        }
        return new GrantedKeys(sets);
    }
}
