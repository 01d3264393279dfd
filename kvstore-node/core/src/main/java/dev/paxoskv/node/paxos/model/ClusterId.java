package dev.paxoskv.node.paxos.model;

/**
 * The identity of a cluster: a random 64-bit number, created when the cluster is formed. Every message contains it, so that
 * members of different clusters never count each other's votes.
 *
 * @param value the number; {@code 0} is never a cluster
 */
public record ClusterId(long value) {

    /** Returns the number as 16 hexadecimal digits, as in all interfaces of PaxosKV. */
    @Override
    public String toString() {
        return String.format("%016x", value);
    }
}
