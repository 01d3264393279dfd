package dev.paxoskv.node.transport;

/**
 * Why a node with the data directory of a member stays out of the cluster.
 *
 * @param text the reason for people, and what to do about it
 */
public record Exclusion(Cause cause, String text) {

    /** The reason for programs. */
    public enum Cause {
        /** It does not run at the member's address. */
        OTHER_ADDRESS,
        /** Its directory lacks data that the member had on disk. */
        ROLLED_BACK,
        /** It has founded a cluster in place of a member of another one. */
        SECOND_CLUSTER
    }
}
