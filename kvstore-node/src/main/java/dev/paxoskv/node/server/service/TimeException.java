package dev.paxoskv.node.server.service;

/** The store has no state for a time. The message is for the client. */
public final class TimeException extends RuntimeException {

    /** The reason. */
    public enum Kind {
        /** The time is before the compacted revision. */
        TOO_EARLY,
        /** The point is before all that was recorded. The message says why. */
        BEFORE_START,
        /** The time has not come yet. */
        FUTURE,
        /** The start of a period is after its end. */
        BACKWARDS,
        /** The recorded times do not tell. */
        UNKNOWN
    }

    private final Kind kind;

    /** An error of this kind, with a text for the client. */
    public TimeException(Kind kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
