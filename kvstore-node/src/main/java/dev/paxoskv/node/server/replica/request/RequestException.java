package dev.paxoskv.node.server.replica.request;

import org.jspecify.annotations.Nullable;

/**
 * A request that the cluster could not serve. The message says what to do.
 *
 * <p>Has no stack trace: it is a response, not a bug.
 */
public final class RequestException extends RuntimeException {
    private final Kind kind;
    private final @Nullable Limit limit;

    /**
     * Creates the exception.
     *
     * @param kind the kind of failure
     * @param message what is wrong and what to do about it
     */
    public RequestException(Kind kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
        limit = null;
    }

    /** A rejection at a limit. */
    public RequestException(Limit limit, String message) {
        super(message, null, false, false);
        kind = Kind.OVERLOADED;
        this.limit = limit;
    }

    /** The limit that has rejected the request; null for other failures. */
    public @Nullable Limit limit() {
        return limit;
    }

    /** The kind of failure. */
    public Kind kind() {
        return kind;
    }

    /** The kinds of failures. */
    public enum Kind {
        /** No leader was reached in time. The request had no effect. */
        NO_LEADER,
        /** A queue is full. The request had no effect. */
        OVERLOADED,
        /** The request timed out, and may still take effect. */
        UNKNOWN,
        /** This node is not serving: it is starting or stopping, or has no cluster. The request had no effect. */
        NOT_SERVING;

        /** Whether the request may have taken effect, or may still. */
        public boolean mayHaveTakenEffect() {
            return this == UNKNOWN;
        }
    }
}
