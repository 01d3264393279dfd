package dev.paxoskv.node.statemachine.command;

/** The outcome of a command in the log. */
public sealed interface Outcome {

    /**
     * The command has its reply, which may be a {@link Reply.Failure}.
     *
     * @param repeated whether the command had been applied before: then nothing was changed, and the reply is the earlier
     *     one
     */
    record Applied(Reply reply, boolean repeated) implements Outcome {}

    /** The command was not applied, changed nothing, and has no reply. */
    record Rejected(Reason reason) implements Outcome {}

    /** Why a command was rejected. */
    enum Reason {
        /**
         * The session was never opened, or its member has a newer one. A command is only sent when its session is known to
         * be open. So it will never be applied, unless it was applied before.
         */
        UNKNOWN_SESSION,
        /**
         * The sender had declared that it needs the reply no longer: the reply is gone, and the command will never be
         * applied again.
         */
        BELOW_MARK,
        /**
         * The sequence is too far ahead of the mark ({@link Limits#maxKeptReplies()}). This is the only temporary rejection:
         * a copy of the command after a higher mark may still be applied. A sender with fewer concurrent commands never gets
         * it.
         */
        BEYOND_WINDOW,
        /** The member has a session of the same or a higher incarnation, or another member has one with this id. */
        STALE_INCARNATION,
        /** The number of members with a session has reached {@link Limits#maxSessions()}. */
        TOO_MANY_SESSIONS,
        /** The member was removed from the cluster, and can never open a session again. */
        MEMBER_REMOVED
    }
}
