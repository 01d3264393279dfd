package dev.paxoskv.node.server.api.etcd;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.main.etcd.Translated;
import dev.paxoskv.node.platform.tls.ClientTls;
import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.platform.tls.RenewableKeys;
import dev.paxoskv.node.platform.tls.TestAuthority;
import dev.paxoskv.node.platform.tls.TestAuthority.Issued;
import dev.paxoskv.node.platform.tls.TlsIdentity;
import io.etcd.jetcd.api.CompactionRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which certificates the client gRPC port accepts, with real handshakes. */
@Timeout(300)
@Tag("ci")
class ClientCertificatesTest {
    private static final String PUT = "POST /v3/kv/put";

    @TempDir
    Path directory;

    private TestAuthority cluster;
    private ClientTls anonymous;

    @BeforeEach
    void createAuthority() throws IOException {
        cluster = new TestAuthority(directory, "cluster");
        anonymous = ClientTls.read(cluster.certificate(), null, null);
    }

    @Test
    void onlyProbesWorkWithoutARequiredCertificate() throws IOException {
        try (LocalEtcd etcd = serve(identity(null, null, true))) {
            assertThat(put(etcd, anonymous)).isEqualTo(Status.Code.UNAUTHENTICATED);
            assertThat(http(etcd, sockets(anonymous), "TLSv1.3", PUT))
                    .startsWith("HTTP/1.1 401 ")
                    .contains("requires a valid client certificate");
            assertThat(http(etcd, sockets(anonymous), "TLSv1.3", "GET /livez")).startsWith("HTTP/1.1 200 ");

            ClientTls alice = cluster.user("alice").client(cluster);
            assertThat(http(etcd, sockets(alice), "TLSv1.3", PUT)).contains("\"revision\":\"2\"");
            assertThat(put(etcd, alice)).isEqualTo(Status.Code.OK);
        }
    }

    @Test
    void theCaForClientsReplacesThatOfTheMembers() throws IOException {
        TestAuthority clients = new TestAuthority(directory, "clients");
        TlsIdentity identity = identity(clients.certificate(), null, true);
        try (LocalEtcd etcd = serve(identity)) {
            Issued alice = clients.user("alice");
            assertThat(put(etcd, alice.client(cluster))).isEqualTo(Status.Code.OK);
            assertThat(put(etcd, cluster.user("root").client(cluster))).isEqualTo(Status.Code.UNAVAILABLE);

            TestAuthority next = new TestAuthority(directory, "next");
            Files.copy(next.certificate(), clients.certificate(), StandardCopyOption.REPLACE_EXISTING);
            identity.reload();
            assertThat(put(etcd, next.user("alice").client(cluster))).isEqualTo(Status.Code.OK);
            assertThat(put(etcd, alice.client(cluster))).isEqualTo(Status.Code.UNAVAILABLE);
        }
    }

    @Test
    void aRevocationReachesNewAndOpenConnections() throws IOException {
        Path lists = Files.writeString(directory.resolve("crl.pem"), cluster.revoking());
        TlsIdentity identity = identity(null, lists, false);
        Issued alice = cluster.user("alice");
        try (LocalEtcd etcd = serve(identity)) {
            ManagedChannel open = connect(etcd, alice.client(cluster));
            try {
                assertThat(put(open)).isEqualTo(Status.Code.OK);
                Files.writeString(lists, cluster.revoking(alice.serial()));
                identity.reload();
                // the second, if the node has closed the connection already
                assertThat(put(open)).isIn(Status.Code.UNAUTHENTICATED, Status.Code.UNAVAILABLE);
            } finally {
                open.shutdownNow();
            }
            assertThat(put(etcd, alice.client(cluster))).isEqualTo(Status.Code.UNAVAILABLE);
            assertThat(put(etcd, cluster.user("bob").client(cluster))).isEqualTo(Status.Code.OK);
            assertThat(put(etcd, anonymous)).isEqualTo(Status.Code.OK);
        }
    }

    @Test
    void aRevocationEndsStreamsAndARenewedCertificateWorks() throws Exception {
        Path lists = Files.writeString(directory.resolve("crl.pem"), cluster.revoking());
        TlsIdentity identity = identity(null, lists, true);
        Issued alice = cluster.user("alice");
        RenewableKeys keys = new RenewableKeys(alice);
        try (LocalEtcd etcd = serve(identity)) {
            ManagedChannel open = connect(etcd, keys.client(cluster));
            try {
                var watch =
                        ClientCalls.blockingBidiStreamingCall(open, WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
                WatchRequest create = WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("a")))
                        .build();
                watch.write(create);
                assertThat(watch.read().getCreated()).isTrue();
                watch.write(WatchRequest.newBuilder()
                        .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8("quiet")))
                        .build());
                long quiet = watch.read().getWatchId();
                for (int revision = 2; revision <= 4; revision++) {
                    assertThat(put(open)).isEqualTo(Status.Code.OK);
                    assertThat(watch.read().getEventsCount()).isOne();
                }
                KVGrpc.newBlockingStub(open)
                        .compact(CompactionRequest.newBuilder().setRevision(3).build());
                keys.renew(cluster.user("alice"));
                Files.writeString(lists, cluster.revoking(alice.serial()));
                identity.reload();
                assertThat(put(etcd, cluster.user("bob").client(cluster))).isEqualTo(Status.Code.OK);
                var resumePoint = watch.read();
                assertThat(resumePoint.getWatchId()).isEqualTo(quiet);
                assertThat(resumePoint.getEventsList()).isEmpty();
                assertThat(resumePoint.getHeader().getRevision()).isBetween(3L, 5L);
                assertThatThrownBy(watch::read).hasMessageContainingAll("UNAVAILABLE", "is revoked");
                Await.until(
                        "the client presents its new certificate",
                        Duration.ofMinutes(1),
                        () -> put(open) == Status.Code.OK);
            } finally {
                open.shutdownNow();
            }
        }
    }

    /** The client keeps its session, and so may not be asked for its certificate again. */
    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.3", "TLSv1.2"})
    void aResumedSessionDoesNotOutliveARevocation(String protocol) throws IOException {
        Path lists = Files.writeString(directory.resolve("crl.pem"), cluster.revoking());
        TlsIdentity identity = identity(null, lists, true);
        Issued alice = cluster.user("alice");
        RenewableKeys keys = new RenewableKeys(alice);
        SSLSocketFactory sockets = sockets(keys.client(cluster));
        try (LocalEtcd etcd = serve(identity)) {
            assertThat(http(etcd, sockets, protocol, PUT)).startsWith("HTTP/1.1 200 ");
            Files.writeString(lists, cluster.revoking(alice.serial()));
            identity.reload();
            assertThat(http(etcd, sockets, protocol, PUT)).matches("(?s)|HTTP/1.1 401 .*is revoked.*");
            keys.renew(cluster.user("alice"));
            Await.until(
                    "the client presents its new certificate",
                    Duration.ofMinutes(1),
                    () -> http(etcd, sockets, protocol, PUT).startsWith("HTTP/1.1 200 "));
        }
    }

    @Test
    void aClientNeedsAnAllowedHost() throws IOException {
        String flags = " --client-cert-allowed-hostname=127.0.0.1 --trusted-ca-file=" + cluster.certificate();
        try (NodeTls tls = Translated.of(Translated.clientTls(cluster.node()) + flags)
                        .tls();
                LocalEtcd etcd = new LocalEtcd(0, tls)) {
            assertThat(put(etcd, cluster.node().client(cluster))).isEqualTo(Status.Code.OK);
            assertThat(put(etcd, cluster.user("alice").client(cluster))).isNotEqualTo(Status.Code.OK);
            assertThat(put(etcd, anonymous)).isEqualTo(Status.Code.UNAUTHENTICATED);
        }
    }

    /** The node has an EC key and no CA, so it ignores the certificate of the client. */
    @ParameterizedTest
    @CsvSource({
        "--tls-min-version=TLS1.3, TLSv1.3, TLSv1.2",
        "--tls-max-version=TLS1.2, TLSv1.2, TLSv1.3",
        "--cipher-suites=TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305, TLSv1.3, TLSv1.2"
    })
    void restrictsVersionsAndCipherSuites(String flag, String accepted, String rejected) throws IOException {
        ClientTls client = cluster.user("alice").client(cluster);
        try (NodeTls tls = Translated.of(flag + Translated.clientTls(cluster.node()))
                        .tls();
                LocalEtcd etcd = new LocalEtcd(0, tls)) {
            assertThat(http(etcd, sockets(client), rejected, PUT)).isEmpty();
            assertThat(http(etcd, sockets(client), accepted, PUT)).startsWith("HTTP/1.1 200 ");
        }
    }

    private TlsIdentity identity(@Nullable Path clients, @Nullable Path lists, boolean isRequired) throws IOException {
        return new TlsIdentity(cluster.options(cluster.node(), clients, lists, isRequired));
    }

    private static LocalEtcd serve(TlsIdentity identity) throws IOException {
        return new LocalEtcd(0, new NodeTls(identity, false));
    }

    private static ManagedChannel connect(LocalEtcd etcd, ClientTls client) {
        return client.secure(NettyChannelBuilder.forAddress("127.0.0.1", etcd.port))
                .build();
    }

    private static Status.Code put(LocalEtcd etcd, ClientTls client) {
        ManagedChannel channel = connect(etcd, client);
        try {
            return put(channel);
        } finally {
            channel.shutdownNow();
        }
    }

    private static Status.Code put(ManagedChannel channel) {
        try {
            KVGrpc.newBlockingStub(channel)
                    .put(PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8("a"))
                            .build());
            return Status.Code.OK;
        } catch (StatusRuntimeException rejected) {
            return rejected.getStatus().getCode();
        }
    }

    private static SSLSocketFactory sockets(ClientTls client) {
        return client.context().getSocketFactory();
    }

    /** Returns the response on a new connection; empty if the handshake fails. */
    private static String http(LocalEtcd etcd, SSLSocketFactory client, String protocol, String line) {
        String body = "{\"key\":\"YQ==\"}";
        String request = line + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: " + body.length()
                + "\r\n\r\n" + body;
        try (SSLSocket socket = (SSLSocket) client.createSocket("127.0.0.1", etcd.port)) {
            socket.setEnabledProtocols(new String[] {protocol});
            socket.getOutputStream().write(request.getBytes(US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), US_ASCII);
        } catch (IOException rejected) {
            return "";
        }
    }
}
