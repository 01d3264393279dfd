package dev.paxoskv.node.server.transport;

import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.formation.MemberLocations;
import dev.paxoskv.node.paxos.formation.MemberLocations.Claim;
import dev.paxoskv.node.paxos.formation.MemberLocations.Origin;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Advice;
import dev.paxoskv.node.paxos.standing.Exclusion.Cause;
import dev.paxoskv.node.paxos.standing.Standing;
import dev.paxoskv.node.server.replica.peers.PeerReports;
import dev.paxoskv.node.server.transport.Admission.Denied;
import dev.paxoskv.peer.v1.ConnectReply;
import dev.paxoskv.peer.v1.ConnectReply.Reason;
import dev.paxoskv.peer.v1.Handshake;
import dev.paxoskv.peer.v1.Instance;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks the process at the other end of a handshake: applies {@link MemberLocations}, and passes the evidence of members to
 * the {@link SharedStanding}. Thread-safe.
 */
final class PeerIdentities {
    private static final int MAX_SUSPECTS = 64;
    private static final int MAX_ADDRESS_LENGTH = 300;
    private static final int MAX_TEXT_LENGTH = 1500;

    /** Within this many probes, a connection to a process that has ended fails, and its successor is called. */
    private static final int PROBES_TO_VERIFY = 6;

    private final LocalMember self;
    private final SharedStanding standing;
    private final TransportListener listener;
    private final long verificationNanos;
    private final MemberLocations locations = new MemberLocations();

    /** When each process was first rejected. */
    private final SequencedMap<Claim, Long> suspects = new LinkedHashMap<>();

    /** The peers that are no guests. */
    private Set<MemberId> members = Set.of();

    PeerIdentities(LocalMember self, SharedStanding standing, TransportOptions options, TransportListener listener) {
        this.self = self;
        this.standing = standing;
        this.listener = listener;
        verificationNanos = PROBES_TO_VERIFY * options.probeInterval().toNanos();
    }

    SharedStanding standing() {
        return standing;
    }

    /** Describes this process to a peer. */
    Instance instanceFor(MemberId peer) {
        return Instance.newBuilder()
                .setProcess(standing.process())
                .setStartedAt(self.address())
                .setRolledBack(standing.isRolledBack())
                .setOutvoted(standing.outvotedBy().isPresent())
                .addAllMarks(standing.marksOf(peer))
                .addAllDigests(standing.digestsFor(peer))
                .build();
    }

    /**
     * Returns why a caller of this cluster is rejected; empty if it is not.
     *
     * @param listed the member's address in the configuration; empty for a guest
     */
    synchronized Optional<Denied> checkCaller(Handshake hello, Caller caller, Optional<String> listed) {
        MemberId from = new MemberId(hello.getFromMember());
        InetAddress origin = caller.address() instanceof InetSocketAddress socket ? socket.getAddress() : null;
        if (listed.isPresent()) {
            Claim claim = claim(from, hello.getInstance(), origin, listed.get());
            if (!locations.isMember(claim, listed.get())) {
                return Optional.of(elsewhere(claim, origin, listed.get()));
            }
            suspects.remove(claim);
            standing.met(from, hello.getInstance());
        } else if (!standing.isRolledBack() && standing.isContradictedBy(hello.getInstance())) {
            return Optional.of(new Denied(
                    Reason.REASON_UNKNOWN_MEMBER,
                    "the configuration that " + self.name() + " knows has no member " + from
                            + ", and the two have different histories"));
        }
        if (hello.getInstance().getRolledBack()) {
            listener.rejected(Cause.ROLLED_BACK);
            return Optional.of(new Denied(Reason.REASON_ROLLED_BACK, Advice.factOfRollback(from)));
        }
        return standing.separationFrom(from);
    }

    /** Whether a caller may tell this node of a new address. A copy must not draw it away from a member that still answers. */
    synchronized boolean mayMove(MemberId member, Instance caller) {
        return !caller.getRolledBack() && !locations.isOccupied(member, caller.getProcess());
    }

    private Denied elsewhere(Claim claim, @Nullable InetAddress origin, String listed) {
        long now = System.nanoTime();
        long since = suspects.computeIfAbsent(claim, _ -> now);
        if (suspects.size() > MAX_SUSPECTS) {
            suspects.pollFirstEntry();
        }
        if (now - since < verificationNanos) {
            return new Denied(Reason.REASON_VERIFYING, self.name() + " is checking that the caller runs at " + listed);
        }
        listener.rejected(Cause.OTHER_ADDRESS);
        String advice = locations.isOccupied(claim.member(), claim.process())
                ? "The member itself still answers there, so stop the other node, which runs on a copy of its data directory"
                : "If it runs on a copy of the member's data directory, stop it. If the member has moved, run 'paxoskv"
                        + " member update " + claim.member() + " --peer HOST:PORT'";
        return new Denied(
                Reason.REASON_OTHER_ADDRESS,
                "member " + claim.member() + " has the peer address " + listed + ", but the node that calls from "
                        + (origin == null ? "an unknown host" : origin.getHostAddress()) + " with the address \""
                        + claim.address()
                        + "\" does not answer there. " + advice);
    }

    /**
     * Returns why this node must not use a stream that a peer has accepted; empty if it may.
     *
     * @param detour the IP address that was called; null for the peer's address
     */
    synchronized Optional<String> checkCallee(Peer peer, @Nullable InetAddress detour, Instance callee) {
        if (detour == null) {
            locations.answered(peer.member(), peer.address(), callee.getProcess());
        } else if (!locations.isMember(claim(peer.member(), callee, detour, peer.address()), peer.address())) {
            return Optional.of("the node there was started with another address");
        }
        if (members.contains(peer.member())) {
            locatedBy(peer.member(), callee);

        } else if (standing.isContradictedBy(callee)) {
            return Optional.of("it is no member, and has a different history");
        }
        Optional<String> separation = standing.separationFrom(peer.member()).map(Denied::text);
        if (separation.isEmpty()) {
            standing.report(now -> now.acceptedBy(peer.member()));
        }
        return separation;
    }

    private void locatedBy(MemberId member, Instance callee) {
        standing.met(member, callee);
        // only from an answer, because the handshake of a caller is checked again when it is outdated
        standing.report(now -> now.content().concedes(member, callee.getOutvoted()));
        standing.report(Standing::located);
    }

    /** A peer has rejected this node. That shows who answers at its address, so two nodes can verify each other. */
    synchronized void rejectedBy(Peer peer, @Nullable InetAddress detour, ConnectReply.Rejected rejected) {
        if (detour == null && rejected.hasInstance()) {
            locations.answered(
                    peer.member(), peer.address(), rejected.getInstance().getProcess());
            if (!members.contains(peer.member())) {
                return;
            }
            if (rejected.getReason() == Reason.REASON_OTHER_ADDRESS) {
                standing.report(now -> now.displaced(Handshakes.printable(rejected.getText(), MAX_TEXT_LENGTH)));
            } else if (rejected.getReason() != Reason.REASON_VERIFYING) {
                locatedBy(peer.member(), rejected.getInstance());
            }
        }
    }

    /** Explains a peer's rejection in a few words, for the status of that peer; empty if it is an ordinary one. */
    Optional<String> summarize(Reason rejection) {
        if (rejection == Reason.REASON_OTHER_ADDRESS) {
            return Optional.of("it knows " + self.name() + " by another address, and rejects this node as a copy");
        }
        if (rejection == Reason.REASON_DIVERGED) {
            return Optional.of(PeerReports.OTHER_DATA + " from that of " + self.name());
        }
        if (rejection == Reason.REASON_OTHER_CLUSTER) {
            return Optional.of(PeerReports.OTHER_CLUSTER);
        }
        String directory = standing.isRolledBack() ? "the data directory of " + self.name() : "its data directory";
        return rejection == Reason.REASON_ROLLED_BACK ? Optional.of(directory + " was rolled back") : Optional.empty();
    }

    synchronized void disconnected(MemberId peer) {
        locations.disconnected(peer);
        standing.report(now -> now.disconnected(peer));
    }

    synchronized void peers(Collection<MemberId> peers, KnownPeers known) {
        locations.retain(peers);
        members = peers.stream().filter(peer -> known.member(peer).isPresent()).collect(Collectors.toSet());
        standing.report(now -> {
            now.journal().removed(known.book().removed());
            now.configured(known.newest().configurations());
        });
    }

    private static Claim claim(MemberId member, Instance instance, @Nullable InetAddress origin, String listed) {
        return new Claim(
                member,
                instance.getProcess(),
                Handshakes.printable(instance.getStartedAt(), MAX_ADDRESS_LENGTH),
                compare(origin, ListedPeer.host(listed)));
    }

    /** Never asks DNS. Connections between loopback addresses may come from any of them. */
    static Origin compare(@Nullable InetAddress origin, String host) {
        if (origin == null) {
            return Origin.UNKNOWN;
        }
        if (Hosts.same(host, "localhost")) {
            return origin.isLoopbackAddress() ? Origin.SAME_HOST : Origin.OTHER_HOST;
        }
        try {
            InetAddress listed = InetAddress.ofLiteral(host);
            if (listed.equals(origin)) {
                return Origin.SAME_HOST;
            }
            return listed.isLoopbackAddress() && origin.isLoopbackAddress() ? Origin.UNKNOWN : Origin.OTHER_HOST;
        } catch (IllegalArgumentException aName) {
            return Origin.UNKNOWN;
        }
    }
}
