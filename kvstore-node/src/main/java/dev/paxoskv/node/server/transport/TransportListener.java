package dev.paxoskv.node.server.transport;

import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Exclusion;

/** Receives the events of the transport, for metrics. Called on its threads and on those of its callers; must not block. */
public interface TransportListener {

    /** Ignores all events. */
    TransportListener NONE = new TransportListener() {};

    /**
     * A frame was sent.
     *
     * @param messages the number of messages in it
     * @param bytes its size on the wire
     */
    default void sent(MemberId to, int messages, long bytes) {}

    /** A frame was received. */
    default void received(MemberId from, int messages, long bytes) {}

    /** Messages were dropped. */
    default void dropped(MemberId to, Drop reason, int messages) {}

    /** A peer accepted a stream. */
    default void connected(MemberId to) {}

    /** A stream to this peer, or an attempt to open one, ended. The transport retries. */
    default void disconnected(MemberId to, String reason) {}

    /** A caller was rejected, although it has the data directory of a member. */
    default void rejected(Exclusion.Cause cause) {}

    /** The round-trip time of a probe, in nanoseconds. */
    default void roundTrip(MemberId to, long nanos) {}

    /** Why messages were dropped. */
    enum Drop {
        /** There is no stream to the peer. */
        NOT_CONNECTED,
        /** The peer receives messages too slowly. */
        QUEUE_FULL,
        /** The message exceeds the maximum size of a frame. */
        TOO_LARGE,
        /** The address book does not have the peer. */
        UNKNOWN_PEER
    }
}
