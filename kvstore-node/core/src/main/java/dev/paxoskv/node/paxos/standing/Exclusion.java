package dev.paxoskv.node.paxos.standing;

/**
 * Why a node serves no client.
 *
 * @param text the reason for people, and what to do about it
 * @param isFinal whether the cluster has no use for this process, and waiting cannot change that
 */
public record Exclusion(Cause cause, String text, boolean isFinal) {
    /** The reason for programs. */
    public enum Cause {
        /** It does not run at the member's address. */
        OTHER_ADDRESS,
        /** Its directory lacks data that the member had on disk. */
        ROLLED_BACK,
        /** Its clients could take its cluster for another one. */
        SECOND_CLUSTER,
        /** Its data differs from that of a member, and no majority has confirmed it. */
        DIVERGED,
        /** Files of its directory were deleted, moved or overwritten while it ran. */
        FILES_MISSING,
        /** Its cluster has removed it. */
        REMOVED,
        /** It has an empty directory, but the name or the address of a member. */
        WIPED,
        /** It has no cluster yet. */
        NOT_ADDED
    }
}
