package dev.paxoskv.node.server.replica.peers;

/** The transfer of a snapshot ended early. */
public final class SnapshotPullException extends Exception {
    private final boolean resumable;

    /**
     * Creates the exception.
     *
     * @param resumable whether the same member may be able to continue the transfer
     * @param message the reason
     */
    public SnapshotPullException(boolean resumable, String message) {
        super(message, null, false, false);
        this.resumable = resumable;
    }

    /** Returns whether the same member may be able to continue the transfer, for example after a lost connection. */
    public boolean isResumable() {
        return resumable;
    }
}
