package dev.paxoskv.node.snapshot;

/** A snapshot that cannot be used. The message says what is wrong with it and what to do. */
public final class SnapshotException extends RuntimeException {
    /** Creates the exception. */
    public SnapshotException(String message) {
        super(message);
    }

    /** Creates the exception with its cause. */
    public SnapshotException(String message, Throwable cause) {
        super(message, cause);
    }
}
