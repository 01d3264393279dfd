package dev.paxoskv.node.paxos.model;

/**
 * Why a member cannot make progress, while other members may. Its clients would be served sooner elsewhere. An obstacle only
 * moves requests that have had no effect, so a wrong one does not affect safety.
 *
 * @param cause the cause
 * @param lasting whether the member's state has been out of date for so long that its streams must end
 */
public record Obstacle(Cause cause, boolean lasting) {
    /** The causes of an obstacle. */
    public enum Cause {
        /** The member is opening or loading its data. */
        STARTING,
        /** It has not yet applied what it missed before its start, or copies the state of another member. */
        CATCHING_UP,
        /** It hears no leader, or leads and hears no majority. The other voters may have a quorum without it. */
        CUT_OFF,
        /** Its state stands still behind that of another member, and its disk does not respond. */
        HUNG_DISK,
        /** Its state stands still behind that of another member for another reason. */
        STANDSTILL,
        /** It follows a leader, but takes much longer to reach a majority than it did, and than another member does. */
        BAD_LINKS,
        /** It is shutting down. */
        STOPPING
    }
}
