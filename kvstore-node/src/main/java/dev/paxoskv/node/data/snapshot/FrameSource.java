package dev.paxoskv.node.data.snapshot;

/**
 * A snapshot that can be read frame by frame, from any position and repeatedly. It does not change: until it is closed, the
 * same position returns the same frame. Keeps no frame in memory.
 *
 * <p>Thread-safe. A read may wait for the disk, so call it on a thread that may block.
 */
public interface FrameSource extends AutoCloseable {

    /** The header of the snapshot. */
    SnapshotHeader header();

    /**
     * Returns the frame at a position.
     *
     * @throws IllegalStateException if the source is closed
     * @throws SnapshotException if there is no frame at this position
     */
    Frame read(FramePosition position);

    /** Releases the state as soon as no read is in progress, without waiting for that. Repeated calls have no effect. */
    @Override
    void close();
}
