package dev.paxoskv.node.data.storage.mvstore.journal;

import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/**
 * Reads single records of the journal. Consecutive records need few reads of the file. Not thread-safe.
 *
 * <p>The journal may change at the same time. So the caller checks each record, and if it is not the expected one, looks for
 * its position again: the file may have been reused.
 */
public final class JournalReader implements AutoCloseable {
    private final Disk disk;
    private final Segments segments;
    private final int pieceBytes;
    private final long written;
    private @Nullable Opened opened;

    private record Opened(Segment segment, Disk.File file, PieceReader pieces) {
        boolean contains(long position) {
            return position >= segment.base() && position < segment.limit();
        }
    }

    /**
     * Creates a reader.
     *
     * @param pieceBytes the least number of bytes to read at a time
     * @param written the journal is written up to this position. Later records are read one by one, because a piece may have
     *     older data in their place
     */
    public JournalReader(Disk disk, Segments segments, int pieceBytes, long written) {
        this.disk = disk;
        this.segments = segments;
        this.pieceBytes = pieceBytes;
        this.written = written;
    }

    /** Returns the record at this position, which is not verified. Returns null if there is none. */
    public @Nullable JournalRecord read(long position) throws IOException {
        Opened from = openedAt(position);
        if (from == null) {
            return null;
        }
        long offset = position - from.segment().base();
        long left = from.segment().size() - offset;
        if (left < JournalRecord.HEADER_BYTES) {
            return null;
        }
        long size = JournalRecord.sizeOf(from.pieces().read(offset, JournalRecord.HEADER_BYTES));
        if (size < JournalRecord.HEADER_BYTES || size > left) {
            return null;
        }
        ByteBuffer record = from.pieces().read(offset, Math.toIntExact(size));
        boolean wasReused = JournalRecord.sizeOf(record) != size; // between the two reads
        return wasReused ? null : JournalRecord.read(record);
    }

    private @Nullable Opened openedAt(long position) throws IOException {
        if (opened != null && opened.contains(position) && position < written) {
            return opened;
        }
        close();
        Segment segment = segments.at(position);
        if (segment == null) {
            return null;
        }
        try {
            Disk.File file = disk.open(segment.name(), Disk.Access.READ);
            opened = new Opened(segment, file, new PieceReader(file, segment.size(), pieceBytes));
            return opened;
        } catch (NoSuchFileException reused) {
            return null; // since the search above
        }
    }

    @Override
    public void close() throws IOException {
        if (opened != null) {
            opened.file().close();
            opened = null;
        }
    }
}
