package dev.paxoskv.node.paxos.formation;

/**
 * The progress of a node towards a cluster.
 *
 * @param phase for programs
 * @param text for people: what the node is waiting for, or what is wrong and what to do about it
 */
public record FormationStatus(Phase phase, String text) {

    /** The phase of the cluster formation. */
    public enum Phase {
        /** The node waits for other nodes or for an administrator. */
        WAITING,
        /** The nodes contradict each other; an operator must fix this. */
        MISMATCH,
        /** The node has found a cluster that must add it first. */
        JOINING,
        /** The node has found a cluster in which another data directory has its name or address. */
        TAKEN,
        /** The cluster counts this member's votes, but its disk has lost its promises. */
        REJECTED,
        /** The cluster has removed this member permanently. */
        REMOVED,
        /** The genesis is durable. */
        FORMED
    }
}
