package dev.paxoskv.node.data.storage.mvstore.journal;

import dev.paxoskv.node.data.storage.StorageListener;
import dev.paxoskv.node.data.storage.mvstore.disk.Damage;
import dev.paxoskv.node.data.storage.mvstore.disk.Disk;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a journal after a start, up to the first invalid batch. There are two kinds of invalid batches. The first is the
 * tail that was being written when the power failed: it was never acknowledged, and is removed. The second is damage, if
 * there is evidence that the batch had been synced. The evidence is a later batch that says so, a later file, or the
 * checkpoint.
 *
 * <p>Damage to the very last synced batch leaves no evidence, and looks like the tail.
 *
 * <p>A damaged file is skipped if the state of the checkpoint contains all of its entries. Then the files before it must
 * not be used either: a lost record may have replaced an entry in them.
 */
public final class JournalScan {
    private static final int SEARCH_WINDOW_BYTES = 1 << 16;
    private static final int PIECE_BYTES = 1 << 20;

    private final Disk disk;
    private final long member;
    private final long mark;
    private final long unapplied;
    private final StorageListener listener;
    private final Segments segments = new Segments();
    private long intactFrom;
    private long end;
    private int lastChecksum;
    private @Nullable ByteBuffer lastBatch;

    /**
     * Creates a scan of the journal in this directory.
     *
     * @param mark the journal position of the checkpoint
     * @param unapplied the position from which on the journal has entries that the state of the checkpoint does not have
     * @param listener receives the damage in files that are skipped
     */
    public JournalScan(Disk disk, long member, long mark, long unapplied, StorageListener listener) {
        this.disk = disk;
        this.member = member;
        this.mark = mark;
        this.unapplied = unapplied;
        this.listener = listener;
    }

    /** Reads everything, and passes on the records with their positions, in order. Changes nothing. */
    public void replay(ObjLongConsumer<JournalRecord> sink) throws IOException {
        findSegments();
        end = mark;
        Segment previous = null;
        for (Segment segment : segments.all()) {
            if (previous != null && end < segment.previousEnd()) {
                skip(previous, segment.base());
            }
            lastChecksum = segment.previousChecksum();
            scanIfNeeded(segment, sink);
            previous = segment;
        }
    }

    /** Reads a file. A sector that the disk cannot read counts as damaged, if the file can be skipped. */
    private void scanIfNeeded(Segment segment, ObjLongConsumer<JournalRecord> sink) throws IOException {
        boolean isLast = segment.equals(segments.last());
        try {
            scan(segment, isLast, sink);
        } catch (IOException unreadable) {
            if (isLast || segment.limit() > unapplied) {
                throw unreadable;
            }
            end = segment.base();
        }
    }

    private void skip(Segment file, long next) throws IOException {
        if (next > unapplied) {
            throw damaged(file, end, "synced batches cannot be read");
        }
        listener.fileDamaged(disk.path(file.name()), end - file.base(), false);
        intactFrom = next;
    }

    /** The journal position after the last skipped file; 0 if there is none. Earlier records must not be used. */
    public long intactFrom() {
        return intactFrom;
    }

    /** The files, oldest first. */
    public Segments segments() {
        return segments;
    }

    /** The journal position after the last valid batch. */
    public long end() {
        return end;
    }

    /** The checksum of the last valid batch; 0 if there is none. */
    int lastChecksum() {
        return lastChecksum;
    }

    /**
     * The last valid batch with its header; null if there is none. It ends at {@link #end()}, except for its padding.
     *
     * <p>It may not be durable: if the node was killed before the sync, or the sync failed, it was read from the page cache.
     */
    @Nullable ByteBuffer lastBatch() {
        return lastBatch == null ? null : lastBatch.rewind();
    }

    /** Finds the newest run of files without a gap. The files before a gap were being removed. */
    private void findSegments() throws IOException {
        List<Segment> found = new ArrayList<>();
        for (String name : disk.list()) {
            if (Segment.isName(name)) {
                found.add(Segment.read(disk, name, member));
            }
        }
        found.sort(Comparator.comparingLong(Segment::base).reversed());
        for (Segment segment : found) {
            if (!segments.isEmpty() && segment.limit() != segments.first().base()) {
                break;
            }
            segments.add(segment);
        }
        if (segments.isEmpty()
                ? mark != 0
                : unapplied < segments.first().base() || mark > segments.last().limit()) {
            throw Damage.in(
                    disk.path("journal-*"),
                    "the checkpoint needs the journal from position " + unapplied
                            + " on, but it is missing; existing segments: " + segments.all(),
                    null);
        }
    }

    private void scan(Segment segment, boolean last, ObjLongConsumer<JournalRecord> sink) throws IOException {
        try (Disk.File opened = disk.open(segment.name(), Disk.Access.READ)) {
            PieceReader file = new PieceReader(opened, segment.size(), PIECE_BYTES);
            long offset = Segment.HEADER_BYTES;
            ByteBuffer batch;
            while ((batch = readBatch(file, segment, offset, lastChecksum)) != null) {
                BatchFrame frame = BatchFrame.read(batch);
                deliver(batch, frame, segment, offset, sink);
                lastChecksum = frame.checksum();
                lastBatch = batch;
                file.keep();
                offset += BatchFrame.occupied(frame.length());
            }
            end = segment.base() + offset;
            if (last && (end < mark || laterBatchProvesSynced(opened, segment, offset))) {
                throw damaged(segment, end, "a synced batch cannot be read");
            }
        }
    }

    /** Returns the batch at this offset, or null if there is no valid one that continues the journal. */
    private static @Nullable ByteBuffer readBatch(
            PieceReader file, Segment segment, long offset, @Nullable Integer previousChecksum) throws IOException {
        if (offset + BatchFrame.HEADER_BYTES > segment.size()) {
            return null;
        }
        ByteBuffer header = file.read(offset, BatchFrame.HEADER_BYTES);
        if (!BatchFrame.beginsAt(header, 0, segment.base() + offset)) {
            return null;
        }
        BatchFrame frame = BatchFrame.read(header);
        if (frame.length() < 0 || offset + BatchFrame.HEADER_BYTES + frame.length() > segment.size()) {
            return null;
        }
        if (previousChecksum != null && frame.previousChecksum() != previousChecksum) {
            return null;
        }
        ByteBuffer batch = file.read(offset, BatchFrame.HEADER_BYTES + frame.length());
        return frame.isIntact(batch) ? batch : null;
    }

    private void deliver(
            ByteBuffer batch, BatchFrame frame, Segment segment, long offset, ObjLongConsumer<JournalRecord> sink) {
        batch.position(BatchFrame.HEADER_BYTES);
        try {
            for (int i = 0; i < frame.count(); i++) {
                long position = frame.position() + batch.position();
                sink.accept(JournalRecord.read(batch), position);
            }
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw Damage.at(
                    disk.path(segment.name()), offset, "a batch with a valid checksum has invalid content: " + e);
        }
    }

    /** Looks for a valid batch after an invalid one that proves that the invalid one had been synced. */
    private static boolean laterBatchProvesSynced(Disk.File file, Segment segment, long badOffset) throws IOException {
        long bad = segment.base() + badOffset;
        PieceReader windows = new PieceReader(file, segment.size(), PIECE_BYTES);
        PieceReader batches = new PieceReader(file, segment.size(), 0);
        for (long from = badOffset; from < segment.size(); from += SEARCH_WINDOW_BYTES) {
            int length = (int) Math.min(SEARCH_WINDOW_BYTES + BatchFrame.HEADER_BYTES, segment.size() - from);
            ByteBuffer window = windows.read(from, length);
            int candidates = Math.min(SEARCH_WINDOW_BYTES, length - BatchFrame.HEADER_BYTES + 1);
            for (int at = 0; at < candidates; at += BatchFrame.ALIGNMENT) {
                if (BatchFrame.beginsAt(window, at, segment.base() + from + at)) {
                    ByteBuffer batch = readBatch(batches, segment, from + at, null);
                    if (batch != null && BatchFrame.read(batch).synced() > bad) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private RuntimeException damaged(Segment segment, long position, String what) throws IOException {
        long offset = position - segment.base();
        return Damage.at(disk.path(segment.name()), offset, what + "; " + slotsAt(segment, offset));
    }

    /** Describes the slots of an invalid batch, as far as they can be read. */
    private String slotsAt(Segment segment, long offset) throws IOException {
        int length = (int) Math.min(SEARCH_WINDOW_BYTES, segment.size() - offset);
        ByteBuffer batch = ByteBuffer.allocate(length);
        try (Disk.File file = disk.open(segment.name(), Disk.Access.READ)) {
            file.read(batch, offset);
        }
        if (length < BatchFrame.HEADER_BYTES || !BatchFrame.beginsAt(batch, 0, segment.base() + offset)) {
            return "its log entries are unknown";
        }
        batch.position(BatchFrame.HEADER_BYTES);
        try {
            JournalRecord record;
            do {
                record = JournalRecord.read(batch);
            } while (record.slot() == 0);
            return "its first log index seems to be " + record.slot();
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            return "its log entries cannot be read";
        }
    }
}
