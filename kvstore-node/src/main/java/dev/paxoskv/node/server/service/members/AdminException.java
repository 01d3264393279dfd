package dev.paxoskv.node.server.service.members;

/**
 * An administrator's request that was rejected before it reached the cluster. Nothing was changed. The message says what to
 * do.
 *
 * <p>Has no stack trace: it is a response, not a bug.
 */
public final class AdminException extends RuntimeException {
    private final Kind kind;

    /** Why the request was rejected. */
    public enum Kind {
        /** The request is invalid. */
        INVALID,
        /** The node that the request names does not respond. */
        NODE_UNREACHABLE,
        /** The node has a different id than the request says, or belongs to another cluster. */
        NODE_MISMATCH,
        /** The cluster could lose its quorum by the change. */
        QUORUM_AT_RISK
    }

    /**
     * Creates the exception.
     *
     * @param kind the reason
     * @param message what is wrong and what to do about it
     */
    public AdminException(Kind kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }

    /** Why the request was rejected. */
    public Kind kind() {
        return kind;
    }
}
