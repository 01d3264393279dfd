package dev.paxoskv.node.storage.versions;

import org.jspecify.annotations.Nullable;

/** The metadata of a block, and its content while that is cached. */
final class Block {
    /** The change that wrote the first version: the number of the block. */
    final long firstChange;

    final long firstRevision;

    /** The size of the content. */
    final int bytes;

    /** How much of it the index still refers to. */
    final BlockUsage usage;

    private volatile byte @Nullable [] content;
    private volatile boolean used;

    Block(long firstChange, long firstRevision, int bytes, BlockUsage usage) {
        this.firstChange = firstChange;
        this.firstRevision = firstRevision;
        this.bytes = bytes;
        this.usage = usage;
    }

    /** Returns the content for a reader, or null if it is not in memory. */
    byte @Nullable [] use() {
        if (!used) {
            used = true;
        }
        return content;
    }

    /** The content for the cache, which sets and removes it. */
    byte @Nullable [] cached() {
        return content;
    }

    void cache(byte @Nullable [] cached) {
        content = cached;
    }

    /** Whether the block was read since the last call. */
    boolean takeUsed() {
        boolean was = used;
        used = false;
        return was;
    }
}
