package dev.paxoskv.node.simulation;

/**
 * A copy of a member's applied state for another member.
 *
 * @param source the member that it comes from
 * @param state the state that the receiver gets
 * @param hash the hash of the whole state at its source
 */
public record Snapshot(Node source, ReplicaState state, long hash) {

    /** The last slot that it covers. */
    public long slot() {
        return state.appliedSlot();
    }
}
