package dev.paxoskv.node.data.snapshot;

/** A snapshot that cannot be used. The message says what is wrong with it and what to do. */
public final class SnapshotException extends RuntimeException {
    private static final String FOREIGN = "this is not a snapshot of PaxosKV";

    /** Creates the exception. */
    public SnapshotException(String message) {
        super(message);
    }

    /** Creates the exception with its cause. */
    public SnapshotException(String message, Throwable cause) {
        super(message, cause);
    }

    static SnapshotException foreign() {
        return new SnapshotException(FOREIGN);
    }

    /** Whether the data does not even begin like a snapshot of PaxosKV. */
    public boolean isForeign() {
        return FOREIGN.equals(getMessage());
    }
}
