package dev.paxoskv.node.server.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.main.etcd.Translated;
import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.platform.tls.TestAuthority;
import dev.paxoskv.node.platform.tls.TestAuthority.Extension;
import dev.paxoskv.node.platform.tls.TestAuthority.Issued;
import dev.paxoskv.node.platform.tls.TlsIdentity;
import dev.paxoskv.peer.v1.ConnectRequest;
import dev.paxoskv.peer.v1.PeerGrpc;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the peer port rejects revoked certificates and those of the CA for clients, with real handshakes. */
@Timeout(300)
@Tag("ci")
class PeerCertificatesTest {
    @TempDir
    Path directory;

    @Test
    void aCertificateOfTheCaForClientsIsNoMember() throws IOException, InterruptedException {
        TestAuthority cluster = new TestAuthority(directory, "cluster");
        TestAuthority clients = new TestAuthority(directory, "clients");
        try (TestNode node =
                node(new TlsIdentity(cluster.options(cluster.node(), clients.certificate(), null, true)))) {
            assertThat(isAdmitted(node, context(cluster.node(), cluster))).isTrue();
            assertThat(isAdmitted(node, context(clients.node(), cluster))).isFalse();
        }
    }

    @Test
    void aDefectWithWhichANodeStartsLetsItIntoNoCluster() throws IOException, InterruptedException {
        TestAuthority cluster = new TestAuthority(directory, "cluster");
        try (TestNode member = node(new TlsIdentity(cluster.options(cluster.node(), null, null, false)))) {
            for (Issued defective : List.of(
                    cluster.issue("expired", Instant.parse("2002-01-01T00:00:00Z"), Extension.LOOPBACK),
                    cluster.issue("early", TestAuthority.END.minusSeconds(1), TestAuthority.END, Extension.LOOPBACK),
                    cluster.issue("server", Extension.LOOPBACK, Extension.ONLY_SERVER))) {
                assertThat(isAdmitted(member, context(defective, cluster))).isFalse();
            }
            assertThat(isAdmitted(member, context(cluster.node(), cluster))).isTrue();
        }
    }

    @Test
    void aNodeWithADefectiveCertificateStillVerifiesItsCallers() throws IOException, InterruptedException {
        TestAuthority cluster = new TestAuthority(directory, "cluster");
        Issued onlyServer = cluster.issue("node", Extension.LOOPBACK, Extension.ONLY_SERVER);
        try (TestNode node = node(new TlsIdentity(cluster.options(onlyServer, null, null, false)))) {
            assertThat(isAdmitted(node, context(cluster.node(), cluster))).isTrue();
            assertThat(isAdmitted(node, context(new TestAuthority(directory, "other").node(), cluster)))
                    .isFalse();
        }
    }

    @Test
    void aRevokedMemberIsRejectedEvenIfItResumesItsSession() throws IOException, InterruptedException {
        TestAuthority cluster = new TestAuthority(directory, "cluster");
        Path lists = Files.writeString(directory.resolve("crl.pem"), cluster.revoking());
        TlsIdentity identity = new TlsIdentity(cluster.options(cluster.node(), null, lists, false));
        Issued member = cluster.node();
        SslContext withSession = context(member, cluster);
        try (TestNode node = node(identity)) {
            assertThat(isAdmitted(node, withSession)).isTrue();
            Files.writeString(lists, cluster.revoking(member.serial()));
            identity.reload();
            assertThat(isAdmitted(node, withSession)).isFalse();
            assertThat(isAdmitted(node, context(member, cluster))).isFalse();
            assertThat(isAdmitted(node, context(cluster.node(), cluster))).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void expiryAndRevocationEndOpenStreamsInBothDirections(boolean expires) throws IOException, InterruptedException {
        TestAuthority cluster = new TestAuthority(directory, "cluster");
        Path lists = Files.writeString(directory.resolve("crl.pem"), cluster.revoking());
        TlsIdentity identity = new TlsIdentity(cluster.options(cluster.node(), null, lists, false));
        Issued issued = cluster.node();
        NodeTls revoked = new NodeTls(new TlsIdentity(cluster.options(issued, null, null, false)), false);
        try (TestNode node =
                        new TestNode(TestNode.CLUSTER, 1, PeerTransportTest.OPTIONS, new NodeTls(identity, false));
                TestNode member = new TestNode(TestNode.CLUSTER, 2, PeerTransportTest.OPTIONS, revoked)) {
            PeerTransportTest.connect(node, member);
            if (expires) {
                node.now = TestAuthority.END.plusSeconds(1);
            } else {
                Files.writeString(lists, cluster.revoking(issued.serial()));
                identity.reload();
            }
            assertThat(node.events.awaitDisconnected()).contains("expired or revoked");
            assertThat(member.events.awaitDisconnected()).contains("expired or revoked");
        }
    }

    @Test
    void separateCertificatesNeedTheCaForPeersAndAnAllowedName() throws IOException, InterruptedException {
        TestAuthority cluster = new TestAuthority(directory, "cluster");
        TestAuthority clients = new TestAuthority(directory, "clients");
        Issued member = cluster.issue("member", Extension.LOOPBACK);
        Issued server = clients.issue("member", Extension.LOOPBACK);
        String flags = Translated.peerTls(member, cluster) + Translated.clientTls(server)
                + " --peer-cert-allowed-cn=member --trusted-ca-file=" + clients.certificate();
        try (NodeTls tls = Translated.of(flags).tls();
                TestNode node = new TestNode(TestNode.CLUSTER, 1, PeerTransportTest.OPTIONS, tls)) {
            node.start();
            assertThat(isAdmitted(node, context(member, cluster))).isTrue();
            assertThat(isAdmitted(node, context(server, cluster))).isFalse();
            assertThat(isAdmitted(node, context(cluster.node(), cluster))).isFalse();
        }
    }

    @Test
    void membersConnectWithASecondCertificateIfTheFirstIsOnlyForServers() throws IOException, InterruptedException {
        TestAuthority cluster = new TestAuthority(directory, "cluster");
        Instant earlier = TestAuthority.END.minusSeconds(60);
        Translated flags = withClientCertificate(
                cluster,
                Extension.ONLY_SERVER,
                cluster.issue("caller", earlier, Extension.LOOPBACK, Extension.ONLY_CLIENT));
        assertThat(connectTwo(flags)).isEqualTo(earlier);
        assertThat(flags.warnings()).isEmpty();
    }

    @Test
    void anUnusableSecondCertificateIsNeverReplacedByTheFirst() throws IOException {
        TestAuthority cluster = new TestAuthority(directory, "cluster");
        Issued withoutHost = cluster.user("caller");
        for (Issued unusable : List.of(
                withoutHost,
                cluster.issue("caller", Extension.LOOPBACK, Extension.ONLY_SERVER),
                new TestAuthority(directory, "foreign").node())) {
            Translated flags = withClientCertificate(cluster, Extension.SERVER_AND_CLIENT, unusable);
            assertThatThrownBy(flags::config).hasMessageContainingAll("cannot use the client certificate", "or remove");
        }
        assertThat(withClientCertificate(cluster, Extension.ONLY_SERVER, withoutHost)
                        .config()
                        .peerTls())
                .hasValueSatisfying(options -> assertThat(options.outgoing()).isPresent());
        Files.delete(withoutHost.key());
        assertThatThrownBy(withClientCertificate(cluster, Extension.SERVER_AND_CLIENT, withoutHost)::config)
                .hasMessageContaining("does not exist");
        assertThatThrownBy(withClientCertificate(cluster, Extension.ONLY_SERVER, withoutHost)::config)
                .hasMessageContaining("does not exist");
    }

    private static Translated withClientCertificate(TestAuthority cluster, Extension usageOfFirst, Issued second)
            throws IOException {
        return Translated.of(Translated.peerTls(cluster.issue("server", Extension.LOOPBACK, usageOfFirst), cluster)
                + " --name=a --initial-cluster=a=https://127.0.0.1:2380,b=https://127.0.0.1:2381"
                + " --peer-client-cert-file=" + second.certificate() + " --peer-client-key-file=" + second.key());
    }

    /** Returns the expiry that the nodes report. */
    private static Instant connectTwo(Translated flags) throws IOException, InterruptedException {
        try (NodeTls tls = flags.tls();
                TestNode a = new TestNode(TestNode.CLUSTER, 1, PeerTransportTest.OPTIONS, tls);
                TestNode b = new TestNode(TestNode.CLUSTER, 2, PeerTransportTest.OPTIONS, tls)) {
            PeerTransportTest.connect(a, b);
            return tls.certificateExpiry().orElseThrow();
        }
    }

    @Test
    void membersWithSelfSignedCertificatesConnect() throws IOException, InterruptedException {
        Translated flags = Translated.of("--peer-auto-tls --listen-peer-urls=https://127.0.0.1:2380");
        try (NodeTls one = flags.tls();
                NodeTls two = flags.tls();
                TestNode a = new TestNode(TestNode.CLUSTER, 1, PeerTransportTest.OPTIONS, one);
                TestNode b = new TestNode(TestNode.CLUSTER, 2, PeerTransportTest.OPTIONS, two)) {
            PeerTransportTest.connect(a, b);
            assertThat(one.peerScheme()).isEqualTo("https");
            assertThat(one.scheme()).isEqualTo("http");
        }
    }

    private static TestNode node(TlsIdentity identity) {
        TestNode node = new TestNode(TestNode.CLUSTER, 1, PeerTransportTest.OPTIONS, new NodeTls(identity, false));
        node.start();
        return node;
    }

    private static SslContext context(Issued caller, TestAuthority trusted) throws IOException {
        return GrpcSslContexts.configure(GrpcSslContexts.forClient(), SslProvider.JDK)
                .trustManager(trusted.certificate().toFile())
                .keyManager(caller.certificate().toFile(), caller.key().toFile())
                .build();
    }

    /** Whether a call reaches the service, which rejects its empty request. */
    private static boolean isAdmitted(TestNode node, SslContext context) throws InterruptedException {
        ManagedChannel channel = NettyChannelBuilder.forTarget(node.address())
                .sslContext(context)
                .build();
        try {
            Replies replies = new Replies();
            PeerGrpc.newStub(channel).connect(replies).onNext(ConnectRequest.getDefaultInstance());
            Status.Code code = replies.end().getCode();
            return code != Status.Code.UNAVAILABLE && code != Status.Code.UNAUTHENTICATED;
        } finally {
            channel.shutdownNow();
        }
    }
}
