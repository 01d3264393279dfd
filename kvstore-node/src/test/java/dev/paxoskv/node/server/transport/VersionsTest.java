package dev.paxoskv.node.server.transport;

import static dev.paxoskv.node.server.transport.PeerTransportTest.OPTIONS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.codec.MessageCodec;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.peer.v1.ConnectReply;
import dev.paxoskv.peer.v1.ConnectRequest;
import dev.paxoskv.peer.v1.Frame;
import dev.paxoskv.peer.v1.Handshake;
import dev.paxoskv.peer.v1.PeerGrpc;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests connections between builds with different protocol versions. */
@Timeout(300)
class VersionsTest {
    @Test
    void usesNewestVersionThatBothSupport() throws InterruptedException {
        try (TestNode node = new TestNode(1, OPTIONS)) {
            node.start();
            ManagedChannel channel = node.channels.open(node.address());
            for (int newest = Envelope.OLDEST_VERSION; newest <= Envelope.PROTOCOL_VERSION; newest++) {
                Replies replies = new Replies();
                StreamObserver<ConnectRequest> stream =
                        PeerGrpc.newStub(channel).connect(replies);
                stream.onNext(hello(node, newest));
                assertThat(replies.next().getAccepted().getVersion()).isEqualTo(newest);
                stream.onNext(ConnectRequest.newBuilder()
                        .setFrame(Frame.newBuilder().addMessages(MessageCodec.encode(new Message.ElectionRequest(1))))
                        .build());
                assertThat(node.batch()).extracting(Envelope::version).containsExactly(newest);
            }
            channel.shutdownNow();
        }
    }

    private static ConnectRequest hello(TestNode to, int newest) {
        return ConnectRequest.newBuilder()
                .setHello(Handshake.newBuilder()
                        .setClusterId(to.self.cluster().value())
                        .setFromMember(2)
                        .setToMember(to.self.member().value())
                        .setVersionMin(1)
                        .setVersionMax(newest))
                .build();
    }

    @Test
    void rejectsAnOlderPeerAndNamesBothWaysToUpgrade() throws InterruptedException {
        try (TestNode node = new TestNode(1, OPTIONS)) {
            node.start();
            ManagedChannel channel = node.channels.open(node.address());
            Replies replies = new Replies();
            PeerGrpc.newStub(channel).connect(replies).onNext(hello(node, Envelope.OLDEST_VERSION - 1));

            ConnectReply.Rejected rejected = replies.next().getRejected();
            assertThat(rejected.getReason()).isEqualTo(ConnectReply.Reason.REASON_VERSION);
            assertThat(rejected.getText()).contains("the caller 1 to 16", "go through release 0.5", "stop all members");
            channel.shutdownNow();
        }
    }
}
