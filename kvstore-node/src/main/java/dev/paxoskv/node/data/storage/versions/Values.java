package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.data.storage.versions.index.KeyEntry;
import dev.paxoskv.node.data.storage.versions.index.StoredVersion;
import dev.paxoskv.node.packed.PackedCache;
import dev.paxoskv.node.statemachine.store.Version;
import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the versions to which the index refers. The newest values of keys are cached when they are written, with the number of
 * their change as the stamp; all others come from their blocks. One thread writes; any thread may read.
 *
 * <p>Most of the cache holds such single versions, because superseded versions would fill a cache of whole blocks.
 */
final class Values {
    /** A larger value is a block by itself, which the cache of blocks takes when someone reads it. */
    private static final int LARGEST_CACHED = 32 << 10;

    /** A block of smaller values has many, so even a scan gains from caching it. */
    private static final int LEAST_UNCACHED = 2 << 10;

    final Blocks blocks;
    private final PackedCache newest;

    Values(Blocks blocks, PackedCache newest) {
        this.blocks = blocks;
        this.newest = newest;
    }

    /**
     * Stores the version that follows an entry, and returns its place in the cache. After a rollback, no entry has this place, and
     * the cache drops the value as unread.
     */
    int add(KeyEntry superseded, StoredVersion stored) {
        newest.remove(superseded.place(), superseded.number());
        byte[] value = stored.version().value();
        boolean skipped = stored.version().isTombstone() || value.length > LARGEST_CACHED;
        blocks.append(stored);
        return skipped ? PackedCache.NOWHERE : newest.add(stored.change(), value);
    }

    /** Returns the version that a change of a key wrote. */
    Version version(KeyEntry entry, long change) {
        byte[] value = entry.number() == change ? newest.get(entry.place(), change) : null;
        return value == null ? blocks.version(change) : entry.version(value);
    }

    /** Fills the rest of a buffer with a large value, and caches nothing. After false, the caller must use {@link #version}. */
    boolean tryCopy(KeyEntry entry, long change, ByteBuffer target) {
        if (target.remaining() < LEAST_UNCACHED) {
            return false;
        }
        return (entry.number() == change && newest.read(entry.place(), change, value -> fill(target, value)) != null)
                || blocks.readUncached(change, block -> fill(target, BlockFormat.valueOf(block, change))) != null;
    }

    /** Returns the target without moving it, or null if the value does not have its size. */
    private static @Nullable ByteBuffer fill(ByteBuffer target, @Nullable ByteBuffer value) {
        return value == null || value.remaining() != target.remaining()
                ? null
                : target.put(target.position(), value, value.position(), value.remaining());
    }

    VersionInfo info(KeyEntry entry, long change) {
        return entry.number() == change && entry.isLive()
                ? entry.info()
                : blocks.version(change).info();
    }
}
