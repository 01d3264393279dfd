package dev.paxoskv.node.server.replica.peers;

import dev.paxoskv.node.data.snapshot.FramePosition;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.MemberId;

/** The network functions for a member. Thread-safe. */
public interface PeerNetwork {

    /** Sends a message to another member without blocking, or drops it. */
    void send(Envelope envelope);

    /**
     * Requests a snapshot of another member's state. Does not block.
     *
     * @param from the member
     * @param capture the capture to continue with; 0 for a new one
     * @param position the position of the first requested frame
     * @return the incoming frames; the caller closes it
     * @throws SnapshotPullException if the member is unreachable
     */
    SnapshotPull pullSnapshot(MemberId from, long capture, FramePosition position) throws SnapshotPullException;
}
