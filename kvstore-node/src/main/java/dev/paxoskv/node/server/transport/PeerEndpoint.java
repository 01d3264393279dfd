package dev.paxoskv.node.server.transport;

import com.google.protobuf.ByteString;
import dev.paxoskv.node.data.codec.IntroductionCodec;
import dev.paxoskv.node.data.codec.MalformedException;
import dev.paxoskv.node.paxos.formation.Introduction;
import dev.paxoskv.node.paxos.formation.ListedPeer;
import dev.paxoskv.node.platform.network.Refusals;
import dev.paxoskv.node.server.replica.peers.RenewalBackup;
import dev.paxoskv.node.server.replica.peers.TokenUses;
import dev.paxoskv.peer.v1.ConnectReply;
import dev.paxoskv.peer.v1.ConnectRequest;
import dev.paxoskv.peer.v1.Handshake;
import dev.paxoskv.peer.v1.IdentifyReply;
import dev.paxoskv.peer.v1.IdentifyRequest;
import dev.paxoskv.peer.v1.PeerGrpc;
import dev.paxoskv.peer.v1.RenewalsReply;
import dev.paxoskv.peer.v1.RenewalsRequest;
import dev.paxoskv.peer.v1.ReportReply;
import dev.paxoskv.peer.v1.ReportRequest;
import dev.paxoskv.peer.v1.SnapshotFrame;
import dev.paxoskv.peer.v1.SnapshotRequest;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.net.SocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The service of {@link PeerServer}. Until the node knows its cluster, it answers with a temporary error. */
public final class PeerEndpoint extends PeerGrpc.PeerImplBase {
    private static final String NOT_READY = "the node has just started and does not know its cluster yet; retry";
    private static final int MAX_ADDRESS_LENGTH = 300;

    private volatile @Nullable UnaryOperator<Introduction> identity;
    private volatile @Nullable Inquiry foreignCallers;
    private volatile @Nullable InboundStreams streams;
    private volatile @Nullable SnapshotStreams snapshots;
    private volatile @Nullable RenewalBackup renewals;
    private volatile @Nullable Function<byte[], CompletableFuture<byte[]>> reports;
    private volatile TokenUses tokenUses = TokenUses.NONE;
    private volatile Function<Caller, CompletableFuture<Void>> beforeSnapshot =
            _ -> CompletableFuture.completedFuture(null);

    /**
     * Sets the function that responds to peers which ask for this node's identity.
     *
     * @param answer returns this node's introduction for that of the peer; called on network threads, must not block
     */
    public void serveIdentity(UnaryOperator<Introduction> answer) {
        identity = answer;
    }

    /** Finds out who runs at a peer address. */
    public interface Inquiry {
        /** Must not block. If it asks and gets an answer, it passes on this node's introduction and that answer. */
        void ask(String address, BiConsumer<Introduction, Introduction> answered);

        /** Completes when the open question to an address, if there is one, was judged or has failed. */
        default CompletableFuture<Void> settled(String address) {
            return CompletableFuture.completedFuture(null);
        }
    }

    /** Sets who gets the peer addresses of nodes that are not in this node's cluster, but call it or answer for a member. */
    public void reportForeignCallers(Inquiry listener) {
        foreignCallers = listener;
    }

    void foreignCall(Handshake hello, Caller caller, BiConsumer<Introduction, Introduction> answered) {
        String address = Handshakes.printable(hello.getPeerAddress(), MAX_ADDRESS_LENGTH);
        if (!ListedPeer.host(address).isEmpty() && caller.isAt(address)) {
            var _ = inquire(address, answered);
        }
    }

    CompletableFuture<Void> inquire(String address, BiConsumer<Introduction, Introduction> answered) {
        Inquiry listener = foreignCallers;
        if (listener == null) {
            return CompletableFuture.completedFuture(null);
        }
        listener.ask(address, answered);
        return listener.settled(address);
    }

    /** Sets the function that remembers renewals of leases for other members; called on network threads, must not block. */
    public void serveRenewals(RenewalBackup backup) {
        renewals = backup;
    }

    /** Sets the function that answers the questions of other members; called on network threads, must not block. */
    public void serveReports(Function<byte[], CompletableFuture<byte[]>> answer) {
        reports = answer;
    }

    /** Sets what this node reports to its peers about login tokens, and who receives their reports. */
    public void shareTokenUses(TokenUses uses) {
        tokenUses = uses;
    }

    TokenUses tokenUses() {
        return tokenUses;
    }

    /** Whether a member has its stream on the connection from this address. */
    boolean isMember(SocketAddress address) {
        InboundStreams inbound = streams;
        return inbound != null && inbound.isMember(address);
    }

    void serveStreams(InboundStreams inbound) {
        streams = inbound;
    }

    /** Sets what prepares the connection of a member for a snapshot. */
    void beforeSnapshot(Function<Caller, CompletableFuture<Void>> prepare) {
        beforeSnapshot = prepare;
    }

    void serveSnapshots(SnapshotStreams outbound) {
        snapshots = outbound;
    }

    @Override
    public StreamObserver<ConnectRequest> connect(StreamObserver<ConnectReply> replies) {
        InboundStreams inbound = streams;
        if (inbound == null) {
            return new Early(replies, Caller.current());
        }
        return inbound.open(replies, Caller.current());
    }

    @Override
    public void pullSnapshot(SnapshotRequest request, StreamObserver<SnapshotFrame> replies) {
        SnapshotStreams outbound = snapshots;
        if (outbound == null) {
            replies.onError(Status.UNAVAILABLE.withDescription(NOT_READY).asRuntimeException());
        } else {
            outbound.open(request, Caller.current(), (ServerCallStreamObserver<SnapshotFrame>) replies, beforeSnapshot);
        }
    }

    @Override
    public void rememberRenewals(RenewalsRequest request, StreamObserver<RenewalsReply> replies) {
        InboundStreams inbound = streams;
        RenewalBackup backup = renewals;
        if (inbound == null || backup == null) {
            replies.onError(Status.UNAVAILABLE.withDescription(NOT_READY).asRuntimeException());
        } else if (inbound.admit(request.getHello(), Caller.current()) instanceof Admission.Denied denied) {
            replies.onError(
                    Status.PERMISSION_DENIED.withDescription(denied.text()).asRuntimeException());
        } else {
            var _ = backup.remember(request.getLeasesList(), request.getRenewals())
                    .thenAccept(remembered -> {
                        replies.onNext(RenewalsReply.newBuilder()
                                .setRemembered(remembered)
                                .build());
                        replies.onCompleted();
                    });
        }
    }

    @Override
    public void report(ReportRequest request, StreamObserver<ReportReply> replies) {
        InboundStreams inbound = streams;
        Function<byte[], CompletableFuture<byte[]>> answer = reports;
        if (inbound == null || answer == null) {
            replies.onError(
                    Status.FAILED_PRECONDITION.withDescription(NOT_READY).asRuntimeException());
        } else if (inbound.admit(request.getHello(), Caller.current()) instanceof Admission.Denied denied) {
            replies.onError(
                    Status.PERMISSION_DENIED.withDescription(denied.text()).asRuntimeException());
        } else {
            var _ = answer.apply(request.getQuestion().toByteArray()).whenComplete((report, failure) -> {
                if (failure == null) {
                    replies.onNext(ReportReply.newBuilder()
                            .setReport(ByteString.copyFrom(report))
                            .build());
                    replies.onCompleted();
                } else {
                    replies.onError(Status.FAILED_PRECONDITION
                            .withDescription("it cannot report now")
                            .asRuntimeException());
                }
            });
        }
    }

    @Override
    public void identify(IdentifyRequest request, StreamObserver<IdentifyReply> replies) {
        UnaryOperator<Introduction> answer = identity;
        if (answer == null) {
            replies.onError(Status.UNAVAILABLE.withDescription(NOT_READY).asRuntimeException());
            return;
        }
        try {
            Introduction asker = IntroductionCodec.decode(request);
            if (!isGenuine(asker)) {
                String cause = "the caller's certificate is not valid for the address in its introduction";
                Refusals.log(Caller.current().address(), null, cause);
                replies.onError(Status.PERMISSION_DENIED.withDescription(cause).asRuntimeException());
                return;
            }
            replies.onNext(IntroductionCodec.encodeReply(answer.apply(asker)));
            replies.onCompleted();
        } catch (MalformedException broken) {
            replies.onError(Status.INVALID_ARGUMENT
                    .withDescription("malformed: " + broken.getMessage())
                    .asRuntimeException());
        }
    }

    /** The caller may omit its address, or the host if it does not know it. */
    private static boolean isGenuine(Introduction asker) {
        String address = asker.line().map(ListedPeer::peer).orElse("");
        return ListedPeer.host(address).isEmpty() || Caller.current().isAt(address);
    }

    /** A stream to a node without a cluster. It is rejected at once, or after its handshake if callers are reported. */
    private final class Early implements StreamObserver<ConnectRequest> {
        private final StreamObserver<ConnectReply> replies;
        private final Caller caller;
        private boolean awaitsHello = foreignCallers != null;

        Early(StreamObserver<ConnectReply> replies, Caller caller) {
            this.replies = replies;
            this.caller = caller;
            if (!awaitsHello) {
                reject();
            }
        }

        @Override
        public void onNext(ConnectRequest request) {
            if (awaitsHello) {
                awaitsHello = false;
                foreignCall(request.getHello(), caller, (_, _) -> {});
                reject();
            }
        }

        private void reject() {
            replies.onNext(ConnectReply.newBuilder()
                    .setRejected(ConnectReply.Rejected.newBuilder()
                            .setReason(ConnectReply.Reason.REASON_NOT_READY)
                            .setText(NOT_READY))
                    .build());
            replies.onCompleted();
        }

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {
            onNext(ConnectRequest.getDefaultInstance());
        }
    }
}
