package dev.paxoskv.node.data.storage.mvstore.journal;

import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Reads a file in large pieces, for a reader that mostly moves forward. Not thread-safe. */
final class PieceReader {
    private final Disk.File file;
    private final long size;
    private final int pieceBytes;
    private ByteBuffer piece = ByteBuffer.allocate(0);
    private long pieceAt;

    /** The second buffer, which takes the next pieces if the current one must stay. */
    private ByteBuffer other = ByteBuffer.allocate(0);

    private boolean isKept;

    /**
     * Creates a reader that has read nothing.
     *
     * @param file the file
     * @param size its size in bytes
     * @param pieceBytes the size of a piece; larger requests get a piece of their own size
     */
    PieceReader(Disk.File file, long size, int pieceBytes) {
        this.file = file;
        this.size = size;
        this.pieceBytes = pieceBytes;
    }

    /** Returns a buffer with these bytes, which must be inside the file. The next read may overwrite it. */
    ByteBuffer read(long offset, int length) throws IOException {
        if (offset < pieceAt || offset + length > pieceAt + piece.limit()) {
            load(offset, (int) Math.min(Math.max(length, pieceBytes), size - offset));
        }
        return piece.slice((int) (offset - pieceAt), length);
    }

    /** Protects the result of the last read from later reads, until the next call. */
    void keep() {
        isKept = true;
    }

    /** Reuses the buffers, because the native executable maps new memory for each large array. */
    private void load(long offset, int length) throws IOException {
        ByteBuffer free = piece;
        if (isKept) {
            free = other;
            other = piece;
            isKept = false;
        }
        ByteBuffer next = free.capacity() < length ? ByteBuffer.allocate(length) : free;
        piece = ByteBuffer.allocate(0); // in case the read fails
        file.read(next.clear().limit(length), offset);
        piece = next;
        pieceAt = offset;
    }
}
