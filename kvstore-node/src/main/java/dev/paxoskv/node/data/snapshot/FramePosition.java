package dev.paxoskv.node.data.snapshot;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The position of a frame in a snapshot. A reader of a frame knows the position of the next one. It can continue there
 * later, over another connection, as long as the source is the same: {@link SnapshotHeader#capture()}.
 *
 * <p>Outside this package it is an opaque token; immutable.
 */
public final class FramePosition {

    /** The first frame, for a reader of this version. */
    public static final FramePosition START = startFor(SnapshotFormat.NEWEST);

    private static final int FIXED_BYTES = 2 * Long.BYTES + 1;

    private final long index;
    private final Section section;
    private final byte[] key;
    private final long number;

    /**
     * Creates a position.
     *
     * @param index the number of frames before it
     * @param section the section of the frame
     * @param key for versions by key, the key with which it starts; in the changes, the sub-revision; in the session table,
     *     the part of the authors that the frame before it carries
     * @param number in the history and the changes, the revision with which it starts; in the session table, the byte;
     *     at the start, the newest format of the reader, or 0
     */
    FramePosition(long index, Section section, byte[] key, long number) {
        this.index = index;
        this.section = section;
        this.key = key;
        this.number = number;
    }

    /** Returns the position of the first frame for a reader that knows no newer format than this one. */
    public static FramePosition startFor(SnapshotFormat newest) {
        return new FramePosition(0, Section.HEADER, new byte[0], newest.number());
    }

    /** The number of frames before this position. */
    public long index() {
        return index;
    }

    /** Whether this is after the last frame: the snapshot is complete. */
    public boolean isEnd() {
        return section == Section.END;
    }

    Section section() {
        return section;
    }

    byte[] key() {
        return key;
    }

    long number() {
        return number;
    }

    /** Returns a later position in the same section. */
    FramePosition then(byte[] nextKey, long nextNumber) {
        return new FramePosition(index + 1, section, nextKey, nextNumber);
    }

    /** Returns the start of the next section. */
    FramePosition thenNextSection(SnapshotFormat format) {
        Section next = format.after(section);
        return new FramePosition(index + 1, next, new byte[0], next == Section.HISTORY ? Long.MAX_VALUE : 0);
    }

    /** Returns a later position in the changes. */
    FramePosition thenChange(long revision, int subRevision) {
        return then(ByteBuffer.allocate(Integer.BYTES).putInt(subRevision).array(), revision);
    }

    /** In the changes, the sub-revision with which the frame starts. */
    int subRevision() {
        return key.length == Integer.BYTES ? ByteBuffer.wrap(key).getInt() : 0;
    }

    /** The binary format; its length is limited by that of the longest key. */
    public byte[] encoded() {
        return ByteBuffer.allocate(FIXED_BYTES + key.length)
                .putLong(index)
                .put(section.code())
                .putLong(number)
                .put(key)
                .array();
    }

    /**
     * Parses the binary format.
     *
     * @throws SnapshotException if it is invalid
     */
    public static FramePosition decode(byte[] encoded) {
        try {
            ByteBuffer in = ByteBuffer.wrap(encoded);
            long index = in.getLong();
            Section section = Section.of(in.get());
            long number = in.getLong();
            byte[] key = new byte[in.remaining()];
            in.get(key);
            if (index < 0 || number < 0) {
                throw new SnapshotException("a position in a snapshot has a negative number");
            }
            return new FramePosition(index, section, key, number);
        } catch (BufferUnderflowException tooShort) {
            throw new SnapshotException("a position in a snapshot is truncated", tooShort);
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof FramePosition that && Arrays.equals(encoded(), that.encoded());
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(encoded());
    }

    @Override
    public String toString() {
        return "frame " + index;
    }
}
