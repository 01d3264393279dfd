package dev.paxoskv.node.server.replica.peers;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.MemberId;
import java.util.List;

/** Receives messages from peers, and events of their connections. */
@FunctionalInterface
public interface InboundHandler {

    /**
     * Receives messages of a peer that arrived together, in the order in which they were sent. Runs on a network thread, one
     * at a time for each peer. Must not block: nothing more is read until the call returns. The caller must hold no lock,
     * because the receiver may process the messages, and send others, on this thread.
     */
    void received(List<Envelope> envelopes);

    /**
     * The host of a peer refuses connections, so the peer's process has ended. Repeated with each attempt to connect. Runs on a
     * network thread; must not block.
     */
    default void connectionRefused(MemberId peer) {}
}
