package dev.paxoskv.node.server.api.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.paxoskv.node.platform.tls.ClientTls;
import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.platform.tls.TestCertificates;
import dev.paxoskv.node.platform.tls.TlsIdentity;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Operation.GrantRole;
import dev.paxoskv.node.statemachine.command.Operation.OnBehalf;
import dev.paxoskv.node.statemachine.command.Operation.SwitchAuth;
import dev.paxoskv.node.statemachine.command.Principal;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthRoleAddRequest;
import io.etcd.jetcd.api.AuthUserAddRequest;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberRemoveRequest;
import io.etcd.jetcd.api.PutRequest;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The client gRPC port with TLS. */
@Timeout(300)
class EtcdTlsTest {
    private static final int WRITES_AFTER_A_RENEWAL = 20;
    private static final int SILENT_CONNECTIONS = 1000;

    @TempDir
    Path directory;

    /** Each request opens its own connection, and so gets the current certificate. */
    @Test
    void noRequestFailsWhileTheCertificateItsKeyAndTheAuthorityAreReplaced() throws Exception {
        TlsIdentity identity = TestCertificates.identity(TestCertificates.NODE.installIn(directory));
        ClientTls client = new ClientTls(
                TestCertificates.NODE
                        .client(List.of(TestCertificates.NODE.authority(), TestCertificates.RENEWED.authority()))
                        .trust(),
                null);
        identity.follow();
        try (LocalEtcd etcd = new LocalEtcd(0, new NodeTls(identity, false))) {
            for (TestCertificates next : List.of(TestCertificates.RENEWED, TestCertificates.NODE)) {
                var before = identity.certificate();
                next.installIn(directory);
                while (identity.certificate().equals(before)) {
                    put(client.secure(NettyChannelBuilder.forAddress("127.0.0.1", etcd.port)));
                }
                for (int i = 0; i < WRITES_AFTER_A_RENEWAL; i++) {
                    put(client.secure(NettyChannelBuilder.forAddress("127.0.0.1", etcd.port)));
                }
            }
        }
        identity.close();
    }

    private static void put(NettyChannelBuilder builder) {
        ManagedChannel channel = builder.build();
        try {
            KVGrpc.newBlockingStub(channel)
                    .put(PutRequest.newBuilder()
                            .setKey(ByteString.copyFrom("a", UTF_8))
                            .build());
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void connectionsWithoutAHandshakeDoNotDisturbOthers() throws IOException {
        try (LocalEtcd etcd = new LocalEtcd(0, TestCertificates.NODE.node())) {
            List<Socket> silent = new ArrayList<>();
            for (int i = 0; i < SILENT_CONNECTIONS; i++) {
                silent.add(new Socket(InetAddress.getLoopbackAddress(), etcd.port));
            }
            put(TestCertificates.USER.client().secure(NettyChannelBuilder.forAddress("127.0.0.1", etcd.port)));
            for (Socket each : silent) {
                each.close();
            }
        }
    }

    /** The client offers HTTP/2 too, as curl does. */
    @Test
    void jsonIsServedOnTheSamePort() throws Exception {
        try (LocalEtcd etcd = new LocalEtcd(0, TestCertificates.NODE.node());
                HttpClient client = HttpClient.newBuilder()
                        .sslContext(TestCertificates.USER.client().context())
                        .build()) {
            HttpRequest put = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + etcd.port + "/v3/kv/put"))
                    .POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"YQ==\"}"))
                    .build();
            assertThat(client.send(put, HttpResponse.BodyHandlers.ofString()).body())
                    .contains("\"revision\":\"2\"");
        }
    }

    /**
     * Clients that add users and enable authentication choose the administrators. So managing users counts as
     * administration.
     */
    @Test
    void administrationCanRequireTheCertificateOfRootWithoutUsers() throws IOException {
        TlsIdentity identity = TestCertificates.identity(TestCertificates.NODE.options());
        try (LocalEtcd etcd = new LocalEtcd(0, new NodeTls(identity, false, true))) {
            put(TestCertificates.USER.client().secure(NettyChannelBuilder.forAddress("127.0.0.1", etcd.port)));
            assertThat(administer(etcd, TestCertificates.USER))
                    .containsExactly(Status.Code.PERMISSION_DENIED, Status.Code.PERMISSION_DENIED);
            assertThat(administer(etcd, TestCertificates.ROOT)).containsExactly(Status.Code.OK, Status.Code.NOT_FOUND);
        }
    }

    /** The node still believes that the users decide. */
    @Test
    void aLaggingNodeRequiresTheCertificateOfRootToo() throws IOException {
        TlsIdentity identity = TestCertificates.identity(TestCertificates.NODE.options());
        try (LocalEtcd etcd = new LocalEtcd(0, new NodeTls(identity, false, true))) {
            etcd.store.write(new AddUser("root", new byte[0])).join();
            etcd.store.write(new GrantRole("root", "root")).join();
            etcd.store.write(new SwitchAuth(true)).join();
            etcd.store.missChangesOfUsers();
            etcd.store
                    .write(new OnBehalf(Principal.NODE, new SwitchAuth(false)))
                    .join();
            ManagedChannel channel = TestCertificates.USER
                    .client()
                    .secure(NettyChannelBuilder.forAddress("127.0.0.1", etcd.port))
                    .build();
            assertThat(codeOf(() -> AuthGrpc.newBlockingStub(channel)
                            .roleAdd(AuthRoleAddRequest.newBuilder()
                                    .setName("app")
                                    .build())))
                    .isEqualTo(Status.Code.PERMISSION_DENIED);
            channel.shutdownNow();
        }
    }

    /** Adds a user and removes an unknown member. Returns the status codes. */
    private static List<Status.Code> administer(LocalEtcd etcd, TestCertificates certificate) {
        ManagedChannel channel = certificate
                .client()
                .secure(NettyChannelBuilder.forAddress("127.0.0.1", etcd.port))
                .build();
        try {
            return List.of(
                    codeOf(() -> AuthGrpc.newBlockingStub(channel)
                            .userAdd(AuthUserAddRequest.newBuilder()
                                    .setName("bob")
                                    .setPassword("secret")
                                    .build())),
                    codeOf(() -> ClusterGrpc.newBlockingStub(channel)
                            .memberRemove(MemberRemoveRequest.newBuilder()
                                    .setID(12345)
                                    .build())));
        } finally {
            channel.shutdownNow();
        }
    }

    private static Status.Code codeOf(Callable<?> call) {
        try {
            call.call();
            return Status.Code.OK;
        } catch (Exception e) {
            return Status.fromThrowable(e).getCode();
        }
    }

    @Test
    void clientUrlsOfMembersHaveTheSchemeHttps() throws IOException {
        try (LocalEtcd etcd = new LocalEtcd(0, TestCertificates.NODE.node())) {
            ManagedChannel channel = TestCertificates.USER
                    .client()
                    .secure(NettyChannelBuilder.forAddress("127.0.0.1", etcd.port))
                    .build();
            assertThat(ClusterGrpc.newBlockingStub(channel)
                            .memberList(MemberListRequest.getDefaultInstance())
                            .getMembersList())
                    .isNotEmpty()
                    .allSatisfy(member -> assertThat(member.getClientURLs(0)).startsWith("https://"));
            channel.shutdownNow();
        }
    }
}
