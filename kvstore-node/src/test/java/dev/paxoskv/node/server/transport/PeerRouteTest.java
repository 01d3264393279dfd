package dev.paxoskv.node.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.platform.tls.TestCertificates;
import io.grpc.Status;
import java.net.InetAddress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests how a node reaches a peer whose configured address leads elsewhere. */
@Tag("ci")
class PeerRouteTest {
    private static final InetAddress OLD = InetAddress.ofLiteral("192.0.2.1");
    private static final InetAddress NEW = InetAddress.ofLiteral("192.0.2.2");

    private final PeerRoute route = new PeerRoute();

    @Test
    void usesOnlyTheConfiguredAddressUntilThePeerCalls() {
        assertThat(route.next()).isNull();
        assertThat(route.next()).isNull();
    }

    @Test
    void alternatesWhileAttemptsFail() {
        assertThat(route.calledFrom(OLD)).isFalse();
        assertThat(route.next()).isNull();
        assertThat(route.next()).isEqualTo(OLD);
        assertThat(route.next()).isNull();
    }

    @Test
    void followsAPeerThatMoved() {
        route.calledFrom(OLD);
        assertThat(route.calledFrom(NEW)).isTrue();
        assertThat(route.next()).isEqualTo(NEW);
    }

    /** Only a refusal at the configured address tells the protocol that the leader has ended. */
    @Test
    void triesTheConfiguredAddressFirstAfterAConnection() {
        route.calledFrom(OLD);
        route.next();
        route.connected();
        assertThat(route.next()).isNull();
    }

    @Test
    void forgetsTheOriginWithTheAddress() {
        route.calledFrom(OLD);
        route.next();
        route.forget();
        assertThat(route.next()).isNull();
    }

    @Test
    void reachesAPeerWhereItCalledFrom() throws InterruptedException {
        try (TestNode a = new TestNode(1, PeerTransportTest.OPTIONS);
                TestNode b = new TestNode(2, PeerTransportTest.OPTIONS)) {
            b.startedAt = elsewhere(b).address();
            a.start(elsewhere(b));
            b.start(a.peer());
            a.events.awaitConnected();
            a.send(b, new Message.ElectionRequest(7));
            assertThat(b.batch()).extracting(each -> each.message()).containsExactly(new Message.ElectionRequest(7));
        }
    }

    @Test
    void membersThatCannotCallEachOtherLearnTheirAddressesFromAThird() throws InterruptedException {
        try (TestNode third = new TestNode(3, PeerTransportTest.OPTIONS);
                TestNode a = new TestNode(1, PeerTransportTest.OPTIONS);
                TestNode b = new TestNode(2, PeerTransportTest.OPTIONS)) {
            a.startedAt = elsewhere(a).address();
            b.startedAt = elsewhere(b).address();
            third.start(elsewhere(a), elsewhere(b));
            a.start(third.peer(), elsewhere(b));
            a.events.awaitConnected();
            b.start(third.peer(), elsewhere(a));
            a.events.awaitConnected();
            a.send(b, new Message.ElectionRequest(7));
            assertThat(b.batch()).extracting(each -> each.message()).containsExactly(new Message.ElectionRequest(7));
        }
    }

    @Test
    void checksTheCertificateForTheConfiguredHost() throws InterruptedException {
        NodeTls tls = TestCertificates.NODE.node();
        try (TestNode b = new TestNode(TestNode.CLUSTER, 2, PeerTransportTest.OPTIONS, tls)) {
            b.start();
            assertThat(PeerTlsTest.answerTo(b.channels.open(b.address(), InetAddress.ofLiteral("127.0.0.1"))))
                    .isNotEqualTo(Status.Code.UNAVAILABLE);
            assertThat(PeerTlsTest.answerTo(
                            b.channels.open(elsewhere(b).address(), InetAddress.ofLiteral("127.0.0.1"))))
                    .isEqualTo(Status.Code.UNAVAILABLE);
        }
    }

    /** While TLS is optional, attempts alternate between TLS and plain text, and also between the routes. */
    @Test
    @Timeout(300)
    void aFailingDetourDoesNotHideAPeerWithoutTls() throws InterruptedException {
        NodeTls optional = new NodeTls(TestCertificates.identity(TestCertificates.NODE.options()), true);
        try (TestNode a = new TestNode(TestNode.CLUSTER, 1, PeerTransportTest.OPTIONS, optional);
                TestNode b = new TestNode(2, PeerTransportTest.OPTIONS)) {
            b.start();
            while (PeerTlsTest.answerTo(a.channels.open(b.address())) == Status.Code.UNAVAILABLE) {
                assertThat(PeerTlsTest.answerTo(a.channels.open(b.address(), InetAddress.ofLiteral("127.0.0.99"))))
                        .isEqualTo(Status.Code.UNAVAILABLE);
            }
        }
    }

    /** The same port at a loopback address where the node does not listen. */
    private static Peer elsewhere(TestNode node) {
        return new Peer(node.self.member(), node.self.name(), node.address().replace("127.0.0.1", "127.0.0.99"));
    }
}
