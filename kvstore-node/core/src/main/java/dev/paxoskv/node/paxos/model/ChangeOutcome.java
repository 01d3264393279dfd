package dev.paxoskv.node.paxos.model;

/** The outcome of a {@link Change}, or of a leadership transfer. */
public sealed interface ChangeOutcome {

    /**
     * The configuration is chosen, or the leadership was transferred.
     *
     * @param epoch the current epoch of the cluster's configuration
     * @param slot the slot of that configuration; 0 for the genesis
     */
    record Done(long epoch, long slot) implements ChangeOutcome {}

    /**
     * The request was rejected and had no effect.
     *
     * @param reason the reason for programs
     * @param text the reason for people, and what to do about it
     */
    record Rejected(Reason reason, String text) implements ChangeOutcome {

        /** The rejection of a change that was meant for another configuration. */
        public static Rejected epochMoved(long epoch, long expectedEpoch) {
            return new Rejected(
                    Reason.EPOCH_MOVED,
                    "the configuration is at epoch " + epoch + ", not " + expectedEpoch
                            + ": read it again, and retry if the change is still wanted");
        }
    }

    /** The request may have taken effect, or may still do so: check the configuration's epoch. */
    record Unknown() implements ChangeOutcome {}

    /** Why a change is rejected. Members send these names to each other, so the names must not change. */
    enum Reason {
        /** No leader was reached, or it does not know yet what was chosen before its election. */
        NOT_LEADER,
        /** The configuration has changed since the caller read it. */
        EPOCH_MOVED,
        /** The previous change is not settled, or the leadership is being transferred. */
        BUSY,
        /** The member does not exist. */
        NO_SUCH_MEMBER,
        /** There is already a member with this id or name. */
        ALREADY_MEMBER,
        /** The member was removed, and its id is never used again. */
        REMOVED_MEMBER,
        /** The member is not a learner. */
        NOT_A_LEARNER,
        /** The learner lacks too much of the log, or is not reachable. */
        NOT_CAUGHT_UP,
        /** A cluster needs at least one voter. */
        LAST_VOTER,
        /** Too few of the remaining voters are reachable and have caught up. */
        UNSAFE,
        /** The member is the leader, which must transfer its leadership first. */
        IS_LEADER,
        /** The cluster has not reached the feature level for this yet. */
        FEATURE_LEVEL,
        /** The member cannot become the leader. */
        BAD_TARGET,
        /** The new leader did not start in time. */
        TIMED_OUT,
        /** A limit was reached. */
        TOO_MANY_MEMBERS,
        /** The member is not a voter. */
        NOT_A_VOTER
    }
}
