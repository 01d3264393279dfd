package dev.paxoskv.node.server.transport;

import dev.paxoskv.client.internal.retry.RetryPolicy;
import dev.paxoskv.node.data.peer.PeerChannels;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.peers.MemberSpace;
import dev.paxoskv.node.server.replica.peers.PeerReports;
import dev.paxoskv.node.server.replica.peers.TokenUses;
import dev.paxoskv.node.server.transport.TransportListener.Drop;
import dev.paxoskv.peer.v1.ConnectReply;
import dev.paxoskv.peer.v1.ConnectRequest;
import dev.paxoskv.peer.v1.Frame;
import dev.paxoskv.peer.v1.Handshake;
import dev.paxoskv.peer.v1.Instance;
import dev.paxoskv.peer.v1.Mark;
import dev.paxoskv.peer.v1.PeerMessage;
import dev.paxoskv.peer.v1.Probe;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The queue and the stream to one peer. Reconnects whenever the stream is lost. Without a stream, messages are dropped
 * instead of kept, because the protocol retransmits current ones.
 *
 * <p>Any thread may call {@link #send}, which never blocks. Everything else runs on the thread of {@link PeerChannels}.
 */
final class PeerLink implements OutboundStream.Owner {
    private static final Logger LOG = Logger.getLogger(PeerLink.class);

    private static final Duration DRAIN_CHECK = Duration.ofMillis(5);

    private final Home home;
    private final PeerChannels channels;
    private final TransportOptions options;
    private final TransportListener listener;
    private final OutboundQueue queue;
    private final FrameWriter frames;
    private final RetryPolicy backoff;
    private final LinkTimeouts timeouts;
    private final PeerRoute route = new PeerRoute();
    private final AtomicBoolean drainScheduled = new AtomicBoolean();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();

    /** The protocol version of the stream; 0 while the peer cannot receive messages, which are queued then. */
    private volatile int version;

    private volatile boolean closing;
    private volatile boolean retired;
    private volatile boolean sizeComplained;
    private volatile Peer peer;
    private volatile long connectedAt;
    private @Nullable OutboundStream stream;
    private @Nullable String lastReason;
    private long failures;

    /** Why the peer and this node stay apart, if one of them is a copy. */
    private volatile @Nullable String separation;

    /** The IP address of the latest attempt; null if it used the configured address. */
    private @Nullable InetAddress detour;

    /** The functions of the transport that a link needs. */
    interface Home {

        /** Returns the handshake of this node for a peer. */
        Handshake hello(MemberId to);

        /** Returns the checks for copied and rolled-back directories. */
        PeerIdentities identities();

        /** The state of this node's volume, as reported to peers. */
        MemberSpace ownSpace();

        /** Returns the source of reports about login tokens. */
        TokenUses tokenUses();

        /** A peer reports that this node was removed from the cluster by the configuration of this epoch. */
        void removed(MemberId by, long epoch);

        /** A node of another cluster answers at the address of a peer. Completes when that node was asked. */
        CompletableFuture<Void> foundOtherCluster(String address);

        /** Returns the barrier that all links share. */
        StartBarrier barrier();

        /** A peer reports the IP address from which another member is connected to it. */
        void origin(MemberId member, InetAddress address);

        /** The host of a peer refuses connections. */
        void connectionRefused(MemberId peer);
    }

    PeerLink(Peer peer, Home home, PeerChannels channels, TransportOptions options, TransportListener listener) {
        this.peer = peer;
        this.home = home;
        this.channels = channels;
        this.options = options;
        this.listener = listener;
        this.queue = new OutboundQueue(options.queueMessages(), options.queueBytes());
        this.frames = new FrameWriter(queue, options.frameBytes());
        this.timeouts = new LinkTimeouts(options);
        this.backoff = RetryPolicy.exponential(options.minBackoff(), options.maxBackoff())
                .withJitter();
    }

    // --- any thread ---

    void start() {
        channels.loop().execute(this::connect);
        var _ = home.barrier().opened().thenRunAsync(this::drain, channels.loop());
    }

    void send(Message message) {
        if (version == 0 || closing) {
            listener.dropped(peer.member(), Drop.NOT_CONNECTED, 1);
            return;
        }
        long bytes = OutboundQueue.size(message);
        if (bytes > options.maxMessageBytes()) {
            tooLarge(message, bytes);
            return;
        }
        int dropped = queue.add(message, bytes);
        if (dropped > 0) {
            listener.dropped(peer.member(), Drop.QUEUE_FULL, dropped);
        }
        if (drainScheduled.compareAndSet(false, true)) {
            channels.loop().execute(this::drain);
        }
    }

    /** Whether the peer can receive messages. */
    boolean isConnected() {
        return version != 0;
    }

    /** Whether the peer has been connected without a break for this long. */
    boolean isConnectedFor(Duration time) {
        return isConnected() && System.nanoTime() - connectedAt >= time.toNanos();
    }

    /** Asks the peer to remember renewals of leases. */
    CompletableFuture<Boolean> remember(List<Long> leases, long renewals) {
        return CompletableFuture.supplyAsync(() -> stream, channels.loop())
                .thenCompose(to -> to == null
                        ? CompletableFuture.completedFuture(false)
                        : to.remember(home.hello(peer.member()), leases, renewals));
    }

    /** Asks the peer for a report. */
    CompletableFuture<PeerReports.Answer> ask(byte[] question) {
        if (!isConnected()) {
            String reason = separation;
            return reason == null
                    ? PeerReports.NONE.ask(peer.member(), question)
                    : CompletableFuture.completedFuture(new PeerReports.Unreachable(reason));
        }
        return CompletableFuture.supplyAsync(() -> stream, channels.loop())
                .thenCompose(to -> to == null
                        ? PeerReports.NONE.ask(peer.member(), question)
                        : to.ask(home.hello(peer.member()), question));
    }

    private void tooLarge(Message message, long bytes) {
        listener.dropped(peer.member(), Drop.TOO_LARGE, 1);
        if (!sizeComplained) {
            sizeComplained = true;
            LOG.errorf(
                    "dropped a %s of %d bytes for peer %s: the limit for messages is %d bytes",
                    message.getClass().getSimpleName(), bytes, peer.name(), options.maxMessageBytes());
        }
    }

    void moveTo(Peer newPeer) {
        channels.loop().execute(() -> {
            boolean moved = !newPeer.address().equals(peer.address());
            peer = newPeer;
            if (moved) {
                route.forget();
            }
            if (moved && stream != null) {
                backoff.reset();
                stream.end("the peer's address changed to " + newPeer.address());
            }
        });
    }

    /** The peer runs, because it has connected to this node: ends the wait before the next attempt. */
    void calledBy(Caller caller) {
        channels.loop().execute(() -> {
            boolean moved = caller.address() instanceof InetSocketAddress from && route.calledFrom(from.getAddress());
            if (moved && version == 0 && stream != null) {
                stream.end("the peer has another IP address");
            }
            if (stream == null) {
                backoff.reset();
                connect();
            }
        });
    }

    /** A caller says that it is the peer: finds out without delay who answers at the configured address. */
    void verify() {
        channels.loop().execute(() -> {
            if (stream == null) {
                route.connected();
                connect();
            }
        });
    }

    /**
     * Another member is connected to the peer. After a rolling restart, two members can both have outdated addresses of each
     * other, so that neither is called. Runs on the network thread.
     */
    void seenAt(InetAddress address) {
        OutboundStream attempt = stream;
        route.heardOf(address);
        if (version == 0 && attempt != null && detour == null) {
            later(
                    () -> {
                        if (stream == attempt && version == 0) {
                            attempt.end("no response, but another member is connected to it");
                        }
                    },
                    timeouts.handshake().toNanos() / 3);
        }
    }

    /** Keeps the current stream for at most this long. Without it, a removed member learns of its removal when it calls. */
    CompletableFuture<Void> retire(Duration farewell) {
        retired = true;
        later(
                () -> {
                    var _ = close(Duration.ZERO);
                },
                farewell.toNanos());
        return closed;
    }

    /** Sends the queued messages as far as possible within this time, and then closes permanently. */
    CompletableFuture<Void> close(Duration patience) {
        closing = true;
        long deadline = System.nanoTime() + patience.toNanos();
        channels.loop().execute(() -> finishBy(deadline));
        return closed;
    }

    // --- network thread ---

    private void connect() {
        if (closing || retired || stream != null) {
            return;
        }
        detour = route.next();
        try {
            stream = new OutboundStream(this, channels, channels.open(peer.address(), detour), options);
            stream.start(home.hello(peer.member()));
        } catch (IllegalArgumentException unusable) {
            lost("invalid address: " + unusable.getMessage());
        }
    }

    @Override
    public void ready(OutboundStream ready) {
        if (ready != stream) {
            return;
        }
        if (version == 0) {
            separation = null;
            connectedAt = System.nanoTime();
            version = ready.version();
            route.connected();
            LOG.infof(
                    "connected to peer %s (member %s) at %s, protocol version %d",
                    peer.name(), peer.member(), target(), version);
            listener.connected(peer.member());
            home.barrier().tried(peer.member());
            if (!home.barrier().opened().isDone()) {
                later(home.barrier()::skipSilentPeers, StartBarrier.GRACE.toNanos());
            }
        }
        drain();
    }

    @Override
    public void origin(MemberId member, InetAddress address) {
        home.origin(member, address);
    }

    @Override
    public LinkTimeouts timeouts() {
        return timeouts;
    }

    @Override
    public void alive(OutboundStream alive, long roundTripNanos) {
        timeouts.measured(roundTripNanos);
        backoff.reset();
        lastReason = null;
        listener.roundTrip(peer.member(), roundTripNanos);
    }

    @Override
    public MemberSpace ownSpace() {
        return home.ownSpace();
    }

    @Override
    public List<Long> usedTokens() {
        return home.tokenUses().own().get();
    }

    @Override
    public Optional<String> objection(Instance callee) {
        return home.identities().checkCallee(peer, detour, callee);
    }

    @Override
    public Probe.Builder newProbe() {
        return home.identities().standing().newProbe();
    }

    @Override
    public List<Mark> marks() {
        return home.identities().standing().marks();
    }

    @Override
    public List<PeerMessage.StateDigest> digests() {
        return home.identities().standing().digestsFor(peer.member());
    }

    @Override
    public void rejected(ConnectReply.Rejected rejected) {
        home.identities().rejectedBy(peer, detour, rejected);
        if (detour == null) {
            separation = home.identities().summarize(rejected.getReason()).orElse(null);
        }
        if (rejected.getReason() == ConnectReply.Reason.REASON_REMOVED_MEMBER) {
            home.removed(peer.member(), rejected.getConfigEpoch());
        } else if (rejected.getReason() == ConnectReply.Reason.REASON_OTHER_CLUSTER) {
            home.barrier().inquires(peer.member(), home.foundOtherCluster(peer.address()));
        }
    }

    @Override
    public void connectionRefused(OutboundStream refused) {
        if (refused == stream && detour == null) { // behind NAT, the peer's origin is not where it listens
            separation = null;
            home.connectionRefused(peer.member());
        }
    }

    @Override
    public void ended(OutboundStream ended, String reason) {
        if (ended == stream) {
            lost(reason);
        }
    }

    private String target() {
        return detour == null ? peer.address() : peer.address() + " (through " + detour.getHostAddress() + ")";
    }

    private void lost(String reason) {
        boolean failedDetour = detour != null && version == 0;
        version = 0;
        stream = null;
        home.identities().disconnected(peer.member());
        home.barrier().tried(peer.member());
        int lost = frames.clear();
        if (lost > 0) {
            listener.dropped(peer.member(), Drop.NOT_CONNECTED, lost);
        }
        listener.disconnected(peer.member(), reason);
        if (closing || retired) {
            closed.complete(null);
            return;
        }
        if (!failedDetour && !reason.equals(lastReason)) {
            lastReason = reason;
            LOG.warnf(
                    "no connection to peer %s (member %s) at %s: %s; retrying",
                    peer.name(), peer.member(), target(), reason);
        }
        long failure = ++failures;
        later(() -> retryAfter(failure), backoff.nextPause().toNanos());
    }

    /** Skips a retry that an earlier attempt has overtaken, or each such attempt would add a series of retries. */
    private void retryAfter(long failure) {
        if (failure == failures) {
            connect();
        }
    }

    private void drain() {
        drainScheduled.set(false);
        if (!home.barrier().opened().isDone()) {
            return;
        }
        OutboundStream to = stream;
        if (to != null && to.isReady()) {
            home.identities().standing().separationFrom(peer.member()).ifPresent(denied -> to.end(denied.text()));
            to.reportChangeOfSpace();
            to.probeIfSoonDue();
        }
        while (to != null && to.isReady() && frames.hasNext()) {
            Frame.Builder frame = home.identities().standing().stamp(frames.next());
            ConnectRequest request = ConnectRequest.newBuilder().setFrame(frame).build();
            to.send(request);
            listener.sent(
                    peer.member(),
                    frame.getMessagesCount() + (frame.getLastPart() ? 1 : 0),
                    request.getSerializedSize());
        }
    }

    private void finishBy(long deadline) {
        OutboundStream last = stream;
        if (last == null) {
            closed.complete(null);
            return;
        }
        long left = deadline - System.nanoTime();
        if (left <= 0 || version == 0) {
            last.end("this node is stopping");
        } else if (!frames.hasNext()) {
            last.finish();
            later(() -> last.end("this node is stopping"), left);
        } else {
            later(() -> finishBy(deadline), DRAIN_CHECK.toNanos());
        }
    }

    private void later(Runnable task, long nanos) {
        var _ = channels.loop().schedule(task, nanos, TimeUnit.NANOSECONDS);
    }
}
