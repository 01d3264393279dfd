package dev.paxoskv.node.server.transport;

import com.google.protobuf.ByteString;
import dev.paxoskv.node.data.peer.PeerChannels;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.peers.MemberSpace;
import dev.paxoskv.node.server.replica.peers.PeerReports;
import dev.paxoskv.peer.v1.ConnectReply;
import dev.paxoskv.peer.v1.ConnectRequest;
import dev.paxoskv.peer.v1.Handshake;
import dev.paxoskv.peer.v1.Instance;
import dev.paxoskv.peer.v1.Mark;
import dev.paxoskv.peer.v1.PeerGrpc;
import dev.paxoskv.peer.v1.PeerMessage;
import dev.paxoskv.peer.v1.Probe;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ClientResponseObserver;
import io.netty.util.concurrent.ScheduledFuture;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a peer, from its first attempt to its end. All methods and callbacks run on the thread of
 * {@link PeerChannels}.
 */
final class OutboundStream implements ClientResponseObserver<ConnectRequest, ConnectReply> {
    /** The first probe reports the login tokens in use, and then each one after this many. */
    private static final int PROBES_PER_TOKEN_REPORT = 20;

    /** A probe can be early by this fraction of its interval. By default, that is longer than a heartbeat interval. */
    private static final int EARLY_SHARE = 8;

    /** Receives the events of the stream. */
    interface Owner {

        /** The peer accepted the handshake, or can receive more data again. */
        void ready(OutboundStream stream);

        /** The peer reports the IP address from which another member is connected to it. */
        void origin(MemberId member, InetAddress address);

        /** Returns the timeouts for the peer, which outlive the stream. */
        LinkTimeouts timeouts();

        /** A response to a probe arrived. */
        void alive(OutboundStream stream, long roundTripNanos);

        /** Returns the state of this node's volume, as reported to peers. */
        MemberSpace ownSpace();

        /** Returns the digests of the login tokens that were just used at this node. */
        List<Long> usedTokens();

        /** Returns why the stream must not be used, although this process has accepted it; empty if it may. */
        Optional<String> objection(Instance callee);

        /** Begins a probe with this member's part in the comparison of the stored data. */
        Probe.Builder newProbe();

        /** Returns the marks of all members. */
        List<Mark> marks();

        /** Returns digests of the history of this member. */
        List<PeerMessage.StateDigest> digests();

        /** The peer rejects this member. The end of the stream follows. */
        void rejected(ConnectReply.Rejected rejected);

        /** The host of the peer refuses connections. The end of the stream follows. */
        void connectionRefused(OutboundStream stream);

        /** The stream has ended; there are no further events. */
        void ended(OutboundStream stream, String reason);
    }

    private final Owner owner;
    private final PeerChannels channels;
    private final TransportOptions options;
    private final ManagedChannel channel;
    private @Nullable ClientCallStreamObserver<ConnectRequest> requests;
    private @Nullable ScheduledFuture<?> timer;
    private Supplier<Attributes> connection = () -> Attributes.EMPTY;
    private int version;
    private boolean ended;
    private long probe;
    private long probedNanos;
    private boolean probeAnswered = true;
    private boolean reportedFull;

    OutboundStream(Owner owner, PeerChannels channels, ManagedChannel channel, TransportOptions options) {
        this.owner = owner;
        this.channels = channels;
        this.options = options;
        this.channel = channel;
    }

    /** Connects and sends the handshake. */
    void start(Handshake hello) {
        Duration timeout = owner.timeouts().handshake();
        timer = after(timeout, () -> end("no response to the handshake within " + seconds(timeout)));
        ClientCall<ConnectRequest, ConnectReply> call =
                channel.newCall(PeerGrpc.getConnectMethod(), CallOptions.DEFAULT);
        connection = call::getAttributes;
        var _ = ClientCalls.asyncBidiStreamingCall(call, this);
        send(ConnectRequest.newBuilder().setHello(hello).build());
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<ConnectRequest> stream) {
        requests = stream;
        stream.setOnReadyHandler(() -> {
            if (isReady()) {
                owner.ready(this);
            }
        });
    }

    /** Returns whether the peer has accepted the stream and can receive more data. */
    boolean isReady() {
        return version != 0 && !ended && requests != null && requests.isReady();
    }

    /** The negotiated protocol version; 0 before the peer has accepted the stream. */
    int version() {
        return version;
    }

    void send(ConnectRequest request) {
        if (requests != null && !ended) {
            requests.onNext(request);
        }
    }

    @Override
    public void onNext(ConnectReply reply) {
        if (ended) {
            return;
        }
        switch (reply.getKindCase()) {
            case ACCEPTED ->
                objection(reply.getAccepted()).ifPresentOrElse(this::end, () -> {
                    accepted(reply.getAccepted().getVersion());
                    reply.getAccepted().getOriginsMap().forEach(this::origin);
                });
            case REJECTED -> rejected(reply.getRejected());
            case PROBE -> answered(reply.getProbe().getNumber());
            case KIND_NOT_SET -> end("unknown kind of response from the peer");
        }
    }

    private Optional<String> objection(ConnectReply.Accepted accepted) {
        return lapse().or(() -> owner.objection(accepted.getInstance()));
    }

    private Optional<String> lapse() {
        return channels.hasLapsed(connection.get().get(Grpc.TRANSPORT_ATTR_SSL_SESSION))
                ? Optional.of("the certificate of the peer's connection is expired or revoked")
                : Optional.empty();
    }

    private void rejected(ConnectReply.Rejected rejected) {
        owner.rejected(rejected);
        end("rejected: " + rejected.getText());
    }

    private void accepted(int agreed) {
        if (version != 0 || agreed < Envelope.OLDEST_VERSION || agreed > Envelope.PROTOCOL_VERSION) {
            end("the peer chose protocol version " + agreed + ", which was not offered");
            return;
        }
        version = agreed;
        cancelTimer();
        timer = after(options.probeInterval(), this::probe);
        report(
                owner.ownSpace(),
                owner.usedTokens()); // without a report, the peer assumes that this member has no space
        owner.ready(this);
    }

    private void origin(long member, ByteString address) {
        try {
            owner.origin(new MemberId(member), InetAddress.getByAddress(address.toByteArray()));
        } catch (UnknownHostException wrongLength) {
            end("the peer reported an invalid IP address");
        }
    }

    /** Lets a probe share the packet of a frame, which saves both members their wake-ups for it. */
    void probeIfSoonDue() {
        long early = options.probeInterval().toNanos() / EARLY_SHARE;
        if (probeAnswered && timer != null && timer.getDelay(TimeUnit.NANOSECONDS) < early) {
            cancelTimer();
            probe();
        }
    }

    private void probe() {
        lapse().ifPresent(this::end);
        if (ended) {
            return;
        }
        long now = System.nanoTime();
        if (probeAnswered) {
            probeAnswered = false;
            probedNanos = now;
            probe++;
            report(owner.ownSpace(), probe % PROBES_PER_TOKEN_REPORT == 0 ? owner.usedTokens() : List.of());
        } else if (now - probedNanos > owner.timeouts().probe().toNanos()) {
            end("connected, but no response for " + seconds(owner.timeouts().probe()));
            return;
        }
        timer = after(options.probeInterval(), this::probe);
    }

    /** Reports a full volume without waiting for the next probe, because the peer may be sending data. */
    void reportChangeOfSpace() {
        MemberSpace space = owner.ownSpace();
        if (space.isFull() != reportedFull) {
            report(space, List.of());
        }
    }

    private void report(MemberSpace space, List<Long> usedTokens) {
        reportedFull = space.isFull();
        send(ConnectRequest.newBuilder()
                .setProbe(owner.newProbe()
                        .setNumber(probe)
                        .addAllUsedTokens(usedTokens)
                        .addAllMarks(owner.marks())
                        .addAllDigests(owner.digests())
                        .setNoSpace(space.isFull())
                        .setRequestBytes(space.requestBytes())
                        .setTxnOperations(space.txnOperations())
                        .setUsedBytes(space.usedBytes()))
                .build());
    }

    private void answered(long number) {
        if (number == probe && !probeAnswered) {
            probeAnswered = true;
            owner.alive(this, System.nanoTime() - probedNanos);
        }
    }

    @Override
    public void onError(Throwable failure) {
        if (!ended && isConnectionRefused(failure)) {
            owner.connectionRefused(this);
        }
        end(describe(Status.fromThrowable(failure)));
    }

    private static boolean isConnectionRefused(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ConnectException) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void onCompleted() {
        end("the peer closed the stream");
    }

    /** Asks the peer to remember renewals of leases, over the same connection. */
    CompletableFuture<Boolean> remember(Handshake hello, List<Long> leases, long renewals) {
        return RenewalCall.send(channel, hello, leases, renewals);
    }

    /** Asks the peer for a report, over the same connection. */
    CompletableFuture<PeerReports.Answer> ask(Handshake hello, byte[] question) {
        return ReportCall.send(channel, hello, question);
    }

    /** Ends the stream immediately. */
    void end(String reason) {
        if (ended) {
            return;
        }
        ended = true;
        cancelTimer();
        if (requests != null) {
            requests.cancel(reason, null);
        }
        channel.shutdownNow();
        owner.ended(this, reason);
    }

    /** Ends the stream after everything that was sent. It ends when the peer has read all data, or by {@link #end}. */
    void finish() {
        if (requests != null && !ended) {
            requests.onCompleted();
            channel.shutdown();
        }
    }

    private ScheduledFuture<?> after(Duration delay, Runnable task) {
        return channels.loop().schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    private static String describe(Status status) {
        StringBuilder text = new StringBuilder(status.getCode().name());
        if (status.getDescription() != null) {
            text.append(": ").append(status.getDescription());
        }
        Throwable cause = status.getCause();
        if (cause != null && cause.getMessage() != null) {
            text.append(" (").append(cause.getMessage()).append(')');
        }
        return text.toString();
    }

    private static String seconds(Duration time) {
        return time.toMillis() / 1000.0 + " s";
    }
}
