package dev.paxoskv.node.data.snapshot;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;

/** Reads the format that {@link SnapshotStream} writes. */
public final class SnapshotFile {
    /** Most frames are a little larger than {@link Frame#FULL_BYTES}, and should fit the same array. */
    private static final int SPARE_BYTES = 128 << 10;

    private static final int LEAST_HANDED_OVER = 64 << 10;

    private final InputStream in;
    private final MessageDigest digest = Sha256.begin();
    private long bytes;

    /** Take the frames in turn: one is hashed by another thread while the next is read. */
    private final byte[][] arrays = {new byte[0], new byte[0]};

    private CompletableFuture<Void> hashed = CompletableFuture.completedFuture(null);

    private SnapshotFile(InputStream in) {
        this.in = in;
    }

    /**
     * Reads a snapshot to its end and verifies everything, including the SHA-256 at the end. Needs memory for two frames, in
     * addition to the sink's.
     *
     * @param in the snapshot from its first byte; nothing may follow it
     * @param sink receives the content
     * @return the description of the snapshot
     * @throws SnapshotException if the snapshot is invalid: then the data in the sink must not be used
     * @throws IOException if it cannot be read
     */
    public static Verified read(InputStream in, SnapshotSink sink) throws IOException {
        return new SnapshotFile(in).read(sink);
    }

    /**
     * Reads only the header of a snapshot, which is enough to recognize the file type.
     *
     * @param in the snapshot from its first byte
     * @return the unverified header
     * @throws SnapshotException if it does not start like a snapshot
     * @throws IOException if it cannot be read
     */
    public static SnapshotHeader header(InputStream in) throws IOException {
        SnapshotReader reader = new SnapshotReader(SnapshotSink.NONE);
        reader.accept(new SnapshotFile(in).nextFrame(0));
        return reader.header();
    }

    private Verified read(SnapshotSink sink) throws IOException {
        SnapshotReader reader = new SnapshotReader(sink);
        while (!reader.isComplete()) {
            reader.accept(nextFrame(reader.position().index()));
        }
        byte[] sha256 = checkTail();
        return new Verified(reader.header(), bytes, HexFormat.of().formatHex(sha256));
    }

    private ByteBuffer nextFrame(long index) throws IOException {
        byte[] envelope = exactly(FrameCodec.ENVELOPE_BYTES);
        if (index == 0) {
            requireSnapshot(envelope);
        }
        int length = FrameCodec.contentLength(ByteBuffer.wrap(envelope), index);
        int size = envelope.length + length;
        int turn = (int) (index % arrays.length);
        if (arrays[turn].length < size) {
            arrays[turn] = new byte[size + Math.min(size, SPARE_BYTES)];
        }
        byte[] frame = arrays[turn];
        System.arraycopy(envelope, 0, frame, 0, envelope.length);
        fill(frame, envelope.length, length);
        hash(frame, size);
        return ByteBuffer.wrap(frame, 0, size);
    }

    /** The hash takes a third of a restore. The array must not change until the next call has returned. */
    private void hash(byte[] array, int length) {
        hashed.join();
        if (length < LEAST_HANDED_OVER) {
            digest.update(array, 0, length);
        } else {
            hashed = CompletableFuture.runAsync(() -> digest.update(array, 0, length));
        }
    }

    /** Checks the file type before it uses the length, which is an arbitrary number in other files. */
    private static void requireSnapshot(byte[] envelope) {
        if (envelope[Integer.BYTES] != Section.HEADER.code()) {
            throw SnapshotException.foreign();
        }
    }

    private byte[] checkTail() throws IOException {
        byte[] padding = exactly(SnapshotStream.padding(bytes));
        hashed.join();
        digest.update(padding);
        for (byte zero : padding) {
            if (zero != 0) {
                throw new SnapshotException("the snapshot is damaged: there is data after its end. Take another copy");
            }
        }
        byte[] computed = digest.digest();
        byte[] stored = in.readNBytes(Sha256.BYTES);
        if (stored.length < Sha256.BYTES) {
            throw cutShort();
        }
        if (!Arrays.equals(computed, stored)) {
            throw new SnapshotException(
                    "the snapshot is damaged: its SHA-256 differs from the one at its end." + " Take another copy");
        }
        if (in.read() >= 0) {
            throw new SnapshotException(
                    "there is data after the end of the snapshot: this is not the file that was saved");
        }
        bytes += stored.length;
        return stored;
    }

    private byte[] exactly(int length) throws IOException {
        byte[] array = new byte[length];
        fill(array, 0, length);
        return array;
    }

    private void fill(byte[] array, int from, int length) throws IOException {
        if (in.readNBytes(array, from, length) < length) {
            throw cutShort();
        }
        bytes += length;
    }

    private SnapshotException cutShort() {
        return new SnapshotException("the snapshot is truncated: it ends in the part that starts at byte " + bytes
                + ". Take another copy, or save it again");
    }

    /**
     * A complete, verified snapshot.
     *
     * @param header its header
     * @param bytes its length
     * @param sha256 the SHA-256 at its end, in hexadecimal digits
     */
    public record Verified(SnapshotHeader header, long bytes, String sha256) {}
}
