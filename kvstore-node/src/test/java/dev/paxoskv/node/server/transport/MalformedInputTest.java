package dev.paxoskv.node.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.codec.MessageCodec;
import dev.paxoskv.node.paxos.Effect;
import dev.paxoskv.node.paxos.Input;
import dev.paxoskv.node.paxos.PaxosNode;
import dev.paxoskv.node.paxos.Recovered;
import dev.paxoskv.node.paxos.Tuning;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.Ballot;
import dev.paxoskv.node.paxos.model.Command;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.platform.network.RawHttp2;
import dev.paxoskv.peer.v1.ConnectReply;
import dev.paxoskv.peer.v1.ConnectRequest;
import dev.paxoskv.peer.v1.Frame;
import dev.paxoskv.peer.v1.Handshake;
import dev.paxoskv.peer.v1.IdentifyRequest;
import dev.paxoskv.peer.v1.Instance;
import dev.paxoskv.peer.v1.PeerGrpc;
import dev.paxoskv.peer.v1.PeerMessage;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that a node rejects peers that violate the protocol. */
@Timeout(300)
class MalformedInputTest {
    private static final TransportOptions OPTIONS = new TransportOptions(
            1 << 20,
            64 << 10,
            4 << 20,
            1000,
            Duration.ofMillis(5),
            Duration.ofMillis(50),
            Duration.ofSeconds(30),
            Duration.ofMillis(100),
            Duration.ofSeconds(30),
            Duration.ofHours(1),
            Duration.ofHours(1));

    private static final String IDENTIFY = PeerGrpc.getIdentifyMethod().getFullMethodName();

    private final TestNode node = new TestNode(1, OPTIONS);
    private final TestNode wellBehaved = new TestNode(2, OPTIONS);
    private final TestNode stranger = new TestNode(3, OPTIONS);
    private final ManagedChannel channel = stranger.channels.open(node.address());
    private final Replies replies = new Replies();

    @BeforeEach
    void start() {
        node.start(wellBehaved.peer(), stranger.peer());
        wellBehaved.start(node.peer());
    }

    @AfterEach
    void checkThatOtherPeersStillWork() throws InterruptedException {
        wellBehaved.events.awaitConnected();
        wellBehaved.send(node, new Message.ElectionRequest(9));
        assertThat(node.batch()).hasSize(1).allMatch(e -> e.from().equals(wellBehaved.self.member()));
        channel.shutdownNow();
        stranger.close();
        wellBehaved.close();
        node.close();
    }

    @Test
    void rejectsFrameBeforeHandshake() throws Exception {
        connect().onNext(frame(PeerMessage.getDefaultInstance()));
        assertThat(replies.end())
                .extracting(Status::getCode, Status::getDescription)
                .containsExactly(Status.Code.INVALID_ARGUMENT, "malformed: a frame before the handshake");
    }

    /** Each message has two bytes, but needs about 50 bytes of memory. */
    @Test
    void rejectsManyEmptyMessagesBeforeHandshake() throws Exception {
        connect()
                .onNext(frame(Collections.nCopies(400_000, PeerMessage.getDefaultInstance())
                        .toArray(PeerMessage[]::new)));
        assertThat(replies.end())
                .extracting(Status::getCode, Status::getDescription)
                .containsExactly(
                        Status.Code.INVALID_ARGUMENT, "malformed: the first message has more than 262144 bytes");
    }

    @Test
    void blocksMemberAfterMessageOfUnknownKind() throws Exception {
        StreamObserver<ConnectRequest> stream = connect();
        stream.onNext(hello());
        assertThat(replies.next().hasAccepted()).isTrue();
        stream.onNext(frame(PeerMessage.getDefaultInstance()));
        assertThat(replies.end().getDescription()).contains("malformed", "unknown kind");

        connect().onNext(hello());
        ConnectReply reply = replies.next();
        assertThat(reply.getRejected().getReason()).isEqualTo(ConnectReply.Reason.REASON_KEPT_OUT);
        assertThat(replies.end().isOk()).isTrue();
    }

    @Test
    void discardsValidMessagesOfMalformedFrame() throws Exception {
        StreamObserver<ConnectRequest> stream = connect();
        stream.onNext(hello());
        replies.next();
        PeerMessage good = PeerMessage.newBuilder()
                .setElectionRequest(PeerMessage.ElectionRequest.newBuilder().setRound(1))
                .build();
        stream.onNext(frame(good, PeerMessage.getDefaultInstance()));
        assertThat(replies.end().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
    }

    @Test
    void rejectsCommandWithoutOperation() throws Exception {
        StreamObserver<ConnectRequest> stream = connect();
        stream.onNext(hello());
        replies.next();
        Message forward = new Message.Forward(List.of(new Command(1, 1, 1, new byte[] {1, 2, 3})));
        stream.onNext(frame(MessageCodec.encode(forward)));
        assertThat(replies.end().getDescription()).contains("malformed");
    }

    /** Another member could only lead with a higher round, and there is none. */
    @Test
    void thePrepareWithTheHighestRoundIsNotPromised() throws Exception {
        MemberId caller = stranger.self.member();
        StreamObserver<ConnectRequest> stream = connect();
        stream.onNext(hello());
        replies.next();
        stream.onNext(frame(
                MessageCodec.encode(new Message.Prepare(new Ballot(Long.MAX_VALUE, caller), 1)),
                MessageCodec.encode(new Message.Prepare(new Ballot(7, caller), 1))));
        List<Member> members = Stream.of(node, wellBehaved, stranger)
                .map(each -> each.self.member())
                .map(id -> new Member(id, "n" + id, Member.Role.VOTER, "p" + id, "h" + id, "g" + id))
                .toList();
        PaxosNode core = new PaxosNode(
                Tuning.defaults(),
                new Genesis(TestNode.CLUSTER, 256, new Configuration(1, members)),
                node.self.member(),
                Recovered.nothing());
        assertThat(node.batch())
                .extracting(prepare ->
                        core.step(new Input.Received(prepare)).stream().anyMatch(Effect.Persist.class::isInstance))
                .containsExactly(false, true);
    }

    @Test
    void rejectsSecondHandshake() throws Exception {
        StreamObserver<ConnectRequest> stream = connect();
        stream.onNext(hello());
        replies.next();
        stream.onNext(hello());
        assertThat(replies.end().getDescription()).contains("second handshake");
    }

    @Test
    void rejectsEmptyRequest() throws Exception {
        connect().onNext(ConnectRequest.getDefaultInstance());
        assertThat(replies.end().getDescription()).contains("unknown kind");
    }

    @Test
    void rejectsFrameOverTheLimit() throws Exception {
        StreamObserver<ConnectRequest> stream = connect();
        stream.onNext(hello());
        replies.next();
        PeerMessage.Builder large = PeerMessage.newBuilder();
        large.getAcceptBuilder().setSlot(1).setEntry(com.google.protobuf.ByteString.copyFrom(new byte[1 << 20]));
        stream.onNext(frame(large.build()));
        assertThat(replies.end().isOk()).isFalse();
    }

    @Test
    void rejectsInvalidProtobuf() throws Exception {
        MethodDescriptor<byte[], ConnectReply> raw = PeerGrpc.getConnectMethod().toBuilder(
                        new RawMarshaller(), PeerGrpc.getConnectMethod().getResponseMarshaller())
                .build();
        ClientCalls.asyncBidiStreamingCall(channel.newCall(raw, CallOptions.DEFAULT), replies)
                .onNext(new byte[] {-1, -1, -1, -1});
        assertThat(replies.end().isOk()).isFalse();
    }

    @Test
    void newerStreamOfMemberReplacesOlderStream() throws Exception {
        connect().onNext(hello());
        assertThat(replies.next().hasAccepted()).isTrue();
        Replies second = new Replies();
        PeerGrpc.newStub(channel).connect(second).onNext(hello());
        assertThat(second.next().hasAccepted()).isTrue();
        assertThat(replies.end().getDescription()).contains("newer stream");
    }

    @Test
    void limitsStreamsWithoutHandshake() throws Exception {
        List<ManagedChannel> silent = new ArrayList<>();
        for (int i = 0; i <= 64; i++) {
            if (i % PeerServer.MAX_CALLS == 0) {
                silent.add(stranger.channels.open(node.address()));
            }
            PeerGrpc.newStub(silent.getLast()).connect(replies);
        }
        assertThat(replies.end().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        // the remaining silent streams end after a timeout, or with their connection
        for (ManagedChannel each : silent) {
            each.shutdownNow();
            assertThat(each.awaitTermination(TestNode.PATIENCE.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
        }
    }

    /** An attacker does not confirm the limit that the server announces. */
    @Test
    void limitsTheCallsOfAConnection() throws IOException {
        try (RawHttp2 attacker = connection()) {
            for (int i = 0; i <= PeerServer.MAX_CALLS; i++) {
                attacker.begin(IDENTIFY);
            }
            attacker.awaitReset();
        }
    }

    /** The connection between the members is older than all of them. */
    @Test
    void aNewConnectionReplacesTheOldestOneThatNoMemberUses() throws Exception {
        wellBehaved.events.awaitConnected();
        List<RawHttp2> attackers = new ArrayList<>();
        for (int i = 0; i < PeerConnections.MAX_CONNECTIONS; i++) {
            attackers.add(connection());
        }
        attackers.getFirst().awaitEnd();
        wellBehaved.send(node, new Message.ElectionRequest(8));
        assertThat(node.batch()).hasSize(1);
        for (RawHttp2 attacker : attackers) {
            attacker.close();
        }
        wellBehaved.events.connected(node.self.member()); // the end of each test awaits this event too
    }

    @Test
    void limitsTheTotalMemoryOfIncompleteFirstMessages() throws IOException {
        int size = 60_000; // fits into the window for flow control
        try (RawHttp2 attacker = connection()) {
            for (int sent = 0; sent <= TestNode.FIRST_MESSAGE_BYTES; sent += size) {
                attacker.sendPart(attacker.begin(IDENTIFY), size + 1, size);
            }
            attacker.awaitAnswer();
        }
    }

    private RawHttp2 connection() throws IOException {
        return new RawHttp2(Integer.parseInt(node.address().substring("127.0.0.1:".length())), 65_535);
    }

    @Test
    void rejectsInvalidIntroduction() throws Exception {
        node.endpoint.serveIdentity(asker -> asker);
        CompletableFuture<Status> end = new CompletableFuture<>();
        for (IdentifyRequest request : List.of(
                IdentifyRequest.getDefaultInstance(),
                IdentifyRequest.newBuilder().setMemberId(1).build())) {
            try {
                PeerGrpc.newBlockingStub(channel).identify(request);
            } catch (StatusRuntimeException rejected) {
                end.complete(rejected.getStatus());
            }
            assertThat(end.get(1, TimeUnit.MINUTES).getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
        }
    }

    private StreamObserver<ConnectRequest> connect() {
        return PeerGrpc.newStub(channel).connect(replies);
    }

    private ConnectRequest hello() {
        return ConnectRequest.newBuilder()
                .setHello(Handshake.newBuilder()
                        .setClusterId(node.self.cluster().value())
                        .setFromMember(stranger.self.member().value())
                        .setToMember(node.self.member().value())
                        .setVersionMin(1)
                        .setVersionMax(Envelope.PROTOCOL_VERSION)
                        .setInstance(Instance.newBuilder()
                                .setProcess(stranger.standing.process())
                                .setStartedAt(stranger.address()))
                        .setName("n3"))
                .build();
    }

    private static ConnectRequest frame(PeerMessage... messages) {
        return ConnectRequest.newBuilder()
                .setFrame(Frame.newBuilder().addAllMessages(List.of(messages)))
                .build();
    }

    private static final class RawMarshaller implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            throw new UnsupportedOperationException();
        }
    }
}
