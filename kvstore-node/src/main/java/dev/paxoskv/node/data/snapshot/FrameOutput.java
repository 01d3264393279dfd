package dev.paxoskv.node.data.snapshot;

import dev.paxoskv.node.statemachine.store.VersionInfo;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Collects the content of a frame. It refers to long byte strings instead of copying them, so they must never change. */
final class FrameOutput {
    /** A shorter slice costs more than its copy, and may keep a block of many times its size in memory. */
    static final int LEAST_SHARED_BYTES = 2 << 10;

    private static final int LARGEST_CHUNK_BYTES = 32 << 10;
    private static final int VERSION_BYTES = 4 * Long.BYTES + 2 * Integer.BYTES;

    private final List<ByteBuffer> slices = new ArrayList<>();

    /** Takes all that is copied. */
    private ByteBuffer chunk = ByteBuffer.allocate(LEAST_SHARED_BYTES);

    /** The bytes of the chunk before this offset are in slices. */
    private int sliced;

    private int size;

    FrameOutput putLong(long value) {
        room(Long.BYTES).putLong(value);
        return this;
    }

    FrameOutput putInt(int value) {
        room(Integer.BYTES).putInt(value);
        return this;
    }

    FrameOutput putBytes(byte[] value) {
        return putInt(value.length).putBytes(value, 0, value.length);
    }

    /** Writes bytes without their length. */
    FrameOutput putBytes(byte[] value, int offset, int length) {
        if (length < LEAST_SHARED_BYTES) {
            room(length).put(value, offset, length);
        } else {
            endSlice();
            slices.add(ByteBuffer.wrap(value, offset, length));
            size = Math.addExact(size, length);
        }
        return this;
    }

    @SuppressWarnings("ByteBufferBackingArray") // with its offset
    FrameOutput putVersion(byte[] key, VersionInfo version, int subRevision, ByteBuffer value) {
        putBytes(key);
        room(VERSION_BYTES)
                .putLong(version.modRevision())
                .putInt(subRevision)
                .putLong(version.createRevision())
                .putLong(version.version())
                .putLong(version.lease())
                .putInt(value.remaining());
        return putBytes(value.array(), value.arrayOffset() + value.position(), value.remaining());
    }

    /** Writes a stored block. Its length is negative, which tells it from the key of a version. */
    FrameOutput putBlock(byte[] block) {
        return putInt(-block.length).putBytes(block, 0, block.length);
    }

    FrameOutput putAll(FrameOutput other) {
        endSlice();
        other.endSlice();
        slices.addAll(other.slices);
        size = Math.addExact(size, other.size);
        return this;
    }

    int size() {
        return size;
    }

    Rope wrap(long capture, FramePosition position) {
        endSlice();
        return FrameCodec.wrap(capture, position.index(), position.section(), new Rope(slices));
    }

    private ByteBuffer room(int more) {
        if (chunk.remaining() < more) {
            endSlice();
            chunk = ByteBuffer.allocate(Math.min(2 * chunk.capacity(), LARGEST_CHUNK_BYTES));
            sliced = 0;
        }
        size = Math.addExact(size, more);
        return chunk;
    }

    private void endSlice() {
        if (chunk.position() > sliced) {
            slices.add(chunk.slice(sliced, chunk.position() - sliced));
            sliced = chunk.position();
        }
    }
}
