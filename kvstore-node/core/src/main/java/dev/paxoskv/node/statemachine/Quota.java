package dev.paxoskv.node.statemachine;

import dev.paxoskv.node.statemachine.store.KeyRange;
import dev.paxoskv.node.statemachine.store.Keys;
import dev.paxoskv.node.statemachine.store.StateStore;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import org.jspecify.annotations.Nullable;

/**
 * A limit on the keys with a prefix, and how much of it they use. Only the applier changes it. Any thread may read it, and sees
 * everything that was applied by now.
 */
public final class Quota {
    private final byte[] prefix;
    private volatile long maxKeys;
    private volatile long maxBytes;
    private volatile long keys;
    private volatile long bytes;

    /** The first key that was not counted yet; null when all were. */
    private volatile byte @Nullable [] uncounted;

    /** A quota whose keys are not counted yet. */
    Quota(byte[] prefix) {
        this.prefix = prefix;
        uncounted = prefix;
    }

    /** The number and the size of the keys of a quota. */
    record Usage(long keys, long bytes) {}

    /** The prefix; empty for all keys. Shared: do not modify it. */
    public byte[] prefix() {
        return prefix;
    }

    /** The maximum number of keys; 0 for any. */
    public long maxKeys() {
        return maxKeys;
    }

    /** The maximum size of the keys and their current values; 0 for any. */
    public long maxBytes() {
        return maxBytes;
    }

    /** The number of keys that were counted. */
    public long keys() {
        return keys;
    }

    /** The size of these keys and their current values. */
    public long bytes() {
        return bytes;
    }

    /** Whether all keys were counted. Until then, the quota limits nothing. */
    public boolean isCounted() {
        return uncounted == null;
    }

    byte @Nullable [] uncounted() {
        return uncounted;
    }

    void limit(long newMaxKeys, long newMaxBytes) {
        maxKeys = newMaxKeys;
        maxBytes = newMaxBytes;
    }

    void restore(Usage usage, byte @Nullable [] firstUncounted) {
        use(usage);
        uncounted = firstUncounted;
    }

    Usage usage() {
        return new Usage(keys, bytes);
    }

    void use(Usage usage) {
        keys = usage.keys();
        bytes = usage.bytes();
    }

    /** Whether a key was counted, so that its changes have to be. */
    boolean counts(byte[] key) {
        return Keys.isBefore(key, uncounted);
    }

    /** Whether a change fits. A change that frees space always fits, even if the quota was lowered below the usage. */
    boolean admits(long moreKeys, long moreBytes) {
        return !isCounted() || (fits(keys, moreKeys, maxKeys) && fits(bytes, moreBytes, maxBytes));
    }

    private static boolean fits(long used, long more, long max) {
        return more <= 0 || max == 0 || used + more <= max;
    }

    /** Counts some keys that were not counted yet. */
    void count(StateStore store, int maxCounted) {
        byte[] from = uncounted;
        if (from == null) {
            return;
        }
        VersionCursor cursor =
                store.range(from, KeyRange.of(prefix, Keys.prefixEnd(prefix)).to());
        long foundKeys = 0;
        long foundBytes = 0;
        byte[] next = null;
        while (foundKeys < maxCounted && cursor.next()) {
            foundKeys++;
            foundBytes += cursor.key().length + cursor.info().valueBytes();
            next = Keys.successor(cursor.key());
        }
        use(new Usage(keys + foundKeys, bytes + foundBytes));
        uncounted = foundKeys < maxCounted ? null : next;
    }
}
