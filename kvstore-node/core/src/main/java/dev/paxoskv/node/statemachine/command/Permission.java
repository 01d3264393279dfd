package dev.paxoskv.node.statemachine.command;

import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.Arrays;
import java.util.Comparator;

/**
 * A permission of a role: access to a key, or to a range of keys.
 *
 * @param key the first key
 * @param rangeEnd empty for the key alone, a single zero byte for all keys from it on; else the end, exclusive
 */
public record Permission(Access access, byte[] key, byte[] rangeEnd) {

    /** The order in which a role lists its permissions. */
    public static final Comparator<Permission> ORDER =
            Comparator.comparing(Permission::key, Keys.ORDER).thenComparing(Permission::rangeEnd, Keys.ORDER);

    /** The type of access to the keys. */
    public enum Access {
        READ,
        WRITE,
        READWRITE;

        public boolean reads() {
            return this != WRITE;
        }

        public boolean writes() {
            return this != READ;
        }
    }

    /** Access to all keys. */
    public static Permission ofAllKeys(Access access) {
        return new Permission(access, new byte[] {0}, new byte[] {0});
    }

    /** Whether it names at least one key. */
    public boolean isValid() {
        return key.length > 0 && !keys().isEmpty();
    }

    public KeyRange keys() {
        return KeyRange.of(key, rangeEnd);
    }

    public boolean hasRange(byte[] otherKey, byte[] otherEnd) {
        return Arrays.equals(key, otherKey) && Arrays.equals(rangeEnd, otherEnd);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Permission that && access == that.access && hasRange(that.key, that.rangeEnd);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(key) + Arrays.hashCode(rangeEnd);
    }
}
