package dev.paxoskv.node.statemachine.store;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A cursor over versions. It is before the first version until {@link #next()} returns true. Not thread-safe. */
public interface VersionCursor {

    /** An empty cursor. */
    VersionCursor EMPTY = new VersionCursor() {
        @Override
        public boolean next() {
            return false;
        }

        @Override
        public byte[] key() {
            throw new IllegalStateException("the cursor is at the end");
        }

        @Override
        public VersionInfo info() {
            throw new IllegalStateException("the cursor is at the end");
        }

        @Override
        public Version version() {
            throw new IllegalStateException("the cursor is at the end");
        }
    };

    /** Moves to the next version. Returns false at the end, and for all later calls. */
    boolean next();

    /** The key of the current version. Shared: do not modify it. */
    byte[] key();

    /** The current version without its value, which may be cheaper than {@link #version()}. */
    VersionInfo info();

    /** The size of the value, usually without a read of the disk. */
    default int valueBytes() {
        return info().valueBytes();
    }

    /** The current version. */
    Version version();

    /** The position of the current version among the changes of its revision. */
    default int subRevision() {
        return version().subRevision();
    }

    /** The current value as a slice of an array that never changes, which may save a copy. Do not modify the array. */
    default ByteBuffer value() {
        return ByteBuffer.wrap(version().value());
    }

    /**
     * Whether compaction has removed this version, but has not freed its space yet. Only {@link StateView#changes} shows such
     * versions, below the compacted revision. The result is exact in a {@link PinnedView}.
     */
    default boolean isCompacted() {
        return false;
    }

    /**
     * If the current version is the first of a stored block, and the cursor would show the whole block, returns its bytes and
     * moves to its last version. Otherwise returns null. A block with compacted versions is never returned. Do not modify it.
     */
    default byte @Nullable [] takeBlock() {
        return null;
    }

    /** Copies the value into an array, for a long scan: what it reads need not enter a cache. */
    default void copyValue(byte[] target, int at) {
        byte[] value = version().value();
        System.arraycopy(value, 0, target, at, value.length);
    }
}
