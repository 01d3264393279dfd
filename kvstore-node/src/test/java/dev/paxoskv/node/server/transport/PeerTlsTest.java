package dev.paxoskv.node.server.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.cluster.NodePorts;
import dev.paxoskv.node.data.snapshot.FramePosition;
import dev.paxoskv.node.paxos.message.Message;
import dev.paxoskv.node.platform.tls.ClientTls;
import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.platform.tls.TestAuthority;
import dev.paxoskv.node.platform.tls.TestCertificates;
import dev.paxoskv.node.platform.tls.TlsIdentity;
import dev.paxoskv.node.platform.tls.TlsOptions;
import dev.paxoskv.node.server.replica.peers.SnapshotPull;
import dev.paxoskv.node.server.replica.peers.SnapshotPullException;
import dev.paxoskv.peer.v1.ConnectRequest;
import dev.paxoskv.peer.v1.PeerGrpc;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests TLS on the peer port: which callers are accepted, and how a running cluster enables TLS. */
@Timeout(300)
@Tag("ci")
class PeerTlsTest {
    private static final TransportOptions OPTIONS = PeerTransportTest.OPTIONS;
    private static final int SILENT_CONNECTIONS = 1000;
    private static final NodeTls OURS = TestCertificates.NODE.node();

    private static TestNode node(long member, NodeTls tls) {
        return new TestNode(TestNode.CLUSTER, member, OPTIONS, tls);
    }

    @Test
    void membersWithCertificatesForTheirHostsTalk() throws InterruptedException {
        try (TestNode a = node(1, OURS);
                TestNode b = node(2, OURS)) {
            PeerTransportTest.connect(a, b);
            a.send(b, new Message.ElectionRequest(7));
            assertThat(b.batch()).extracting(each -> each.message()).containsExactly(new Message.ElectionRequest(7));
        }
    }

    @Test
    void membersAtIpv6AddressesTalkIfTheirCertificatesHaveThem() throws InterruptedException {
        assumeTrue(NodePorts.hasIpv6(), "skipped: this machine has no IPv6");
        NodeTls tls = TestCertificates.ALL_HOSTS.node();
        try (TestNode a = new TestNode(TestNode.CLUSTER, 1, OPTIONS, tls, "[::1]");
                TestNode b = new TestNode(TestNode.CLUSTER, 2, OPTIONS, tls, "[0:0::1]")) {
            PeerTransportTest.connect(a, b);
            a.send(b, new Message.ElectionRequest(7));
            assertThat(b.batch()).extracting(each -> each.message()).containsExactly(new Message.ElectionRequest(7));
        }
        try (TestNode a = new TestNode(TestNode.CLUSTER, 1, OPTIONS, tls, "[::1]");
                TestNode onlyIpv4 = new TestNode(TestNode.CLUSTER, 2, OPTIONS, OURS, "[::1]")) {
            a.start(onlyIpv4.peer());
            assertThat(a.events.awaitDisconnected()).contains("No subject alternative names matching IP address");
        }
    }

    /** The names of these CAs do not fit into a handshake message of Java. */
    @Test
    void membersWithALargeCaFileTalk(@TempDir Path directory) throws Exception {
        TlsOptions files = TestCertificates.NODE.installIn(directory);
        Path bundle = directory.resolve("ca.pem");
        for (int i = 0; i < 200; i++) {
            TestAuthority other = new TestAuthority(directory, "x".repeat(180) + i);
            Files.writeString(bundle, Files.readString(other.certificate()), StandardOpenOption.APPEND);
        }
        NodeTls tls = new NodeTls(TestCertificates.identity(files), false);
        try (TestNode a = node(1, tls);
                TestNode b = node(2, tls)) {
            PeerTransportTest.connect(a, b);
            ClientTls foreign = TestCertificates.RENEWED.client(List.of(bundle));
            assertThat(answerTo(foreign.secure(NettyChannelBuilder.forTarget(a.address()))
                            .build()))
                    .isEqualTo(Status.Code.UNAVAILABLE);
        }
        assertThat(Objects.requireNonNull(ClientTls.read(bundle, null, null).trust())
                        .getAcceptedIssuers())
                .as("a client, such as that for S3, lists all its CAs")
                .hasSize(201);
    }

    /** The configuration has member 2 on this host. The caller has a certificate for another host, or for no host. */
    @ParameterizedTest
    @EnumSource(names = {"OTHER_HOST", "USER"})
    void aStolenMemberIdIsRejected(TestCertificates certificate) throws InterruptedException {
        try (TestNode a = node(1, OURS);
                TestNode b = node(2, OURS);
                TestNode thief = node(2, certificate.node())) {
            a.start(b.peer());
            thief.start(a.peer());
            assertThat(thief.events.awaitDisconnected()).contains("rejected", "not valid for the host of member");
            b.start(a.peer());
            b.events.awaitConnected();
        }
    }

    /** Clients may also have a certificate for their host, so it does not prove that the caller is a member. */
    @Test
    void unknownMemberIsRejectedUntilItIsAdded() throws Exception {
        try (TestNode a = node(1, OURS);
                TestNode unknown = node(9, OURS)) {
            a.start();
            unknown.start(a.peer());
            assertThat(unknown.events.awaitDisconnected()).contains("rejected", "has no member");
            try (SnapshotPull pull = unknown.transport().pullSnapshot(a.self.member(), 0, FramePosition.START)) {
                assertThatExceptionOfType(SnapshotPullException.class)
                        .isThrownBy(() -> pull.next(TestNode.PATIENCE))
                        .withMessageContaining("has no member");
            }
            a.transport().update(AddressBook.of(List.of(unknown.peer())));
            unknown.events.awaitConnected();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"EXPIRED", "RENEWED"})
    void expiredAndForeignCertificatesAreRejected(TestCertificates certificate) throws InterruptedException {
        try (TestNode a = node(1, OURS)) {
            a.start();
            NettyChannelBuilder channel = NettyChannelBuilder.forTarget(a.address());
            assertThat(answerTo(certificate
                            .client(List.of(TestCertificates.NODE.authority()))
                            .secure(channel)
                            .build()))
                    .isEqualTo(Status.Code.UNAVAILABLE);
        }
    }

    @Test
    void callersWithoutACertificateAreRejected() throws InterruptedException {
        try (TestNode a = node(1, OURS)) {
            a.start();
            assertThat(answerTo(NettyChannelBuilder.forTarget(a.address())
                            .usePlaintext()
                            .build()))
                    .isEqualTo(Status.Code.UNAVAILABLE);
            ClientTls anonymous = new ClientTls(TestCertificates.NODE.client().trust(), null);
            assertThat(answerTo(anonymous
                            .secure(NettyChannelBuilder.forTarget(a.address()))
                            .build()))
                    .isEqualTo(Status.Code.UNAVAILABLE);
        }
    }

    static Status.Code answerTo(ManagedChannel channel) throws InterruptedException {
        try {
            Replies replies = new Replies();
            PeerGrpc.newStub(channel).connect(replies).onNext(ConnectRequest.getDefaultInstance());
            return replies.end().getCode();
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void runningClusterEnablesTlsNodeByNode() throws InterruptedException {
        TlsIdentity identity = TestCertificates.identity(TestCertificates.NODE.options());
        try (TestNode plaintext = node(1, NodeTls.OFF);
                TestNode optional = node(2, new NodeTls(identity, true));
                TestNode required = node(3, new NodeTls(identity, false))) {
            PeerTransportTest.connect(plaintext, optional);
            optional.transport().update(AddressBook.of(List.of(plaintext.peer(), required.peer())));
            required.start(optional.peer());
            required.events.awaitConnected();
            optional.events.awaitConnected();
            for (TestNode other : List.of(plaintext, required)) {
                other.send(optional, new Message.ElectionRequest(1));
                assertThat(optional.batch()).hasSize(1);
                optional.send(other, new Message.ElectionRequest(2));
                assertThat(other.batch()).hasSize(1);
            }
        }
    }

    @Test
    void membersReconnectWithRenewedCertificates(@TempDir Path first, @TempDir Path second) throws Exception {
        TlsIdentity one = TestCertificates.identity(TestCertificates.NODE.installIn(first));
        TlsIdentity two = TestCertificates.identity(TestCertificates.NODE.installIn(second));
        try (TestNode a = node(1, new NodeTls(one, false));
                TestNode b = node(2, new NodeTls(two, false))) {
            PeerTransportTest.connect(a, b);
            TestCertificates.RENEWED.installIn(first);
            TestCertificates.RENEWED.installIn(second);
            one.reload();
            two.reload();
            a.send(b, new Message.ElectionRequest(1));
            assertThat(b.batch()).hasSize(1);
            b.breakConnections();
            a.events.awaitDisconnected();
            a.events.awaitConnected();
            a.send(b, new Message.ElectionRequest(2));
            assertThat(b.batch()).hasSize(1);
        }
    }

    @Test
    void membersConnectDespiteManyConnectionsWithoutHandshake() throws Exception {
        try (TestNode a = node(1, OURS);
                TestNode b = node(2, OURS)) {
            a.start(b.peer());
            List<Socket> silent = new ArrayList<>();
            for (int i = 0; i < SILENT_CONNECTIONS; i++) {
                silent.add(new Socket(InetAddress.getLoopbackAddress(), port(a)));
            }
            b.start(a.peer());
            b.events.awaitConnected();
            for (Socket each : silent) {
                each.close();
            }
        }
    }

    private static int port(TestNode node) {
        return Integer.parseInt(node.address().substring("127.0.0.1:".length()));
    }

    /** Both ports close the connection after ten seconds, so the test waits for them at the same time. */
    @Test
    @Tag("full")
    void closesConnectionWithoutHandshake() throws IOException {
        TlsIdentity identity = TestCertificates.identity(TestCertificates.NODE.options());
        try (TestNode optional = node(1, new NodeTls(identity, true));
                TestNode required = node(2, new NodeTls(identity, false));
                Socket first = new Socket(InetAddress.getLoopbackAddress(), port(optional));
                Socket second = new Socket(InetAddress.getLoopbackAddress(), port(required))) {
            assertThat(first.getInputStream().read()).isEqualTo(-1);
            assertThat(second.getInputStream().read()).isEqualTo(-1);
        }
    }
}
