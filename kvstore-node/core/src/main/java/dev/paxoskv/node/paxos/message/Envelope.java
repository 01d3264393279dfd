package dev.paxoskv.node.paxos.message;

import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.MemberId;

/**
 * A message with its sender and receiver. Receivers drop envelopes of another cluster, for another member, or from unknown
 * senders.
 *
 * @param cluster the sender's cluster
 * @param from the sender
 * @param to the receiver; the sender itself for a message between its own roles that had to wait for the disk
 * @param version the newest protocol version that both ends support
 * @param message the message
 */
public record Envelope(ClusterId cluster, MemberId from, MemberId to, int version, Message message) {

    /** The protocol version of this build. */
    public static final int PROTOCOL_VERSION = FeatureLevel.newest().number();

    /**
     * The oldest protocol version that a peer may have. The handshake rejects older ones, so a cluster can rise to this feature
     * level without asking the members that are down.
     */
    public static final int OLDEST_VERSION = FeatureLevel.CLIENT_SESSIONS.number();
}
