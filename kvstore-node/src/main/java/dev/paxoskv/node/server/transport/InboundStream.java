package dev.paxoskv.node.server.transport;

import dev.paxoskv.node.data.codec.MalformedException;
import dev.paxoskv.node.data.codec.MessageCodec;
import dev.paxoskv.node.data.codec.OperationCodec;
import dev.paxoskv.node.data.codec.UnknownCommandException;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.replica.peers.MemberSpace;
import dev.paxoskv.peer.v1.ConnectReply;
import dev.paxoskv.peer.v1.ConnectReply.Reason;
import dev.paxoskv.peer.v1.ConnectRequest;
import dev.paxoskv.peer.v1.Frame;
import dev.paxoskv.peer.v1.Handshake;
import dev.paxoskv.peer.v1.Mark;
import dev.paxoskv.peer.v1.PeerMessage;
import dev.paxoskv.peer.v1.Probe;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jboss.logging.Logger;

/**
 * The stream of messages from one peer to this node, from the handshake to its end.
 *
 * <p>Requests arrive on one thread at a time; any thread may close the stream.
 */
final class InboundStream implements StreamObserver<ConnectRequest> {
    private static final Logger LOG = Logger.getLogger(InboundStream.class);

    /** The rejections after which it is certain that the caller has reached the member that it expects. */
    private static final Set<Reason> WITH_INSTANCE = Set.of(
            Reason.REASON_VERIFYING, Reason.REASON_OTHER_ADDRESS, Reason.REASON_ROLLED_BACK, Reason.REASON_DIVERGED);

    private final InboundStreams streams;
    private final StreamObserver<ConnectReply> replies;
    private final Caller caller;
    private final long openedNanos;
    private final FrameReader frames = new FrameReader();
    private volatile boolean closed;
    private volatile MemberId from = MemberId.NONE;
    private volatile int version;
    private Handshake handshake = Handshake.getDefaultInstance();

    /** Whether the caller was verified against an address of the configuration, which a guest cannot be. */
    private boolean located;

    InboundStream(InboundStreams streams, StreamObserver<ConnectReply> replies, Caller caller, long openedNanos) {
        this.streams = streams;
        this.replies = replies;
        this.caller = caller;
        this.openedNanos = openedNanos;
    }

    /** The caller; null before its handshake. */
    MemberId from() {
        return from;
    }

    /** The client of the connection. */
    Caller caller() {
        return caller;
    }

    long openedNanos() {
        return openedNanos;
    }

    @Override
    public void onNext(ConnectRequest request) {
        if (closed) {
            return;
        }
        try {
            switch (request.getKindCase()) {
                case HELLO -> hello(request.getHello());
                case FRAME -> frame(request);
                case PROBE -> probe(request.getProbe());
                case KIND_NOT_SET -> throw new MalformedException("unknown kind of request");
            }
        } catch (MalformedException broken) {
            streams.brokeProtocol(this, broken);
        }
    }

    private void probe(Probe probe) {
        if (!from.equals(MemberId.NONE)) {
            if (!isStillAdmitted() || !believes(probe.getMarksList(), probe.getDigestsList())) {
                return;
            }
            if (located) {
                identities().standing().probedBy(from, probe);
            }
            streams.guests()
                    .hasSpace(
                            from,
                            new MemberSpace(
                                    probe.getNoSpace(),
                                    Math.max(0, probe.getUsedBytes()),
                                    probe.getRequestBytes(),
                                    probe.getTxnOperations()));
            streams.guests().tokenUses().heard().accept(probe.getUsedTokensList());
        }
        reply(ConnectReply.newBuilder()
                .setProbe(probe.toBuilder()
                        .clearUsedTokens()
                        .clearMarks()
                        .clearDigests()
                        .clearContentRound()
                        .clearContentHash())
                .build());
    }

    /** Ends the stream if the member has moved, a certificate has lapsed, or this node must stay out. */
    private boolean isStillAdmitted() {
        located = streams.guests().addressOf(from).isPresent();
        streams.verify(handshake, caller).ifPresent(denied -> reject(denied, streams.epoch()));
        return !closed;
    }

    /** Takes the evidence of a member, and ends the stream if that separates the two. A guest has proven nothing. */
    private boolean believes(List<Mark> marks, List<PeerMessage.StateDigest> digests) {
        SharedStanding standing = identities().standing();
        if (located) {
            standing.heard(from, marks, digests);
        }
        standing.separationFrom(from).ifPresent(denied -> reject(denied, streams.epoch()));
        return !closed;
    }

    private PeerIdentities identities() {
        return streams.guests().identities();
    }

    private void hello(Handshake hello) {
        if (!from.equals(MemberId.NONE)) {
            throw new MalformedException("a second handshake on one stream");
        }
        handshake = hello;
        switch (streams.admit(this, hello)) {
            case Admission.Denied denied -> reject(denied, streams.epoch());
            case Admission.Admitted admitted ->
                reply(ConnectReply.newBuilder()
                        .setAccepted(ConnectReply.Accepted.newBuilder()
                                .setVersion(admitted.version())
                                .setInstance(identities().instanceFor(from))
                                .putAllOrigins(streams.origins(from)))
                        .build());
        }
    }

    /** The stream belongs to this member from now on. */
    void admitted(MemberId member, int agreedVersion) {
        from = member;
        version = agreedVersion;
    }

    private void frame(ConnectRequest request) {
        if (from.equals(MemberId.NONE)) {
            throw new MalformedException("a frame before the handshake");
        }
        Frame frame = request.getFrame();
        if ((!located && !isStillAdmitted())
                || !believes(frame.hasMark() ? List.of(frame.getMark()) : List.of(), List.of(frame.getDigest()))) {
            return;
        }
        List<Envelope> envelopes = decode(frame);
        streams.listener().received(from, envelopes.size(), request.getSerializedSize());
        try {
            streams.handler().received(envelopes);
        } catch (RuntimeException failure) {
            LOG.errorf(failure, "failed to process messages of member %s; closing its stream", from);
            close(Status.INTERNAL.withDescription("the receiver failed; see its log"));
        }
    }

    private List<Envelope> decode(Frame frame) {
        List<Envelope> envelopes = new ArrayList<>(frame.getMessagesCount());
        LocalMember self = streams.self();
        for (PeerMessage message : frames.messages(frame, streams.maxMessageBytes())) {
            Message decoded = MessageCodec.decode(message);
            if (decoded instanceof Message.Forward forward) {
                forward.commands().forEach(InboundStream::requireOperation);
            }
            if (located || !(decoded instanceof Message.Removed)) {
                envelopes.add(new Envelope(self.cluster(), from, self.member(), version, decoded));
            }
        }
        return envelopes;
    }

    /** A command that is no operation must not get into the log: every member would stop there. */
    private static void requireOperation(Command command) {
        try {
            OperationCodec.decode(command.payload());
        } catch (UnknownCommandException unknown) {
            throw new MalformedException("a forwarded command that this build does not know", unknown);
        }
    }

    @Override
    public void onError(Throwable broken) {
        closed = true;
        streams.ended(this);
    }

    @Override
    public void onCompleted() {
        close(Status.OK);
    }

    /** Rejects a handshake, and ends the stream. */
    private void reject(Admission.Denied denied, long epoch) {
        ConnectReply.Rejected.Builder rejected = ConnectReply.Rejected.newBuilder()
                .setReason(denied.reason())
                .setText(denied.text())
                .setConfigEpoch(epoch);
        if (WITH_INSTANCE.contains(denied.reason())) {
            // without marks, because a copy that lags would tell its administrator to replace the original
            rejected.setInstance(identities().instanceFor(new MemberId(handshake.getFromMember())).toBuilder()
                    .clearMarks());
        }
        reply(ConnectReply.newBuilder().setRejected(rejected).build());
        close(Status.OK);
    }

    /** Ends the stream with a status for the caller. Later calls have no effect. */
    void close(Status status) {
        synchronized (replies) {
            if (closed) {
                return;
            }
            closed = true;
            if (status.isOk()) {
                replies.onCompleted();
            } else {
                replies.onError(status.asRuntimeException());
            }
        }
        streams.ended(this);
    }

    private void reply(ConnectReply reply) {
        synchronized (replies) {
            if (!closed) {
                replies.onNext(reply);
            }
        }
    }
}
