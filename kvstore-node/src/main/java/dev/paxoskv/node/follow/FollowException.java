package dev.paxoskv.node.follow;

import dev.paxoskv.node.etcdclient.StoreFailure;

/** Following, a comparison or a cut-over cannot continue. The message tells the administrator why, and what to do. */
public final class FollowException extends RuntimeException {
    /** The causes that callers tell apart. */
    public enum Kind {
        /** A setting is invalid. */
        INVALID,
        /** The state of a store does not allow the step. */
        CONFLICT,
        /** A store has not answered in time. A write may have taken effect. */
        UNAVAILABLE,
        /** Any other cause. */
        FAILED
    }

    private final Kind kind;

    public FollowException(Kind kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }

    /** Returns the exception for a call that is not repeated. */
    public static FollowException of(StoreFailure call) {
        return new FollowException(call.isTransient() ? Kind.UNAVAILABLE : Kind.FAILED, call.getMessage());
    }

    public Kind kind() {
        return kind;
    }
}
