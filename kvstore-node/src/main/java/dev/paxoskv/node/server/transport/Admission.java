package dev.paxoskv.node.server.transport;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Advice;
import dev.paxoskv.peer.v1.ConnectReply;
import dev.paxoskv.peer.v1.Handshake;

/** The result of a handshake's check: whether both ends have the expected identity and a common protocol version. */
sealed interface Admission {

    /**
     * The stream is accepted.
     *
     * @param version the protocol version for the stream
     */
    record Admitted(int version) implements Admission {}

    /**
     * The stream is rejected.
     *
     * @param reason the reason for programs
     * @param text the reason for people, and what to do about it
     */
    record Denied(ConnectReply.Reason reason, String text) implements Admission {}

    /**
     * Checks a caller's handshake.
     *
     * @param roomForGuests whether to accept a caller that is missing in the book. A lagging node must be able to
     *     receive messages of members that were added meanwhile
     */
    static Admission check(Handshake hello, LocalMember self, AddressBook book, boolean roomForGuests) {
        ClusterId cluster = new ClusterId(hello.getClusterId());
        MemberId from = new MemberId(hello.getFromMember());
        MemberId to = new MemberId(hello.getToMember());
        if (!cluster.equals(self.cluster())) {
            return new Denied(
                    ConnectReply.Reason.REASON_OTHER_CLUSTER,
                    self.name() + " belongs to cluster " + self.cluster() + ", the caller to cluster " + cluster
                            + ". Check the peer addresses, or start the wrong node with the data directory"
                            + " of its own cluster");
        }
        if (!to.equals(self.member())) {
            return new Denied(
                    ConnectReply.Reason.REASON_OTHER_MEMBER,
                    "the caller expects member " + to + " at this address, but it belongs to " + self.name()
                            + ", member " + self.member()
                            + ". The expected member may be down, or its address may lead to another node."
                            + " Check that it runs at its listed address");
        }
        if (from.equals(self.member())) {
            // the core would take its promises and votes for those of this node's disk
            return new Denied(
                    ConnectReply.Reason.REASON_OTHER_MEMBER,
                    "the caller has the member id of " + self.name() + " itself. Stop the caller");
        }
        if (book.removed().contains(from)) {
            return new Denied(ConnectReply.Reason.REASON_REMOVED_MEMBER, Advice.factOfRemoval(from));
        }
        if (book.peer(from).isEmpty() && !roomForGuests) {
            return new Denied(
                    ConnectReply.Reason.REASON_UNKNOWN_MEMBER,
                    "the configuration that " + self.name() + " knows has no member " + from
                            + ", and too many unknown members"
                            + " are connected. A member that was just added is accepted once this node has caught up;"
                            + " add any other member first");
        }
        return version(hello, self);
    }

    private static Admission version(Handshake hello, LocalMember self) {
        int version = Math.min(hello.getVersionMax(), Envelope.PROTOCOL_VERSION);
        if (hello.getVersionMin() < 1 || version < Math.max(hello.getVersionMin(), Envelope.OLDEST_VERSION)) {
            return new Denied(
                    ConnectReply.Reason.REASON_VERSION,
                    self.name() + " supports protocol versions " + Envelope.OLDEST_VERSION + " to "
                            + Envelope.PROTOCOL_VERSION + ", the caller " + hello.getVersionMin() + " to "
                            + hello.getVersionMax() + ". Upgrade the older node. A rolling upgrade cannot skip"
                            + " this many releases: go through release 0.5, or stop all members and start them with"
                            + " the newer version");
        }
        return new Admitted(version);
    }
}
