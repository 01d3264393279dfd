package dev.paxoskv.node.paxos.standing;

/**
 * The hash over all that a member has applied up to a slot. Two histories that differ at a slot differ at each later one.
 *
 * @param isTurn whether it also tells that a run of no-ops begins at this slot, or has ended before it
 */
public record Digest(long slot, long hash, boolean isTurn) {
    public Digest(long slot, long hash) {
        this(slot, hash, false);
    }
}
