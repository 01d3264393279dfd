package dev.paxoskv.operator.users;

import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.client.model.RoleInfo.Permission;
import java.util.Objects;

/** Creates permissions in the form in which nodes report them, so that both can be compared. */
public final class KeyAccess {

    private KeyAccess() {}

    /** A permission for a single key. */
    public static Permission ofKey(String access, String key) {
        return new Permission(access, Bytes.of(key), null, null);
    }

    /** A permission for all keys with an ASCII prefix. The range ends before the next prefix of the same length. */
    public static Permission ofPrefix(String access, String prefix) {
        if (prefix.isEmpty()) {
            return new Permission(access, null, Bytes.of("\0"), null);
        }
        int last = prefix.length() - 1;
        String end = prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
        return new Permission(access, null, Bytes.of(prefix), Bytes.of(end));
    }

    /** Whether two permissions differ at most in their access. */
    public static boolean haveSameKeys(Permission one, Permission other) {
        return Objects.equals(one.key(), other.key())
                && Objects.equals(one.start(), other.start())
                && Objects.equals(one.end(), other.end());
    }
}
