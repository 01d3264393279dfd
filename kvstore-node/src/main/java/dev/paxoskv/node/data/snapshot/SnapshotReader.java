package dev.paxoskv.node.data.snapshot;

import dev.paxoskv.node.data.storage.versions.ReceivedBlock;
import dev.paxoskv.node.statemachine.store.BorrowedVersion;
import dev.paxoskv.node.statemachine.store.Keys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a snapshot frame by frame and verifies it. Checks the checksum, the capture and the position of each frame, and
 * the order of the entries. At the end, checks that nothing is missing. Keeps no data, so an interrupted transfer can
 * continue at {@link #position()} with the same reader.
 *
 * <p>Used by one thread. A rejected frame does not change the reader, so the frame can be requested again.
 */
public final class SnapshotReader {
    private final SnapshotSink sink;
    private FramePosition position = FramePosition.START;
    private @Nullable SnapshotHeader header;
    private byte @Nullable [] lastKey;
    private long lastRevision;
    private int lastSubRevision = -1;
    private long live;
    private long entries;
    private long sessionBytes;

    /**
     * Creates a reader at the start of a snapshot.
     *
     * @param sink receives the content
     */
    public SnapshotReader(SnapshotSink sink) {
        this.sink = sink;
    }

    /** The position of the next frame. */
    public FramePosition position() {
        return position;
    }

    /** Whether the last frame was read, so that the snapshot is complete and correct. */
    public boolean isComplete() {
        return position.isEnd();
    }

    /**
     * The header of the snapshot.
     *
     * @throws IllegalStateException before the first frame was read
     */
    public SnapshotHeader header() {
        if (header == null) {
            throw new IllegalStateException("the header has not been read yet");
        }
        return header;
    }

    /** The number of versions read so far. */
    public long entries() {
        return entries;
    }

    /**
     * Reads the frame at {@link #position()}.
     *
     * @param frame the whole frame
     * @throws SnapshotException if it is damaged or a different one. The sink received nothing of it then, unless the
     *     checksum was correct and the content was not
     */
    public void accept(byte[] frame) {
        accept(ByteBuffer.wrap(frame));
    }

    /** The same for the remaining bytes of a buffer. The values that the sink gets are parts of it. */
    public void accept(ByteBuffer frame) {
        long capture = header == null ? 0 : header.capture();
        FrameInput in = new FrameInput(
                FrameCodec.unwrap(capture, position.index(), position.section(), frame), position.index());
        position = switch (position.section()) {
            case HEADER -> begin(in);
            case LIVE, HISTORY, CHANGES, BLOCKS -> entries(in);
            case SESSIONS -> sessions(in);
            case TRAILER -> end(in);
            case END -> throw new SnapshotException("a frame after the last one");
        };
    }

    private FramePosition begin(FrameInput in) {
        SnapshotHeader read = HeaderCodec.read(in);
        sink.begin(read);
        header = read;
        return position.thenNextSection(header().format());
    }

    private FramePosition entries(FrameInput in) {
        FramePosition next = next(in);
        List<List<BorrowedVersion>> groups = new ArrayList<>();
        for (int left = in.getInt(); left > 0; ) {
            if (isAtBlock(in)) {
                groups.add(block(in));
                left--;
            } else {
                groups.add(singleVersions(in, left));
                left -= groups.getLast().size();
            }
        }
        in.requireEnd();
        for (List<BorrowedVersion> versions : groups) {
            live += position.section() == Section.LIVE ? versions.size() : 0;
            entries += versions.size();
            sink.versions(versions);
        }
        if (next.section() != position.section()) {
            lastKey = null;
        }
        return next;
    }

    private boolean isAtBlock(FrameInput in) {
        return position.section() == Section.BLOCKS && in.isAtBlock();
    }

    private ReceivedBlock block(FrameInput in) {
        ReceivedBlock block = in.getBlock();
        for (int i = 0; i < block.size(); i++) {
            requireRevisionOrder(block.modRevision(i), block.subRevision(i));
        }
        return block;
    }

    /** Reads up to the next block. */
    private List<BorrowedVersion> singleVersions(FrameInput in, int most) {
        List<BorrowedVersion> versions = new ArrayList<>();
        while (versions.size() < most && !isAtBlock(in)) {
            BorrowedVersion version = in.getVersion();
            long revision = version.numbers().modRevision();
            if (header().format() == SnapshotFormat.BY_KEY) {
                requireOrder(followsInKeyOrder(version.key(), revision), revision);
                lastKey = version.key();
            } else {
                requireRevisionOrder(revision, version.numbers().subRevision());
            }
            versions.add(version);
        }
        return versions;
    }

    private void requireRevisionOrder(long revision, int subRevision) {
        requireOrder(revision > lastRevision || (revision == lastRevision && subRevision > lastSubRevision), revision);
        lastSubRevision = subRevision;
    }

    private void requireOrder(boolean follows, long revision) {
        if (!follows || revision > header().revision()) {
            throw FrameCodec.damaged(position.index(), "entries out of order");
        }
        lastRevision = revision;
    }

    private boolean followsInKeyOrder(byte[] key, long revision) {
        int order = lastKey == null ? -1 : Keys.compare(lastKey, key);
        return order < 0 || (order == 0 && position.section() == Section.HISTORY && revision < lastRevision);
    }

    private FramePosition sessions(FrameInput in) {
        FramePosition next = next(in);
        byte[] part = in.getBytes(in.getInt());
        in.requireEnd();
        sessionBytes += part.length;
        sink.sessions(part);
        sink.authors(next.key());
        return next;
    }

    private FramePosition end(FrameInput in) {
        long keys = header().format() == SnapshotFormat.BY_KEY ? live : header().liveEntries();
        boolean all = in.getLong() == position.index()
                && in.getLong() == keys
                && in.getLong() == entries - keys
                && in.getLong() == sessionBytes;
        if (!all || in.remaining() != 0) {
            throw FrameCodec.damaged(position.index(), "counts that differ from the content before it");
        }
        return position.thenNextSection(header().format());
    }

    private FramePosition next(FrameInput in) {
        FramePosition next = FramePosition.decode(in.getBytes());
        boolean follows = next.index() == position.index() + 1
                && (next.section() == position.section()
                        || next.section() == header().format().after(position.section()));
        if (!follows) {
            throw FrameCodec.damaged(position.index(), "an invalid next section");
        }
        return next;
    }
}
