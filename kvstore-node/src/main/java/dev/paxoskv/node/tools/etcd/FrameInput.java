package dev.paxoskv.node.tools.etcd;

import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.function.Supplier;

/** Cuts the bytes of a sequence of frames into streams of given sizes, and keeps only one frame. Used by one thread. */
public final class FrameInput {
    private final Supplier<byte[]> frames;
    private ByteBuffer frame = ByteBuffer.allocate(0);

    /** @param frames waits for the next frame, which is not empty, or throws */
    public FrameInput(Supplier<byte[]> frames) {
        this.frames = frames;
    }

    /** Returns whether the current frame has unread bytes. */
    boolean hasBytes() {
        return frame.hasRemaining();
    }

    /** Returns the next bytes. The previous stream must have been read to its end. */
    public InputStream next(int size) {
        return new InputStream() {
            private int left = size;

            @Override
            public int read() {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] into, int offset, int length) {
                if (length == 0 || left == 0) {
                    return length == 0 ? 0 : -1;
                }
                if (!frame.hasRemaining()) {

                    frame = ByteBuffer.wrap(frames.get());
                }
                int count = Math.min(Math.min(length, left), frame.remaining());
                frame.get(into, offset, count);
                left -= count;
                return count;
            }
        };
    }
}
