package dev.paxoskv.node.data.snapshot;

import dev.paxoskv.node.data.storage.versions.ReceivedBlock;
import dev.paxoskv.node.statemachine.store.BorrowedVersion;
import dev.paxoskv.node.statemachine.store.Version;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/** Reads the content of a frame with a correct checksum. Any error was already present when it was written. */
final class FrameInput {
    private static final byte[] NO_VALUE = {};

    private final ByteBuffer in;
    private final long index;

    FrameInput(ByteBuffer in, long index) {
        this.in = in;
        this.index = index;
    }

    long getLong() {
        try {
            return in.getLong();
        } catch (BufferUnderflowException _) {
            throw tooShort();
        }
    }

    int getInt() {
        try {
            return in.getInt();
        } catch (BufferUnderflowException _) {
            throw tooShort();
        }
    }

    byte[] getBytes() {
        return getBytes(getInt());
    }

    byte[] getBytes(int length) {
        ByteBuffer slice = getSlice(length);
        byte[] value = new byte[length];
        slice.get(value);
        return value;
    }

    private ByteBuffer getSlice(int length) {
        if (length < 0 || length > in.remaining()) {
            throw tooShort();
        }
        ByteBuffer slice = in.slice(in.position(), length);
        in.position(in.position() + length);
        return slice;
    }

    BorrowedVersion getVersion() {
        return new BorrowedVersion(
                getBytes(),
                new Version(getLong(), getInt(), getLong(), getLong(), getLong(), NO_VALUE),
                getSlice(getInt()));
    }

    /** Returns whether the next entry is a block, and not a single version. */
    boolean isAtBlock() {
        return in.hasRemaining() && in.get(in.position()) < 0;
    }

    ReceivedBlock getBlock() {
        ByteBuffer bytes = getSlice(-getInt());
        try {
            return ReceivedBlock.of(bytes);
        } catch (IllegalArgumentException invalid) {
            throw FrameCodec.damaged(index, "a block with " + invalid.getMessage());
        }
    }

    int remaining() {
        return in.remaining();
    }

    void requireEnd() {
        if (in.hasRemaining()) {
            throw FrameCodec.damaged(index, in.remaining() + " bytes too many");
        }
    }

    private SnapshotException tooShort() {
        return FrameCodec.damaged(index, "less content than expected");
    }
}
