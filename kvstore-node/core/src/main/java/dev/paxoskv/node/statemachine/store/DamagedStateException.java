package dev.paxoskv.node.statemachine.store;

/** Stored data failed its checksum, or is being replaced by a snapshot. Other members have a good copy. */
public final class DamagedStateException extends RuntimeException {
    /** Creates the exception with the damaged part. */
    public DamagedStateException(String message) {
        super(message);
    }
}
