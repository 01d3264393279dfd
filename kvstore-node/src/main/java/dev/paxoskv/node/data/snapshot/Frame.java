package dev.paxoskv.node.data.snapshot;

/**
 * A part of a snapshot that is sent, verified and stored as a whole.
 *
 * @param rope the stored and sent frame, with its checksum; at most {@link #MAX_BYTES}
 * @param next the position of the next frame
 */
public record Frame(Rope rope, FramePosition next) {

    /** The target size of a frame; its last entry may exceed it. */
    static final int FULL_BYTES = 256 << 10;

    /** The maximum size of a frame, with room for the largest value. Sources fail above it, and readers reject it. */
    public static final int MAX_BYTES = 12 << 20;

    /** Returns a copy of the frame in one array. */
    public byte[] bytes() {
        return rope.toArray();
    }
}
