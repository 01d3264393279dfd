package dev.paxoskv.node.data.storage.versions.index;

import dev.paxoskv.node.platform.memory.MemoryPlan;
import java.util.Arrays;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The latest creations and deletions of keys, in order. They turn the current number of keys in a range into that at an older
 * revision, so that the range need not be walked.
 *
 * <p>It keeps a limited number of changes, in parts, and drops the oldest part when it needs a new one. One thread writes; any
 * thread may read a {@link Position}.
 */
final class CountHistory {
    private static final int PARTS = 16;
    private static final int PART_CHANGES = 4096;

    /** A part is also complete when its array of keys is full. That has twice the size of the previous keys, up to this. */
    private static final int PART_KEY_BYTES = MemoryPlan.ofProcess().scaled(1 << 19);

    private static final int FIRST_KEY_BYTES = 1 << 14;

    /** Knows no changes, so a count walks over its range. */
    private static final Position UNKNOWN = new Position(new Part(Long.MAX_VALUE, null, 0), 0, 0);

    private Position now;
    private Position marked;

    /** Whether other threads can read what was added since the mark. */
    private boolean sharedSinceMark;

    /** Creates a history without changes, which begins after a change. */
    CountHistory(long lastChange) {
        now = new Position(new Part(lastChange, null, FIRST_KEY_BYTES), 0, 0);
        marked = now;
    }

    /** The current position, to read the history up to it. */
    Position now() {
        return now;
    }

    /** The same for other threads: a rollback does not overwrite what they read. */
    Position shared() {
        sharedSinceMark = true;
        return now;
    }

    /** Adds an encoded change that created or deleted a key, unless it is from before the history. */
    void add(byte[] key, long change) {
        if (Changes.number(change) <= now.part.after) {
            return;
        }
        if (now.part.closed || now.size == PART_CHANGES || now.keyBytes + key.length > now.part.keys.length) {
            dropOldest();
            int keyBytes = Math.max(key.length, Math.max(FIRST_KEY_BYTES, Math.min(2 * now.keyBytes, PART_KEY_BYTES)));
            now = new Position(new Part(Changes.number(change) - 1, now, keyBytes), 0, 0);
        }
        now.part.changes[now.size] = change;
        System.arraycopy(key, 0, now.part.keys, now.keyBytes, key.length);
        now.part.starts[now.size + 1] = now.keyBytes + key.length;
        now = new Position(now.part, now.size + 1, now.keyBytes + key.length);
    }

    /** Drops the oldest part if there are enough. */
    private void dropOldest() {
        Position oldest = now;
        for (int parts = 2; oldest != null && parts < PARTS; parts++) {
            oldest = oldest.part.previous;
        }
        if (oldest != null) {
            oldest.part.previous = null;
        }
    }

    /** Marks the position to which {@link #rollback()} returns. */
    void mark() {
        marked = now;
        sharedSinceMark = false;
    }

    /** Hides the history until {@link #rollback()}, because the index undoes the changes one by one. */
    void suspend() {
        now = UNKNOWN;
    }

    void rollback() {
        now = marked;
        now.part.closed |= sharedSinceMark;
    }

    /** Consecutive creations and deletions. */
    private static final class Part {
        /** The part contains all creations and deletions after this change, up to the next part. */
        private final long after;

        /** The end of the previous part; null if it was dropped. */
        private volatile @Nullable Position previous;

        /** The changes, {@linkplain Changes encoded}. */
        private final long[] changes = new long[PART_CHANGES];

        /** The keys one after another, and where each of them starts. */
        private final byte[] keys;

        private final int[] starts = new int[PART_CHANGES + 1];

        /** Whether it takes no more changes. Writer only. */
        private boolean closed;

        Part(long after, @Nullable Position previous, int keyBytes) {
            this.after = after;
            this.previous = previous;
            keys = new byte[keyBytes];
        }

        private boolean isBefore(int index, byte @Nullable [] limit) {
            return limit == null
                    || Arrays.compareUnsigned(keys, starts[index], starts[index + 1], limit, 0, limit.length) < 0;
        }

        /** Returns 1 if the change created a key of the range, -1 if it deleted one, and 0 for other keys. */
        private int difference(int index, byte[] from, byte @Nullable [] to) {
            if (isBefore(index, from) || !isBefore(index, to)) {
                return 0;
            }
            return Changes.isLive(changes[index]) ? 1 : -1;
        }
    }

    /**
     * The history up to a change.
     *
     * @param part the last part
     * @param size the number of its changes
     * @param keyBytes the size of their keys
     */
    record Position(Part part, int size, int keyBytes) {
        /**
         * Returns how many more keys exist in a range than after an older change.
         *
         * @param most the number of creations and deletions to visit at most
         * @return empty if there are more, or if they are no longer known
         */
        OptionalLong growthSince(long change, byte[] from, byte @Nullable [] to, long most) {
            long growth = 0;
            long left = most;
            for (Position end = this; end != null; end = end.part.previous) {
                for (int i = end.size - 1; i >= 0; i--) {
                    if (Changes.number(end.part.changes[i]) <= change) {
                        return OptionalLong.of(growth);
                    }
                    if (left == 0) {
                        return OptionalLong.empty();
                    }
                    left--;
                    growth += end.part.difference(i, from, to);
                }
                if (end.part.after <= change) {
                    return OptionalLong.of(growth);
                }
            }
            return OptionalLong.empty();
        }
    }
}
