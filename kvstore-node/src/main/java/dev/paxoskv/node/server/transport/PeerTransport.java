package dev.paxoskv.node.server.transport;

import com.google.protobuf.ByteString;
import dev.paxoskv.node.data.peer.PeerChannels;
import dev.paxoskv.node.data.snapshot.FramePosition;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Standing;
import dev.paxoskv.node.server.replica.peers.InboundHandler;
import dev.paxoskv.node.server.replica.peers.MemberSpace;
import dev.paxoskv.node.server.replica.peers.PeerNetwork;
import dev.paxoskv.node.server.replica.peers.PeerReports;
import dev.paxoskv.node.server.replica.peers.RenewalBackup;
import dev.paxoskv.node.server.replica.peers.SnapshotPull;
import dev.paxoskv.node.server.replica.peers.SnapshotPullException;
import dev.paxoskv.node.server.replica.peers.SnapshotServer;
import dev.paxoskv.node.server.replica.peers.SpaceExchange;
import dev.paxoskv.node.server.replica.peers.TokenUses;
import dev.paxoskv.node.server.transport.TransportListener.Drop;
import dev.paxoskv.peer.v1.ConnectReply.Reason;
import dev.paxoskv.peer.v1.Handshake;
import dev.paxoskv.peer.v1.SnapshotRequest;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages between the members of a cluster.
 *
 * <p>Each node opens a stream to each peer for its own messages; responses arrive on the stream that the peer opened.
 * Messages can be lost (no connection, a full queue, a broken stream), and messages of different priority can overtake each
 * other. Messages are never changed, and always come from the member that they name.
 *
 * <p>Limits: {@link TransportOptions}. Thread-safe; {@link #send} never blocks, and never throws for an unreachable peer.
 */
public final class PeerTransport implements PeerNetwork, RenewalBackup, PeerReports {
    private static final Logger LOG = Logger.getLogger(PeerTransport.class);

    /** The maximum extra time of a stop, for messages that are still in transit. */
    private static final Duration STOP_SLACK = Duration.ofSeconds(1);

    private final LocalMember self;
    private final PeerEndpoint endpoint;
    private final PeerChannels channels;
    private final TransportOptions options;
    private final TransportListener listener;

    private final PeerIdentities identities;
    private final KnownPeers known;
    private final Map<MemberId, PeerLink> leaving = new HashMap<>();
    private @Nullable InboundStreams inbound;
    private @Nullable SnapshotStreams outboundSnapshots;
    private PeerLink.@Nullable Home home;
    private volatile Map<MemberId, PeerLink> links = Map.of();
    private final RenewalQuorum renewalQuorum;

    /**
     * Creates a transport without connections.
     *
     * @param self the identity of this node
     * @param book its peers
     * @param standing takes the evidence of its peers
     * @param endpoint the service on the peer port
     * @param channels creates the connections; the caller closes it after {@link #stop}
     * @param options limits and times
     * @param listener receives events for metrics
     */
    public PeerTransport(
            LocalMember self,
            AddressBook book,
            SharedStanding standing,
            PeerEndpoint endpoint,
            PeerChannels channels,
            TransportOptions options,
            TransportListener listener) {
        this.self = self;
        this.known = new KnownPeers(book);
        this.identities = new PeerIdentities(self, standing, options, listener);
        this.endpoint = endpoint;
        this.channels = channels;
        this.options = options;
        this.listener = listener;
        renewalQuorum = new RenewalQuorum(self.member());
    }

    /**
     * Accepts peers, and connects to them.
     *
     * @param handler receives messages
     * @param snapshots provides this node's state for peers that lag too far behind
     * @param space exchanges the state of the volumes with the peers
     */
    public synchronized void start(InboundHandler handler, SnapshotServer snapshots, SpaceExchange space) {
        if (inbound != null) {
            throw new IllegalStateException("the transport is already started");
        }
        Wiring wiring = new Wiring(handler, space);
        inbound = new InboundStreams(self, known.book(), options, listener, handler, wiring, System::nanoTime);
        home = wiring;
        endpoint.serveStreams(inbound);
        SnapshotStreams sending = new SnapshotStreams(inbound, snapshots, identities.standing());
        outboundSnapshots = sending;
        endpoint.serveSnapshots(sending);
        connect();
    }

    /**
     * Sends a message, or drops it.
     *
     * @throws IllegalArgumentException if its sender is not this member, or its receiver is: a node's messages to itself do
     *     not use the transport
     */
    @Override
    public void send(Envelope envelope) {
        if (!envelope.from().equals(self.member()) || envelope.to().equals(self.member())) {
            throw new IllegalArgumentException("this message cannot be sent over the network: " + envelope);
        }
        PeerLink link = links.get(envelope.to());
        if (link == null) {
            listener.dropped(envelope.to(), Drop.UNKNOWN_PEER, 1);
        } else {
            link.send(envelope.message());
        }
    }

    @Override
    public SnapshotPull pullSnapshot(MemberId from, long capture, FramePosition position) throws SnapshotPullException {
        Peer peer;
        synchronized (this) {
            peer = known.peersOf(self.member()).get(from);
        }
        if (peer == null) {
            throw new SnapshotPullException(false, "unknown address of member " + from);
        }
        SnapshotRequest request = SnapshotRequest.newBuilder()
                .setHello(hello(from))
                .setCapture(capture)
                .setPosition(ByteString.copyFrom(position.encoded()))
                .build();
        return IncomingSnapshot.begin(channels, peer.address(), request);
    }

    @Override
    public CompletableFuture<Answer> ask(MemberId member, byte[] question) {
        PeerLink link = links.get(member);
        return link == null ? PeerReports.NONE.ask(member, question) : link.ask(question);
    }

    /** Asks connected voters that form a quorum with this member. After a failure, the next call asks other ones. */
    @Override
    public CompletableFuture<Boolean> remember(List<Long> leases, long renewals) {
        List<Configuration> configurations;
        Map<MemberId, PeerLink> connected;
        synchronized (this) {
            configurations = known.book().configurations();
            connected = new HashMap<>(links);
        }
        connected.values().removeIf(link -> !link.isConnected());
        return renewalQuorum.remember(configurations, connected, leases, renewals);
    }

    /**
     * Uses the members of new configurations as peers. Does not block.
     *
     * @param lastSettled the last settled configuration
     * @param latest the newest configuration known to be chosen: the same or a later one
     */
    public void members(Configuration lastSettled, Configuration latest) {
        update(AddressBook.of(lastSettled, latest));
    }

    /**
     * Uses a configuration that another member reported, if it is newer: connects to its members too. Does not block.
     *
     * <p>The configuration may have removed this member and not be settled, so the other members may still need it. Once it
     * is settled, they reject the connection with that reason.
     */
    public synchronized void hint(Configuration heard) {
        if (known.hint(heard)) {
            connect();
        }
    }

    /**
     * Sets the peers: connects to new ones and to new addresses, and closes the connections to all others. Removed members
     * can be told about their removal for a while; their messages are rejected.
     */
    void update(AddressBook newBook) {
        InboundStreams streams;
        synchronized (this) {
            known.update(newBook);
            streams = inbound;
            connect();
        }
        if (streams != null) {
            streams.update(newBook);
        }
    }

    /** Whether a member is this node, or has been connected without a break for this long. */
    public boolean isConnectedFor(MemberId member, Duration time) {
        PeerLink link = links.get(member);
        return member.equals(self.member()) || (link != null && link.isConnectedFor(time));
    }

    private synchronized Handshake hello(MemberId to) {
        String address = known.member(self.member()).map(Peer::address).orElse(self.address());
        AddressBook newest = known.newest();
        return Handshakes.hello(self, address.startsWith(":") ? "" : address, to).toBuilder()
                .setConfigEpoch(newest.peer(self.member()).isPresent() ? newest.epoch() : 0)
                .setInstance(identities.instanceFor(to))
                .build();
    }

    private void connect() {
        PeerLink.Home mine = home;
        if (mine == null) {
            return;
        }
        Map<MemberId, PeerLink> now = new HashMap<>();
        for (Peer peer : known.peersOf(self.member()).values()) {
            PeerLink link = leaving.containsKey(peer.member()) ? null : links.get(peer.member());
            if (link == null) {
                link = new PeerLink(peer, mine, channels, options, listener);
                link.start();
            } else {
                link.moveTo(peer);
            }
            now.put(peer.member(), link);
        }
        for (Map.Entry<MemberId, PeerLink> old : links.entrySet()) {
            if (!now.containsKey(old.getKey())) {
                letGo(old.getKey(), old.getValue(), now);
            }
        }
        links = Map.copyOf(now);
        identities.peers(now.keySet(), known);
    }

    /** Calls a member at the address that it reports. */
    private synchronized void follow(MemberId member, Handshake hello) {
        if (known.reported(member, hello.getConfigEpoch(), hello.getPeerAddress())) {
            connect();
            reviewMove(member, hello.getPeerAddress());
        }
    }

    /** The report of a move counts only while the member is connected there, because the caller may have been a copy. */
    private void reviewMove(MemberId member, String address) {
        var _ = channels.loop()
                .schedule(
                        () -> keepOrWithdraw(member, address),
                        options.connectTimeout().toNanos(),
                        TimeUnit.NANOSECONDS);
    }

    private synchronized void keepOrWithdraw(MemberId member, String address) {
        if (!known.hasMoved(member, address)) {
            return;
        }
        if (isConnectedFor(member, Duration.ZERO)) {
            reviewMove(member, address);
        } else {
            known.withdraw(member);
            connect();
        }
    }

    private void letGo(MemberId member, PeerLink link, Map<MemberId, PeerLink> now) {
        if (!known.book().removed().contains(member)) {
            var _ = link.close(Duration.ZERO);
            return;
        }
        now.put(member, link);
        if (leaving.put(member, link) == null) {
            // never within this call, because the caller stores the link afterwards
            var _ = link.retire(options.farewell()).thenRunAsync(() -> gone(member, link), channels.loop());
        }
    }

    private synchronized void gone(MemberId member, PeerLink link) {
        leaving.remove(member, link);
        Map<MemberId, PeerLink> now = new HashMap<>(links);
        now.remove(member, link);
        links = Map.copyOf(now);
    }

    /** Sends queued messages for at most this time, then closes all streams in both directions. Blocks until that is done. */
    public void stop(Duration drain) {
        List<CompletableFuture<Void>> ends = new ArrayList<>();
        InboundStreams streams;
        synchronized (this) {
            home = null;
            streams = inbound;
            for (PeerLink link : links.values()) {
                ends.add(link.close(drain));
            }
            links = Map.of();
        }
        await(CompletableFuture.allOf(ends.toArray(CompletableFuture[]::new)), drain.plus(STOP_SLACK));
        if (streams != null) {
            streams.stop();
        }
        if (outboundSnapshots != null) {
            outboundSnapshots.stop();
        }
    }

    /** Receives the events of the streams, on network threads. */
    private final class Wiring implements InboundStreams.Guests, PeerLink.Home {
        private final InboundHandler handler;
        private final SpaceExchange space;
        private final StartBarrier barrier =
                new StartBarrier(known.peersOf(self.member()).keySet());

        Wiring(InboundHandler handler, SpaceExchange space) {
            this.handler = handler;
            this.space = space;
        }

        @Override
        public MemberSpace ownSpace() {
            return space.own();
        }

        @Override
        public TokenUses tokenUses() {
            return endpoint.tokenUses();
        }

        @Override
        public void hasSpace(MemberId member, MemberSpace heard) {
            space.heard(member, heard);
        }

        @Override
        public Optional<String> addressOf(MemberId member) {
            synchronized (PeerTransport.this) {
                return known.member(member).map(Peer::address);
            }
        }

        @Override
        public PeerIdentities identities() {
            return identities;
        }

        @Override
        public Optional<Admission.Denied> verify(Handshake hello, Caller caller) {
            if (channels.hasLapsed(caller.session())) {
                return Optional.of(new Admission.Denied(
                        Reason.REASON_CERTIFICATE, "the certificate of the caller's connection is expired or revoked"));
            }
            MemberId from = new MemberId(hello.getFromMember());
            if (identities.mayMove(from, hello.getInstance())) {
                follow(from, hello);
            }
            Optional<Admission.Denied> denied = identities.checkCaller(hello, caller, addressOf(from));
            PeerLink link = links.get(from);
            if (link != null && denied.isPresent() && denied.get().reason() == Reason.REASON_VERIFYING) {
                link.verify();
            }
            return denied;
        }

        /** After a failure of all nodes, the first ones would otherwise answer the last one late. */
        @Override
        public void connected(MemberId member, Caller caller) {
            PeerLink link = links.get(member);
            if (link != null) {
                link.calledBy(caller);
            }
        }

        @Override
        public void origin(MemberId member, InetAddress address) {
            PeerLink link = links.get(member);
            if (link != null) {
                link.seenAt(address);
            }
        }

        @Override
        public void foreignCall(Handshake hello, Caller caller) {
            SharedStanding standing = identities.standing();
            if (hello.getClusterId() != self.cluster().value()) {
                endpoint.foreignCall(hello, caller, (_, _) -> {});
                return;
            }
            boolean accuses =
                    hello.getToMember() != self.member().value() || standing.isContradictedBy(hello.getInstance());
            // clients may have certificates too, so over TLS a stranger is heard only where no member can speak
            if (accuses
                    && !standing.verdict().isOut()
                    && (caller.certificate() == null || standing.get(Standing::isOnItsOwn))) {
                endpoint.foreignCall(hello, caller, (own, answer) -> standing.testified(hello, own, answer));
            }
        }

        @Override
        public CompletableFuture<Void> foundOtherCluster(String address) {
            return endpoint.inquire(address, (_, _) -> {});
        }

        @Override
        public StartBarrier barrier() {
            return barrier;
        }

        @Override
        public void came(Peer guest) {
            synchronized (PeerTransport.this) {
                if (known.came(guest)) {
                    connect();
                }
            }
        }

        @Override
        public void left(MemberId guest) {
            synchronized (PeerTransport.this) {
                if (known.left(guest)) {
                    connect();
                }
            }
        }

        @Override
        public Handshake hello(MemberId to) {
            return PeerTransport.this.hello(to);
        }

        /** The peer accepts no message that could carry this response, so the rejection itself is the response. */
        @Override
        public void removed(MemberId by, long epoch) {
            if (addressOf(by).isPresent()) {
                handler.received(List.of(new Envelope(
                        self.cluster(), by, self.member(), Envelope.PROTOCOL_VERSION, new Message.Removed(epoch))));
            }
        }

        @Override
        public void connectionRefused(MemberId peer) {
            handler.connectionRefused(peer);
        }
    }

    private static void await(CompletableFuture<Void> ends, Duration limit) {
        try {
            ends.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException | ExecutionException late) {
            LOG.warnf("some streams to peers did not close within %s", limit);
        }
    }
}
