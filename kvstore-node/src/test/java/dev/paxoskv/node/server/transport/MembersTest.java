package dev.paxoskv.node.server.transport;

import static dev.paxoskv.node.server.transport.PeerTransportTest.OPTIONS;
import static dev.paxoskv.node.server.transport.PeerTransportTest.connect;
import static dev.paxoskv.node.server.transport.PeerTransportTest.options;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.paxos.formation.Introduction.Membership;
import dev.paxoskv.node.paxos.message.Envelope;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.paxos.model.ClusterId;
import dev.paxoskv.node.paxos.model.Configuration;
import dev.paxoskv.node.paxos.model.Genesis;
import dev.paxoskv.node.paxos.model.Member;
import dev.paxoskv.node.paxos.model.MemberId;
import dev.paxoskv.node.server.transport.TransportListener.Drop;
import dev.paxoskv.node.server.transport.formation.ClusterDiscovery;
import dev.paxoskv.peer.v1.ConnectReply.Reason;
import dev.paxoskv.peer.v1.ConnectRequest;
import dev.paxoskv.peer.v1.Handshake;
import dev.paxoskv.peer.v1.PeerGrpc;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests which peers a node communicates with while the membership changes. */
@Timeout(300)
class MembersTest {

    @Test
    void communicatesWithMemberThatIsNotKnownYet() throws InterruptedException {
        try (TestNode added = new TestNode(1, OPTIONS);
                TestNode lagging = new TestNode(2, OPTIONS)) {
            lagging.start();
            added.start(lagging.peer());
            added.events.awaitConnected();
            lagging.events.awaitConnected();
            added.send(lagging, new Message.ElectionRequest(1));
            assertThat(lagging.batch()).extracting(Envelope::from).containsExactly(added.self.member());
            lagging.send(added, new Message.ElectionRequest(2));
            assertThat(added.batch()).hasSize(1);
        }
    }

    @Test
    void forgetsDisconnectedGuestUnlessItBecameMember() throws InterruptedException {
        try (TestNode guest = new TestNode(1, OPTIONS);
                TestNode node = new TestNode(2, OPTIONS);
                TestNode member = new TestNode(3, OPTIONS)) {
            node.start();
            guest.start(node.peer());
            member.start(node.peer());
            node.events.awaitConnected();
            node.events.awaitConnected();
            Configuration configuration = configuration(4, List.of(), node, member);
            node.transport().members(configuration, configuration);
            guest.transport().stop(Duration.ZERO);
            member.transport().stop(Duration.ZERO);
            sendUntilDropped(node, guest, Drop.UNKNOWN_PEER);
            sendUntilDropped(node, member, Drop.NOT_CONNECTED);
        }
    }

    @Test
    void limitsGuests() throws InterruptedException {
        try (TestNode node = new TestNode(1, OPTIONS)) {
            node.start();
            ManagedChannel channel = node.channels.open(node.address());
            List<Replies> admitted = new ArrayList<>();
            for (int i = 0; i < 16; i++) {
                admitted.add(hello(channel, node, 100 + i));
                assertThat(admitted.getLast().next().hasAccepted()).isTrue();
            }
            ManagedChannel second = node.channels.open(node.address()); // a connection has at most 16 calls
            Replies rejected = hello(second, node, 999);
            assertThat(rejected.next().getRejected().getReason()).isEqualTo(Reason.REASON_UNKNOWN_MEMBER);
            assertThat(hello(second, node, 100).next().hasAccepted())
                    .as("a new stream of a guest replaces its old one")
                    .isTrue();
            channel.shutdownNow();
            second.shutdownNow();
        }
    }

    private static Replies hello(ManagedChannel channel, TestNode to, long from) {
        Replies replies = new Replies();
        PeerGrpc.newStub(channel)
                .connect(replies)
                .onNext(ConnectRequest.newBuilder()
                        .setHello(Handshake.newBuilder()
                                .setClusterId(to.self.cluster().value())
                                .setFromMember(from)
                                .setToMember(to.self.member().value())
                                .setVersionMin(1)
                                .setVersionMax(Envelope.PROTOCOL_VERSION))
                        .build());
        return replies;
    }

    @Test
    void disconnectsRemovedMemberAndTellsItWhy() throws InterruptedException {
        try (TestNode removed = new TestNode(1, OPTIONS);
                TestNode node = new TestNode(2, OPTIONS)) {
            connect(removed, node);
            Configuration without = configuration(7, List.of(removed.self.member()), node);
            node.transport().members(without, without);
            removed.events.awaitDisconnected("was removed from the cluster");
            assertThat(removed.batch())
                    .containsExactly(new Envelope(
                            TestNode.CLUSTER,
                            node.self.member(),
                            removed.self.member(),
                            Envelope.PROTOCOL_VERSION,
                            new Message.Removed(7)));
            node.send(removed, new Message.Removed(8));
            assertThat(received(removed, new Message.Removed(8)))
                    .as("the removed member still receives notifications for a while")
                    .isTrue();
        }
    }

    private static boolean received(TestNode node, Message message) throws InterruptedException {
        while (node.batch().stream().noneMatch(envelope -> envelope.message().equals(message))) {
            // skips the notifications of earlier rejections
        }
        return true;
    }

    @Test
    void forgetsRemovedMemberAfterTimeout() throws InterruptedException {
        try (TestNode removed = new TestNode(1, OPTIONS);
                TestNode node = new TestNode(2, options(Duration.ZERO))) {
            connect(removed, node);
            Configuration without = configuration(7, List.of(removed.self.member()), node);
            node.transport().members(without, without);
            sendUntilDropped(node, removed, Drop.UNKNOWN_PEER);
        }
    }

    @Test
    void doesNotReconnectToRemovedMember() throws InterruptedException {
        try (TestNode removed = new TestNode(1, OPTIONS);
                TestNode node = new TestNode(2, OPTIONS)) {
            connect(removed, node);
            Configuration without = configuration(7, List.of(removed.self.member()), node);
            node.transport().members(without, without);
            removed.stop();
            sendUntilDropped(node, removed, Drop.UNKNOWN_PEER);
        }
    }

    @Test
    void acceptsMessagesOfMemberUntilItsRemovalIsCommitted() throws InterruptedException {
        try (TestNode removed = new TestNode(1, OPTIONS);
                TestNode node = new TestNode(2, OPTIONS)) {
            connect(removed, node);
            Configuration before = configuration(6, List.of(), node, removed);
            Configuration without = configuration(7, List.of(removed.self.member()), node);
            node.transport().members(before, without);
            removed.send(node, new Message.ElectionRequest(3));
            assertThat(node.batch()).extracting(Envelope::message).containsExactly(new Message.ElectionRequest(3));
            node.transport().members(without, without);
            removed.events.awaitDisconnected("was removed");
        }
    }

    @Test
    void connectsToHintedMembersUntilNewerConfiguration() throws InterruptedException {
        try (TestNode node = new TestNode(1, OPTIONS);
                TestNode hinted = new TestNode(2, OPTIONS)) {
            hinted.start(node.peer());
            node.start();
            hinted.events.awaitConnected();
            node.transport().hint(configuration(5, List.of(), node, hinted));
            node.events.awaitConnected();
            Configuration older = configuration(4, List.of(), node);
            node.transport().members(older, older);
            node.send(hinted, new Message.ElectionRequest(1));
            assertThat(hinted.batch()).hasSize(1);
        }
    }

    @Test
    void keepsMemberUntilItsRemovalIsCommitted() throws InterruptedException {
        try (TestNode removed = new TestNode(1, OPTIONS);
                TestNode node = new TestNode(2, OPTIONS)) {
            connect(removed, node);
            Configuration before = configuration(6, List.of(), node, removed);
            Configuration without = configuration(7, List.of(removed.self.member()), node);
            node.transport().members(before, without);
            removed.transport().hint(without);
            node.send(removed, new Message.ElectionRequest(3));
            assertThat(removed.batch())
                    .as("no notification of the removal")
                    .extracting(Envelope::message)
                    .containsExactly(new Message.ElectionRequest(3));
        }
    }

    @Test
    void memberWithoutLeaderDiscoversItsCluster() throws Exception {
        try (TestNode lost = new TestNode(1, OPTIONS);
                TestNode stranger = new TestNode(2, OPTIONS);
                TestNode member = new TestNode(3, OPTIONS)) {
            Genesis genesis = new Genesis(TestNode.CLUSTER, 8, configuration(1, List.of(), lost));
            Genesis foreign = new Genesis(new ClusterId(9), 8, configuration(1, List.of(), stranger));
            Configuration without = configuration(6, List.of(lost.self.member()), member);
            stranger.endpoint.serveIdentity(_ -> stranger.introduction(Membership.of(foreign)));
            member.endpoint.serveIdentity(_ -> member.introduction(new Membership(genesis, without)));
            member.start();
            member.transport().members(without, without);
            lost.start();
            ClusterDiscovery discovery =
                    lost.discovery(Membership.of(genesis), stranger.address(), "127.0.0.1:1", member.address());
            Thread watching = run(discovery, lost.transport()::hint);
            assertThat(lost.batch())
                    .extracting(Envelope::from, Envelope::message)
                    .containsExactly(tuple(member.self.member(), new Message.Removed(6)));
            discovery.stop();
            watching.join(TestNode.PATIENCE.toMillis());
            assertThat(watching.isAlive()).isFalse();
        }
    }

    @Test
    void leftoverWithTheSameIdGivesNoHintAndCountsOnlyWhileItAnswers() throws Exception {
        try (TestNode founder = new TestNode(1, OPTIONS)) {
            TestNode leftover = new TestNode(2, OPTIONS);
            Genesis own = new Genesis(TestNode.CLUSTER, 8, configuration(1, List.of(), founder));
            Genesis old = new Genesis(TestNode.CLUSTER, 8, configuration(1, List.of(), founder, leftover));
            leftover.endpoint.serveIdentity(_ -> leftover.introduction(Membership.of(old)));
            List<Configuration> hints = new CopyOnWriteArrayList<>();
            ClusterDiscovery discovery = founder.discovery(Membership.of(own), leftover.address());
            Thread watching = run(discovery, hints::add);
            try {
                try (leftover) {
                    Await.until(
                            "the founder is out",
                            TestNode.PATIENCE,
                            () -> founder.exclusion().isPresent());
                }
                Await.until(
                        "the claim lapses",
                        TestNode.PATIENCE,
                        () -> founder.exclusion().isEmpty());
            } finally {
                discovery.stop();
                watching.join(TestNode.PATIENCE.toMillis());
            }
            assertThat(hints).isEmpty();
        }
    }

    private static Thread run(ClusterDiscovery discovery, Consumer<Configuration> hints) {
        return Thread.ofPlatform().daemon().start(() -> {
            try {
                discovery.run(() -> true, Duration.ofMillis(20), hints);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        });
    }

    @Test
    void invalidAddressDoesNotPreventLaterConnection() throws InterruptedException {
        try (TestNode node = new TestNode(1, OPTIONS);
                TestNode other = new TestNode(2, OPTIONS)) {
            other.start(node.peer());
            node.start(new Peer(other.self.member(), "n2", "no address at all"));
            node.events.awaitDisconnected("invalid address");
            node.transport().update(AddressBook.of(List.of(other.peer())));
            node.events.awaitConnected();
        }
    }

    /** Waits until the node knows that the peer is unreachable. Messages before that can get lost. */
    private static void sendUntilDropped(TestNode from, TestNode to, Drop reason) {
        while (from.events.dropped(reason) == 0) {
            from.send(to, new Message.ElectionRequest(1));
            Await.nextCheck();
        }
    }

    private static Configuration configuration(long epoch, List<MemberId> removed, TestNode... nodes) {
        List<Member> members = new ArrayList<>();
        for (TestNode node : nodes) {
            members.add(new Member(
                    node.self.member(), node.self.name(), Member.Role.VOTER, node.address(), "http:1", "grpc:1"));
        }
        return new Configuration(epoch, members, removed, Configuration.BASE_LEVEL);
    }
}
