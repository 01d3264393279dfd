package dev.paxoskv.node.server.transport;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.peer.v1.Handshake;
import java.util.regex.Pattern;

/** Creates the handshakes with which a member introduces itself to a peer. */
final class Handshakes {
    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

    private Handshakes() {}

    /**
     * Returns this node's hello.
     *
     * @param self the identity of this node
     * @param ownAddress host:port for peers; empty if unknown
     * @param to the member that it expects to call
     */
    static Handshake hello(LocalMember self, String ownAddress, MemberId to) {
        return Handshake.newBuilder()
                .setClusterId(self.cluster().value())
                .setFromMember(self.member().value())
                .setToMember(to.value())
                .setVersionMin(Envelope.OLDEST_VERSION)
                .setVersionMax(Envelope.PROTOCOL_VERSION)
                .setName(self.name())
                .setPeerAddress(ownAddress)
                .build();
    }

    /** Returns a caller's text in a form that is safe for the log. */
    static String printable(String text, int maxLength) {
        return CONTROL.matcher(text.substring(0, Math.min(text.length(), maxLength)))
                .replaceAll("?");
    }
}
