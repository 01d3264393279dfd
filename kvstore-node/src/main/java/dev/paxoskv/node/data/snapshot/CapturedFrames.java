package dev.paxoskv.node.data.snapshot;

import dev.paxoskv.node.statemachine.CapturedState;
import dev.paxoskv.node.statemachine.store.VersionCursor;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * The frames of a captured state. Each frame is created when it is requested, and depends only on its position.
 *
 * <p>The work for a frame is limited, not only its size, because a receiver gives up on a silent sender. So a frame can be
 * empty.
 */
public final class CapturedFrames implements FrameSource {

    /** The maximum number of compacted versions that a frame of the changes passes. */
    static final int MOST_SKIPPED = 16_384;

    /** The maximum size of the compacted values that a frame of the changes passes. */
    private static final int MOST_SKIPPED_BYTES = 4 << 20;

    /** A receiver that resumes sends a position back, in a first message that should be small. */
    private static final int AUTHOR_BYTES = 8 << 10;

    /** The number of readers that can share a capture without losing their cursors. Each keeps a block in memory. */
    static final int MOST_CURSORS = 4;

    /** The cursors that are on the first change of a frame. A new one would read two or more blocks again. */
    private final SequencedMap<FramePosition, VersionCursor> cursors = new LinkedHashMap<>();

    private final CapturedState state;
    private final SnapshotHeader header;
    private int readers;
    private boolean closed;

    /**
     * Creates the frames of a state.
     *
     * @param state the captured state; closed with this
     * @param header the header of the snapshot
     */
    public CapturedFrames(CapturedState state, SnapshotHeader header) {
        this.state = state;
        this.header = header;
    }

    @Override
    public SnapshotHeader header() {
        return header;
    }

    @Override
    public Frame read(FramePosition position) {
        beginRead();
        try {
            return create(position);
        } finally {
            endRead();
        }
    }

    private synchronized void beginRead() {
        if (closed) {
            throw new IllegalStateException("the snapshot is closed");
        }
        readers++;
    }

    private synchronized void endRead() {
        readers--;
        releaseIfUnused();
    }

    private Frame create(FramePosition position) {
        return switch (position.section()) {
            case HEADER -> headerFrame(position);
            case LIVE, HISTORY -> throw new SnapshotException("the position belongs to a snapshot of format 1");
            case CHANGES, BLOCKS -> changes(position);
            case SESSIONS -> sessions(position);
            case TRAILER -> trailer(position);
            case END -> throw new SnapshotException("there are no frames after the last one");
        };
    }

    private Frame headerFrame(FramePosition position) {
        FrameOutput out = new FrameOutput();
        SnapshotFormat format = SnapshotFormat.forReader(position.number());
        HeaderCodec.write(out, header, format);
        return new Frame(out.wrap(0, position), position.thenNextSection(format));
    }

    private Frame changes(FramePosition position) {
        VersionCursor kept = takeCursor(position);
        VersionCursor cursor =
                kept != null ? kept : state.view().scanChanges(position.number(), position.subRevision());
        FrameOutput entries = new FrameOutput();
        int count = 0;
        int skipped = 0;
        long skippedBytes = 0;
        for (boolean more = kept != null || cursor.next(); more; more = cursor.next()) {
            if (entries.size() >= Frame.FULL_BYTES || skipped == MOST_SKIPPED || skippedBytes >= MOST_SKIPPED_BYTES) {
                FramePosition next = position.thenChange(cursor.info().modRevision(), cursor.subRevision());
                keepCursor(next, cursor);
                return frame(position, next, count, entries);
            }
            byte[] block = position.section() == Section.BLOCKS ? cursor.takeBlock() : null;
            if (block != null) {
                entries.putBlock(block);
                count++;
            } else if (cursor.isCompacted()) {
                skipped++;
                skippedBytes += cursor.info().valueBytes();
            } else {
                entries.putVersion(cursor.key(), cursor.info(), cursor.subRevision(), cursor.value());
                count++;
            }
        }
        return frame(position, position.thenNextSection(header.format()), count, entries);
    }

    private synchronized @Nullable VersionCursor takeCursor(FramePosition position) {
        return cursors.remove(position);
    }

    private synchronized void keepCursor(FramePosition position, VersionCursor cursor) {
        cursors.put(position, cursor);
        if (cursors.size() > MOST_CURSORS) {
            cursors.pollFirstEntry();
        }
    }

    private Frame sessions(FramePosition position) {
        byte[] table = state.sessions();
        if (position.number() >= table.length) {
            return authors(position, position.number() - table.length);
        }
        int from = (int) position.number();
        int length = Math.min(Frame.FULL_BYTES, table.length - from);
        boolean last = from + length == table.length && state.authors().length == 0;
        FramePosition next =
                last ? position.thenNextSection(header.format()) : position.then(new byte[0], from + length);
        return frame(position, next, length, new FrameOutput().putBytes(table, from, length));
    }

    /**
     * The authors follow the tables, in the key of the next position. A section of their own would need a new
     * format.
     */
    private Frame authors(FramePosition position, long offset) {
        byte[] authors = state.authors();
        int from = (int) Math.min(offset, authors.length);
        byte[] part = Arrays.copyOfRange(authors, from, Math.min(from + AUTHOR_BYTES, authors.length));
        FramePosition next = part.length == 0
                ? position.thenNextSection(header.format())
                : position.then(part, position.number() + part.length);
        return frame(position, next, 0, new FrameOutput());
    }

    /** The result of creating a frame: its content, and the next position. */
    private Frame frame(FramePosition position, FramePosition next, int count, FrameOutput content) {
        FrameOutput out =
                new FrameOutput().putBytes(next.encoded()).putInt(count).putAll(content);
        return new Frame(out.wrap(header.capture(), position), next);
    }

    private Frame trailer(FramePosition position) {
        FrameOutput out = new FrameOutput()
                .putLong(position.index())
                .putLong(header.liveEntries())
                .putLong(header.historyEntries())
                .putLong(header.sessionBytes());
        return new Frame(out.wrap(header.capture(), position), position.thenNextSection(header.format()));
    }

    @Override
    public synchronized void close() {
        closed = true;
        releaseIfUnused();
    }

    private void releaseIfUnused() {
        if (closed && readers == 0) {
            cursors.clear();
            state.close();
        }
    }
}
