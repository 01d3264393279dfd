package dev.paxoskv.node.data.storage.mvstore.chunk;

import java.lang.ref.SoftReference;
import org.h2.mvstore.WriteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the buffer of a checkpoint for the next one. In the native executable, a new one costs a page fault for each 4 KiB, and
 * only a full collection frees it. The collector may take the kept buffer if the heap is scarce.
 *
 * <p>One thread at a time takes and returns a buffer. Any thread may call {@link #discard}.
 */
final class ChunkBuffers {
    /** A new buffer is larger than needed by this fraction, because the checkpoints of a steady load differ a little. */
    private static final int HEADROOM_SHARE = 16;

    /** A buffer with more than this multiple of the needed size is replaced. */
    private static final int MOST_OVERSIZE = 4;

    private volatile SoftReference<WriteBuffer> kept = new SoftReference<>(null);

    /** Returns an empty buffer for at least this many bytes. */
    WriteBuffer take(int bytes) {
        WriteBuffer buffer = takeKept(bytes);
        return buffer == null ? new ZeroPadded(bytes + bytes / HEADROOM_SHARE) : buffer;
    }

    private @Nullable WriteBuffer takeKept(int bytes) {
        WriteBuffer buffer = kept.get();
        discard();
        return buffer != null && buffer.capacity() >= bytes && buffer.capacity() / MOST_OVERSIZE <= bytes
                ? buffer
                : null;
    }

    /** Takes back a buffer whose chunk is written. */
    void keep(WriteBuffer buffer) {
        kept = new SoftReference<>(buffer.clear());
    }

    /** Frees the kept buffer. */
    void discard() {
        kept.clear();
    }

    /** MVStore pads a chunk by raising the limit. That must not copy deleted data from an earlier chunk into the file. */
    private static final class ZeroPadded extends WriteBuffer {
        ZeroPadded(int capacity) {
            super(capacity);
        }

        @Override
        public WriteBuffer limit(int newLimit) {
            super.limit(newLimit);
            getBuffer().put(position(), new byte[newLimit - position()]);
            return this;
        }
    }
}
