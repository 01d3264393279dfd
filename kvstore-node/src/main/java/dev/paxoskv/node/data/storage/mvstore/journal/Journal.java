package dev.paxoskv.node.data.storage.mvstore.journal;

import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The redo journal: batches of records, each synced after it is appended. The files are preallocated, so that a sync writes
 * no metadata. Files that no checkpoint needs are reused.
 *
 * <p>{@link #append} belongs to one thread; {@link #dropBelow} and {@link #prepareSpare} belong to another one. After an
 * exception, the journal must not be used any more.
 */
public final class Journal implements AutoCloseable {
    /** Batches pass through a buffer of this size, which stays in the processor's cache. */
    private static final int PIECE_BYTES = 256 << 10;

    private static final int PAGE_BYTES = 4096;

    private final Disk disk;
    private final long member;
    private final int segmentBytes;
    private final SpareSegments spares;
    private final Segments segments;
    private Segment current;
    private volatile Disk.File file;
    private long end;
    private int lastChecksum;
    private final ByteBuffer piece = ByteBuffer.allocateDirect(PIECE_BYTES);

    private Journal(Disk disk, long member, int segmentBytes, JournalScan scan) throws IOException {
        this.disk = disk;
        this.member = member;
        this.segmentBytes = segmentBytes;
        this.segments = scan.segments();
        this.spares = new SpareSegments(disk, segmentBytes);
        this.lastChecksum = scan.lastChecksum();
        this.end = scan.end();
        if (segments.isEmpty()) {
            spares.prepare();
            this.current = new Segment(0, segmentBytes, 0, 0);
            this.file = activate(current);
        } else {
            this.current = segments.last();
            this.file = disk.open(current.name(), Disk.Access.WRITE).watched();
        }
        if (end < current.base() + Segment.HEADER_BYTES) {
            this.end = current.base() + Segment.HEADER_BYTES;
        }
    }

    /** Continues after the valid part that the scan found, and makes that part durable first. */
    public static Journal open(Disk disk, long member, int segmentBytes, JournalScan scan) throws IOException {
        Journal journal = new Journal(disk, member, segmentBytes, scan);
        ByteBuffer lastBatch = scan.lastBatch();
        if (lastBatch != null) {
            journal.writeAgain(lastBatch);
        }
        journal.prepareSpare();
        return journal;
    }

    /**
     * Makes the last batch durable by writing it again. A sync alone is not sufficient: after a failed sync, Linux marks the
     * pages as clean and never writes them. Earlier batches were synced, because each batch is synced before the next is
     * written.
     */
    private void writeAgain(ByteBuffer lastBatch) throws IOException {
        long position = BatchFrame.read(lastBatch).position();
        if (position >= current.base()) {
            file.write(lastBatch, position - current.base());
            file.force();
        }
    }

    /** Whether another process has overwritten or truncated the last segment. Thread-safe. */
    public boolean isOverwritten() {
        return file.isOverwritten();
    }

    /** The journal position after the last durable batch. */
    public long end() {
        return end;
    }

    /**
     * Appends a batch and syncs it.
     *
     * @return the journal position of the batch, which occupies everything from there to {@link #end()}
     */
    public long append(List<JournalRecord> records) throws IOException {
        int length = 0;
        List<byte[]> parts = new ArrayList<>(1 + 2 * records.size());
        for (JournalRecord record : records) {
            length = Math.addExact(length, record.size());
            parts.add(record.header());
            parts.add(record.value());
        }
        long occupied = BatchFrame.occupied(length);
        if (end + occupied > current.limit()) {
            rotate(occupied);
        }
        long position = end;
        byte[] header = BatchFrame.header(parts, records.size(), position, position, lastChecksum);
        parts.addFirst(header);
        write(parts, position - current.base());
        file.force();
        lastChecksum = BatchFrame.read(ByteBuffer.wrap(header)).checksum();
        end += occupied;
        return position;
    }

    /** Pieces end with a page, because the system has to read an uncached page before it changes a part of it. */
    private void write(List<byte[]> parts, long offset) throws IOException {
        long at = offset;
        piece.clear().limit(PIECE_BYTES - (int) (offset % PAGE_BYTES));
        for (byte[] part : parts) {
            int from = 0;
            while (part.length - from > piece.remaining()) {
                int fitting = piece.remaining();
                file.write(piece.put(part, from, fitting).flip(), at);
                from += fitting;
                at += piece.limit();
                piece.clear();
            }
            piece.put(part, from, part.length - from);
        }
        file.write(piece.flip(), at);
    }

    private void rotate(long occupied) throws IOException {
        long size = Math.max(segmentBytes, roundUp(Segment.HEADER_BYTES + occupied));
        Segment next = new Segment(current.limit(), size, end, lastChecksum);
        if (isOverwritten()) {
            throw new IOException(current.name() + " was overwritten or truncated while it was in use");
        }
        file.close();
        file = activate(next);
        current = next;
        end = next.base() + Segment.HEADER_BYTES;
    }

    /** Turns a file into the next segment. Its header is durable before it gets the name of a segment. */
    private Disk.File activate(Segment next) throws IOException {
        String from = spares.take(next.size());
        Disk.File opened = disk.open(from, Disk.Access.WRITE).watched();
        opened.write(next.header(member), 0);
        opened.force();
        disk.rename(from, next.name());
        disk.syncDirectory();
        segments.add(next);
        return opened;
    }

    /** Releases the files that have no data from this position on; some of them are reused. */
    public void dropBelow(long position) throws IOException {
        Segment dropped;
        while ((dropped = segments.removeFirstBelow(position)) != null) {
            spares.recycle(dropped);
        }
    }

    /** Prepares the next segment, if none is ready. */
    public void prepareSpare() throws IOException {
        spares.prepare();
    }

    private static long roundUp(long bytes) {
        return (bytes + Segment.HEADER_BYTES - 1) / Segment.HEADER_BYTES * Segment.HEADER_BYTES;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
