package dev.paxoskv.node.server.replica.peers;

import java.nio.ByteBuffer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The incoming frames of another member's snapshot. The sender waits for the receiver, so few frames are in flight. One
 * thread takes the frames; any thread may close.
 */
public interface SnapshotPull extends AutoCloseable {

    /**
     * Returns the next frame, unverified.
     *
     * @param patience the timeout
     * @return the frame; null after the timeout
     * @throws SnapshotPullException if no more frames will arrive
     * @throws InterruptedException if the thread is interrupted
     */
    @Nullable ByteBuffer next(Duration patience) throws SnapshotPullException, InterruptedException;

    /** Lets a later frame overwrite one that nobody reads any more. Thread-safe. */
    default void recycle(ByteBuffer frame) {}

    /** Cancels the transfer. */
    @Override
    void close();
}
