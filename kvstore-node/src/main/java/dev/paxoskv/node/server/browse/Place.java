package dev.paxoskv.node.server.browse;

import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import java.util.Arrays;

/** A key, or all keys with a prefix. Do not modify the array. */
public record Place(byte[] bytes, boolean prefix) {

    /** Its keys. */
    public KeyRange range() {
        return prefix ? KeyRange.ofPrefix(bytes) : new KeyRange(bytes, Keys.successor(bytes));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Place that && prefix == that.prefix && Arrays.equals(bytes, that.bytes);
    }

    @Override
    public int hashCode() {
        return 2 * Arrays.hashCode(bytes) + (prefix ? 1 : 0);
    }

    @Override
    public String toString() {
        return Keys.printable(bytes) + (prefix ? "*" : "");
    }
}
