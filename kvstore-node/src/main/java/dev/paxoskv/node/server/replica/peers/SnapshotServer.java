package dev.paxoskv.node.server.replica.peers;

import dev.paxoskv.node.data.snapshot.FrameSource;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.concurrent.CompletableFuture;

/** Provides snapshots of this node's state to other members. */
public interface SnapshotServer {

    /**
     * Returns a snapshot for a member. Thread-safe; does not block.
     *
     * @param peer the member
     * @param capture the capture to continue with; 0 for a new one
     * @return the snapshot, which the caller closes; fails with a {@link SnapshotUnavailableException}
     */
    CompletableFuture<FrameSource> open(MemberId peer, long capture);

    /** The snapshot is not available, permanently or at the moment. */
    final class SnapshotUnavailableException extends RuntimeException {
        private final boolean gone;

        /**
         * Creates the exception.
         *
         * @param gone whether the requested capture no longer exists; else there are too many transfers at the moment
         * @param message the reason
         */
        public SnapshotUnavailableException(boolean gone, String message) {
            super(message, null, false, false);
            this.gone = gone;
        }

        /** Returns whether the requested capture no longer exists. */
        public boolean isGone() {
            return gone;
        }
    }
}
