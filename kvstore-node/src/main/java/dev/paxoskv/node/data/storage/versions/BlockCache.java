package dev.paxoskv.node.data.storage.versions;

import dev.paxoskv.node.packed.PackedCache;
import dev.paxoskv.node.statemachine.store.Version;
import java.nio.ByteBuffer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the content of blocks that were read, up to a number of bytes. Thread-safe. A block's number can get other content, so
 * its ticket has a serial number beside the place, and the stamp is made of both numbers.
 */
final class BlockCache {
    private final PackedCache contents;
    private int serial;

    /** The limit can change at any time. */
    BlockCache(LongSupplier maxBytes) {
        contents = new PackedCache(maxBytes);
    }

    private static long stamp(Block block, long ticket) {
        return block.firstChange() << (Integer.SIZE + 1) | (ticket >>> Integer.SIZE) << 1 | 1;
    }

    /** Returns a copy of the content, or null if it is not in memory. */
    byte @Nullable [] get(Block block) {
        long ticket = block.ticket();
        return contents.get((int) ticket, stamp(block, ticket));
    }

    /** Returns the version that a change wrote, or null if the block is not in memory or does not have it. */
    @Nullable Version version(Block block, long change) {
        return read(block, content -> BlockFormat.versionOf(content, change));
    }

    /** See {@link PackedCache#read}. */
    <T> @Nullable T read(Block block, Function<ByteBuffer, @Nullable T> reader) {
        long ticket = block.ticket();
        return contents.read((int) ticket, stamp(block, ticket), reader);
    }

    synchronized void add(Block block, byte[] content) {
        remove(block); // another thread may have read it at the same time
        serial++;
        long ticket = (long) serial << Integer.SIZE;
        block.ticket(ticket | Integer.toUnsignedLong(contents.add(stamp(block, ticket), content)));
    }

    synchronized void remove(Block block) {
        long ticket = block.ticket();
        contents.remove((int) ticket, stamp(block, ticket));
    }

    /** Gives back memory that is unused, or above a limit that has fallen. Returns whether there may be more. */
    synchronized boolean shrink() {
        return contents.shrink();
    }

    synchronized void clear() {
        contents.clear();
    }

    long bytes() {
        return contents.bytes();
    }
}
