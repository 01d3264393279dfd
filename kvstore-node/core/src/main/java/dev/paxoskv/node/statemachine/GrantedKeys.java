package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.KeyRanges;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The keys that several roles grant together, for one request. Any thread may call; a race only changes when it merges.
 *
 * <p>No user keeps the union of its roles, because the memory for that would be the product of users and permissions. A request
 * looks into each role instead. It merges them once its lookups have cost as much as that, so its time never is the product of
 * roles and keys.
 */
final class GrantedKeys {
    private volatile List<KeyRanges> sets;
    private long lookupsLeft;

    GrantedKeys(List<KeyRanges> ofRoles) {
        sets = ofRoles;
        for (KeyRanges set : ofRoles) {
            lookupsLeft += set.size() + 1;
        }
    }

    /** Whether all keys of a range are granted. An empty range counts as its first key. */
    boolean contains(KeyRange range) {
        KeyRange part = around(range.from());
        while (part != null) {
            byte[] end = part.to();
            if (end == null || !Keys.isBefore(end, range.to())) {
                return true;
            }
            part = around(end);
        }
        return false;
    }

    /**
     * Whether all of some keys are granted. Looks up one key for each range, however many keys there are.
     *
     * @param ceiling returns the first of them that is not before a key
     */
    boolean containsAll(Function<byte[], Optional<byte[]>> ceiling) {
        byte[] next = ceiling.apply(new byte[0]).orElse(null);
        while (next != null) {
            KeyRange part = around(next);
            if (part == null) {
                return false;
            }
            byte[] end = part.to();
            next = end == null ? null : ceiling.apply(end).orElse(null);
        }
        return true;
    }

    /** The granted parts of a range, in order. */
    List<KeyRange> within(KeyRange range) {
        return new KeyRanges(sets.stream().flatMap(set -> set.within(range))).toList();
    }

    private @Nullable KeyRange around(byte[] key) {
        if (lookupsLeft < 0 && sets.size() > 1) {
            sets = List.of(KeyRanges.union(sets));
        }
        for (KeyRanges set : sets) {
            lookupsLeft--;
            KeyRange part = set.around(key);
            if (part != null) {
                return part;
            }
        }
        return null;
    }
}
