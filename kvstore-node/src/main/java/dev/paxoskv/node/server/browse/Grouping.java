package dev.paxoskv.node.server.browse;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;

/** Divides the keys with a prefix at a delimiter, which is not empty. */
public record Grouping(byte[] prefix, byte[] delimiter) {
    private static final byte[] KUBERNETES = "/registry/".getBytes(UTF_8);
    private static final byte[] SLASH = {'/'};
    private static final byte[] DOT = {'.'};

    /** Whether a key has the prefix. */
    public boolean contains(byte[] key) {
        return has(key, 0, prefix);
    }

    /** The folder directly below the prefix that has a key, or the key itself. */
    public Place folderOf(byte[] key) {
        return upTo(key, after(key, prefix.length, delimiter));
    }

    /**
     * The same for statistics, in which one folder with all keys would say nothing. So a delimiter at the start of a key does not count, and the
     * objects of Kubernetes are divided by resource. A resource of an API group, whose name has a dot, is one level deeper.
     */
    public Place groupOf(byte[] key) {
        if (prefix.length <= KUBERNETES.length && has(key, 0, KUBERNETES) && Arrays.equals(delimiter, SLASH)) {
            int end = after(key, KUBERNETES.length, SLASH);
            int dot = after(key, KUBERNETES.length, DOT);
            return upTo(key, dot > 0 && dot < end ? after(key, end, SLASH) : end);
        }
        int from = prefix.length == 0 && has(key, 0, delimiter) ? delimiter.length : prefix.length;
        return upTo(key, after(key, from, delimiter));
    }

    private static Place upTo(byte[] key, int end) {
        return end < 0 ? new Place(key, false) : new Place(Arrays.copyOf(key, end), true);
    }

    /** The position after the first occurrence of a part; -1 if there is none. */
    private static int after(byte[] key, int from, byte[] part) {
        for (int at = from; at < key.length; at++) {
            if (key[at] == part[0] && has(key, at, part)) {
                return at + part.length;
            }
        }
        return -1;
    }

    private static boolean has(byte[] key, int at, byte[] part) {
        return at + part.length <= key.length && Arrays.equals(key, at, at + part.length, part, 0, part.length);
    }
}
