package dev.paxoskv.node.transport;

import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.replica.peers.InboundHandler;
import dev.paxoskv.node.replica.peers.MemberSpace;
import dev.paxoskv.node.replica.peers.SnapshotServer;
import dev.paxoskv.node.replica.peers.SpaceExchange;
import dev.paxoskv.node.tls.NodeTls;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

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

    private final TransportOptions options;
    private PeerServer server;
    private PeerTransport transport;

    TestNode(long member, TransportOptions options) {
        this(CLUSTER, member, options);
    }

    TestNode(ClusterId cluster, long member, TransportOptions options) {
        this(cluster, member, options, NodeTls.OFF);
    }

    TestNode(ClusterId cluster, long member, TransportOptions options, NodeTls tls) {
        this.options = options;
        this.channels = new PeerChannels(tls);
        listen(0);
        this.self = new LocalMember(cluster, new MemberId(member), "n" + member, address());
        this.transport = new PeerTransport(self, AddressBook.EMPTY, endpoint, channels, options, events);
    }

    private void listen(int port) {
        try {
            server =
                    new PeerServer("127.0.0.1", port, endpoint, options.maxFrameBytes(), channels, FIRST_MESSAGE_BYTES);
            server.start();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    String address() {
        return "127.0.0.1:" + server.port();
    }

    Peer peer() {
        return new Peer(self.member(), self.name(), address());
    }

    PeerTransport transport() {
        return transport;
    }

    void start(Peer... peers) {
        start(batches::add, peers);
    }

    void start(InboundHandler handler, Peer... peers) {
        transport = new PeerTransport(self, AddressBook.of(List.of(peers)), endpoint, channels, options, events);
        transport.start(handler, (peer, capture) -> snapshots.open(peer, capture), space);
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
        transport.stop(Duration.ZERO);
        server.stop(PATIENCE);
        channels.close();
    }
}
