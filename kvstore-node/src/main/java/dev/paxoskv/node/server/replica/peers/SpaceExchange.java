package dev.paxoskv.node.server.replica.peers;

import dev.paxoskv.node.paxos.model.MemberId;

/**
 * Exchanges the state of the volumes between members. Members send it every second with the probes of their streams.
 * They also send it on a new stream, and before the next message after a volume becomes full or has space again. Called
 * on network threads; must not block.
 */
public interface SpaceExchange {

    /** Returns the state of this member's volume. */
    MemberSpace own();

    /** Receives the report of another member. */
    void heard(MemberId from, MemberSpace space);
}
