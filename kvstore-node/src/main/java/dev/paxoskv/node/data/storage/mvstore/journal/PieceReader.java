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

    /** Returns a new buffer with these bytes, which must be inside the file. Later reads do not change it. */
    ByteBuffer read(long offset, int length) throws IOException {
        if (offset < pieceAt || offset + length > pieceAt + piece.capacity()) {
            ByteBuffer next = ByteBuffer.allocate((int) Math.min(Math.max(length, pieceBytes), size - offset));
            file.read(next, offset);
            piece = next;
            pieceAt = offset;
        }
        return piece.slice((int) (offset - pieceAt), length);
    }
}
