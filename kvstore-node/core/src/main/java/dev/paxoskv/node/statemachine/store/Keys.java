package dev.paxoskv.node.statemachine.store;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/** The order of keys: by unsigned bytes; a prefix is before longer keys. */
public final class Keys {

    /** Orders keys. */
    public static final Comparator<byte[]> ORDER = Arrays::compareUnsigned;

    private static final int PRINTED_BYTES = 64;

    private Keys() {}

    /** Returns less than, equal to or greater than 0 if {@code a} is before, equal to or after {@code b}. */
    public static int compare(byte[] a, byte[] b) {
        return Arrays.compareUnsigned(a, b);
    }

    /** Returns whether {@code key} is before the exclusive end {@code to}; null is after every key. */
    public static boolean isBefore(byte[] key, byte @Nullable [] to) {
        return to == null || Arrays.compareUnsigned(key, to) < 0;
    }

    /** Returns the first key after {@code key}. */
    public static byte[] successor(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    /**
     * Returns the {@code range_end} for all keys that start with {@code prefix}. It is the prefix with its last byte below
     * 255 increased by one, without the bytes after that. If there is no such byte, it is a single zero byte (all keys from
     * the prefix on).
     */
    public static byte[] prefixEnd(byte[] prefix) {
        for (int i = prefix.length - 1; i >= 0; i--) {
            if (prefix[i] != (byte) 0xff) {
                byte[] end = Arrays.copyOf(prefix, i + 1);
                end[i]++;
                return end;
            }
        }
        return new byte[1];
    }

    /** Returns the entry with the longest prefix of a key, from a map in {@link #ORDER}; null if there is none. */
    public static <V> Map.@Nullable Entry<byte[], V> longestPrefix(NavigableMap<byte[], V> byPrefix, byte[] key) {
        // it is also a prefix of the last entry that is not after the key, so each step leaves only shorter ones
        Map.Entry<byte[], V> last = byPrefix.floorEntry(key);
        while (last != null) {
            int common = Arrays.mismatch(last.getKey(), key);
            if (common < 0 || common == last.getKey().length) {
                return last;
            }
            last = byPrefix.floorEntry(Arrays.copyOf(key, common));
        }
        return null;
    }

    /** Formats a key for messages: printable ASCII unchanged, other bytes as {@code \xNN}. Long keys are truncated. */
    public static String printable(byte[] key) {
        StringBuilder text = new StringBuilder();
        int length = Math.min(key.length, PRINTED_BYTES);
        for (int i = 0; i < length; i++) {
            int b = key[i] & 0xff;
            if (b > 0x20 && b < 0x7f && b != '\\') {
                text.append((char) b);
            } else {
                text.append("\\x").append(Character.forDigit(b >> 4, 16)).append(Character.forDigit(b & 15, 16));
            }
        }
        return length == key.length ? text.toString() : text.append("...").toString();
    }
}
