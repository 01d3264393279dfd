package dev.paxoskv.node.statemachine.store;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Collects numbers and byte strings for one array. Long byte strings are only copied into that array, so they must not
 * change before {@link #toBytes}.
 */
public final class BinaryWriter {

    public static final int LONGEST_VARINT = 10;

    private static final int BUFFER_BYTES = 16 << 10;
    private static final int LONGEST_COPIED = 1024;

    /** The pieces before the buffer. Each appends itself to the result. */
    private final List<Consumer<ByteBuffer>> pieces = new ArrayList<>();

    private int pieceBytes;
    private ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);

    public BinaryWriter putByte(int value) {
        withRoom(1).put((byte) value);
        return this;
    }

    /** Writes eight bytes, for numbers that use all of them. */
    public BinaryWriter putFixed(long value) {
        withRoom(Long.BYTES).putLong(value);
        return this;
    }

    /** Writes one to ten bytes with seven bits each; short for small numbers that are not negative. */
    public BinaryWriter putVarint(long value) {
        putVarint(withRoom(LONGEST_VARINT), value);
        return this;
    }

    public static void putVarint(ByteBuffer into, long value) {
        long left = value;
        while ((left & ~0x7fL) != 0) {
            into.put((byte) (left | 0x80));
            left >>>= 7;
        }
        into.put((byte) left);
    }

    public BinaryWriter putBytes(byte[] value) {
        putVarint(value.length);
        if (value.length <= LONGEST_COPIED) {
            withRoom(value.length).put(value);
        } else {
            putLater(value.length, all -> all.put(value));
        }
        return this;
    }

    /** Leaves room for exactly this number of bytes, which each call of {@link #toBytes} lets a function write. */
    public void putLater(int length, Consumer<ByteBuffer> piece) {
        endPiece();
        add(length, piece);
    }

    /** Writes the bytes of another writer as one byte string, like {@link #putBytes}. */
    public BinaryWriter putBytesOf(BinaryWriter other) {
        other.endPiece();
        putVarint(other.pieceBytes);
        endPiece();
        pieces.addAll(other.pieces);
        pieceBytes = Math.addExact(pieceBytes, other.pieceBytes);
        return this;
    }

    /** Returns everything in an array of exactly that size. */
    public byte[] toBytes() {
        endPiece();
        ByteBuffer all = ByteBuffer.allocate(pieceBytes);
        pieces.forEach(piece -> piece.accept(all));
        if (all.hasRemaining()) {
            throw new IllegalStateException(all.remaining() + " announced bytes were not written");
        }
        return all.array();
    }

    /** Leaves {@link #toBytes} to the thread that needs the result. Do not use this writer afterwards. */
    public LazyBytes toLazyBytes() {
        endPiece();
        return new LazyBytes(pieceBytes, this::toBytes);
    }

    /** Returns the buffer for the next bytes, with room for at least this number. */
    private ByteBuffer withRoom(int bytes) {
        if (buffer.remaining() < bytes) {
            endPiece();
            buffer = ByteBuffer.allocate(BUFFER_BYTES);
        }
        return buffer;
    }

    /** Makes the written part of the buffer a piece, and continues with the rest of it. */
    private void endPiece() {
        ByteBuffer written = buffer;
        if (written.position() > 0) {
            add(written.position(), all -> all.put(written.array(), written.arrayOffset(), written.position()));
            buffer = written.slice();
        }
    }

    private void add(int length, Consumer<ByteBuffer> piece) {
        pieces.add(piece);
        pieceBytes = Math.addExact(pieceBytes, length);
    }
}
