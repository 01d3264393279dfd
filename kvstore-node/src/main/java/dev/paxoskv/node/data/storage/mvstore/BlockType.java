package dev.paxoskv.node.data.storage.mvstore;

import dev.paxoskv.node.data.storage.versions.BlockFormat;
import java.nio.ByteBuffer;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.Nullable;

/**
 * Blocks of versions. Reports a damaged one at the first read, because MVStore's compaction would copy it to a chunk with a
 * valid checksum.
 */
final class BlockType extends BytesType {

    /** Changes, and so blocks, are numbered from 1. */
    private static final long NONE = 0;

    /** The block that this thread is borrowing. */
    private static final ThreadLocal<long[]> WANTED = ThreadLocal.withInitial(() -> new long[] {NONE});

    private final Runnable onDamage;

    /** Ends the read of a page. MVStore passes on its own kind of exception unchanged. */
    private static final class Found extends MVStoreException {

        private final transient ByteBuffer block;

        Found(ByteBuffer block) {
            super(DataUtils.ERROR_INTERNAL, "the block was found");
            this.block = block;
        }

        @Override
        public synchronized Throwable fillInStackTrace() {
            return this;
        }
    }

    BlockType(Runnable onDamage) {
        this.onDamage = onDamage;
    }

    /**
     * Returns a block of a map, in a buffer that the thread's next read of the file may overwrite.
     *
     * <p>MVStore caches each page that it reads, and has no call that avoids this. The pages of a scan would then survive a young
     * collection, and cause a full one every few seconds. So the read ends as soon as it has the block, before there is a page.
     */
    static @Nullable ByteBuffer borrow(MVMap<Long, byte[]> blocks, long block) {
        long[] wanted = WANTED.get();
        wanted[0] = block;
        try {
            byte[] content = blocks.get(block);
            return content == null ? null : ByteBuffer.wrap(content);
        } catch (Found found) {
            return found.block;
        } finally {
            wanted[0] = NONE;
        }
    }

    @Override
    public byte[] read(ByteBuffer in) {
        ByteBuffer block = slice(in);
        if (!BlockFormat.isIntact(block)) {
            onDamage.run();
        } else if (BlockFormat.firstChange(block) == WANTED.get()[0]) {
            throw new Found(block);
        }
        return copy(block);
    }
}
