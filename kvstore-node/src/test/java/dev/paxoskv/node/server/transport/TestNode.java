package dev.paxoskv.node.server.transport;

import dev.paxoskv.client.internal.input.Hosts;
import dev.paxoskv.node.data.peer.PeerChannels;
import dev.paxoskv.node.data.peer.PeerIdentify;
import dev.paxoskv.node.paxos.formation.FormationPlan;
import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.paxos.formation.PeerList;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.paxos.standing.Exclusion;
import dev.paxoskv.node.paxos.standing.Standing;
import dev.paxoskv.node.platform.network.Listener;
import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.server.replica.peers.InboundHandler;
import dev.paxoskv.node.server.replica.peers.MemberSpace;
import dev.paxoskv.node.server.replica.peers.SnapshotServer;
import dev.paxoskv.node.server.replica.peers.SpaceExchange;
import dev.paxoskv.node.server.transport.formation.ClusterDiscovery;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A node with a peer port on the loopback interface, and its transport. */
final class TestNode implements AutoCloseable {
    static final ClusterId CLUSTER = new ClusterId(0xc1);

    /** A timeout that is long enough for any machine. Tests do not wait longer than necessary. */
    static final Duration PATIENCE = Duration.ofSeconds(60);

    final LocalMember self;
    final PeerEndpoint endpoint = new PeerEndpoint();
    final PeerChannels channels;
    final Events events = new Events();
    final BlockingQueue<List<Envelope>> batches = new LinkedBlockingQueue<>();
    volatile SnapshotServer snapshots = (peer, capture) ->
            CompletableFuture.failedFuture(new SnapshotServer.SnapshotUnavailableException(false, "none here"));
    /** The space of the peers, as they reported it. */
    final BlockingQueue<MemberSpace> reportedSpace = new LinkedBlockingQueue<>();

    volatile MemberSpace ownSpace = MemberSpace.ROOM;
    private final SpaceExchange space = new SpaceExchange() {
        @Override
        public MemberSpace own() {
            return ownSpace;
        }

        @Override
        public void heard(MemberId from, MemberSpace heard) {
            reportedSpace.add(heard);
        }
    };
    /** The memory limit for incomplete first messages. */
    static final int FIRST_MESSAGE_BYTES = 500_000;

    /** The peer address in the settings of the next start. */
    String startedAt;

    volatile Instant now = Instant.now();
    volatile long journalEnd = 100;
    private volatile byte[] savedHistory = new byte[0];
    private @Nullable HistoryKeeper history;
    private final TransportOptions options;
    private final String host;
    SharedStanding standing;
    private PeerServer server;
    private PeerTransport transport;

    TestNode(long member, TransportOptions options) {
        this(CLUSTER, member, options);
    }

    TestNode(ClusterId cluster, long member, TransportOptions options) {
        this(cluster, member, options, NodeTls.OFF);
    }

    TestNode(ClusterId cluster, long member, TransportOptions options, NodeTls tls) {
        this(cluster, member, options, tls, "127.0.0.1");
    }

    TestNode(ClusterId cluster, long member, TransportOptions options, NodeTls tls, String host) {
        this.host = host;
        this.options = options;
        this.channels = new PeerChannels(tls, () -> now);
        listen(0);
        this.self = new LocalMember(cluster, new MemberId(member), "n" + member, address());
        this.startedAt = address();
        standing = new SharedStanding(self.member(), Standing.State.empty(), () -> 0);
        this.transport = new PeerTransport(self, AddressBook.EMPTY, standing, endpoint, channels, options, events);
    }

    private void listen(int port) {
        try {
            server = new PeerServer(
                    List.of(new Listener(host, port, Listener.Security.TLS)),
                    endpoint,
                    options.maxFrameBytes(),
                    channels,
                    FIRST_MESSAGE_BYTES);
            server.start();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    String address() {
        return Hosts.join(host, server.port());
    }

    Peer peer() {
        return new Peer(self.member(), self.name(), address());
    }

    PeerTransport transport() {
        return transport;
    }

    Optional<Exclusion> exclusion() {
        return Optional.ofNullable(standing.verdict().exclusion());
    }

    /** Returns a discovery for this node as a member of a cluster. */
    ClusterDiscovery discovery(Membership cluster, String... seeds) {
        Introduction own = introduction(cluster);
        FormationPlan plan =
                new FormationPlan(FormationPlan.Mode.STATIC, self.name(), 1, own.list(), List.of(seeds), 8);
        return new ClusterDiscovery(new PeerIdentify(channels), plan, () -> own, standing);
    }

    Introduction introduction(Membership cluster) {
        PeerList list = new PeerList(List.of(new ListedPeer(1, address(), "http:1", "grpc:1")));
        return new Introduction(self.member(), self.name(), 1, list, cluster, MemberId.NONE);
    }

    void start(Peer... peers) {
        start(batches::add, peers);
    }

    void start(InboundHandler handler, Peer... peers) {
        LocalMember started = new LocalMember(self.cluster(), self.member(), self.name(), startedAt);
        history = new HistoryKeeper(self.member(), () -> journalEnd, () -> savedHistory, bytes -> savedHistory = bytes);
        standing = history.start();
        transport = new PeerTransport(
                started, AddressBook.of(List.of(peers)), standing, endpoint, channels, options, events);
        transport.start(handler, (peer, capture) -> snapshots.open(peer, capture), space);
    }

    /** Stops the transport, which can be started again. */
    void stop() {
        transport.stop(Duration.ZERO);
        if (history != null) {
            history.close();
        }
    }

    /** Closes the peer port with all its streams, and opens it again. */
    void breakConnections() {
        int port = server.port();
        server.stop(PATIENCE);
        listen(port);
    }

    void stopListening() {
        server.stop(PATIENCE);
    }

    void send(TestNode to, Message message) {
        transport.send(
                new Envelope(self.cluster(), self.member(), to.self.member(), Envelope.PROTOCOL_VERSION, message));
    }

    /** Waits for the next batch of messages. */
    List<Envelope> batch() throws InterruptedException {
        List<Envelope> batch = batches.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        if (batch == null) {
            throw new AssertionError("no message arrived at " + self.name());
        }
        return batch;
    }

    @Override
    public void close() {
        stop();
        server.stop(PATIENCE);
        channels.close();
    }
}
