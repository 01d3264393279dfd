package dev.paxoskv.node.data.snapshot;

import java.security.MessageDigest;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot in file format: all frames, zeros up to a length of 32 modulo 512, and the SHA-256 of everything before. etcd's
 * tools use this length to detect that a file has a checksum, so they can save these snapshots.
 *
 * <p>The caller pulls one part at a time, and so controls the speed. Used by one thread at a time, which may block.
 */
public final class SnapshotStream {
    static final int BLOCK_BYTES = 512;

    private final FrameSource source;
    private final MessageDigest digest = Sha256.begin();
    private FramePosition position;
    private long bytes;
    private boolean ended;

    /**
     * Creates a stream at its start.
     *
     * @param source the snapshot; the caller closes it
     */
    public SnapshotStream(FrameSource source) {
        this(source, SnapshotFormat.NEWEST);
    }

    /** The same for a reader that knows no newer format than this one, which is at least format 2. */
    public SnapshotStream(FrameSource source, SnapshotFormat newest) {
        this.source = source;
        position = FramePosition.startFor(newest);
    }

    /** Returns the next part, at most {@link Frame#MAX_BYTES}; null at the end. */
    public @Nullable Rope next() {
        if (ended) {
            return null;
        }
        Rope part;
        if (position.isEnd()) {
            part = Rope.of(tail());
            ended = true;
        } else {
            Frame frame = source.read(position);
            part = frame.rope();
            part.slices().forEach(slice -> digest.update(slice.duplicate()));
            position = frame.next();
        }
        bytes += part.size();
        return part;
    }

    private byte[] tail() {
        byte[] tail = Arrays.copyOf(new byte[0], padding(bytes) + Sha256.BYTES);
        digest.update(tail, 0, tail.length - Sha256.BYTES);
        byte[] sum = digest.digest();
        System.arraycopy(sum, 0, tail, tail.length - Sha256.BYTES, Sha256.BYTES);
        return tail;
    }

    /** The number of bytes returned so far. */
    public long bytes() {
        return bytes;
    }

    /**
     * Estimates the number of bytes that {@link #next} has yet to return. The result is 0 after the last part and never before
     * it, because the checksum is still to come.
     *
     * @param expectedBytes a guess at the size of the whole file, which is known only at its end
     */
    public long remainingBytes(long expectedBytes) {
        return ended ? 0 : Math.max(expectedBytes - bytes, Sha256.BYTES);
    }

    /** Returns the number of zeros after frames of this total size. */
    static int padding(long frameBytes) {
        return (int) ((BLOCK_BYTES - frameBytes % BLOCK_BYTES) % BLOCK_BYTES);
    }
}
