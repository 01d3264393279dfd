package dev.paxoskv.node.data.recovery;

import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.MemberId;

/**
 * A cluster of one member that continues with the state of another cluster.
 *
 * @param genesis the genesis of the cluster
 * @param member its member
 * @param origin the source of the state
 */
public record Created(Genesis genesis, MemberId member, Origin origin) implements RestoreResult {
    /** The peer address of its member. */
    public String peerAddress() {
        return genesis.configuration().member(member).orElseThrow().peerAddress();
    }
}
