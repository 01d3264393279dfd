package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.paxoskv.etcd.AuthDisableRequest;
import dev.paxoskv.etcd.AuthGrpc;
import dev.paxoskv.etcd.AuthRoleAddRequest;
import dev.paxoskv.etcd.KVGrpc;
import dev.paxoskv.etcd.PutRequest;
import dev.paxoskv.node.platform.tls.ClientTls;
import dev.paxoskv.node.platform.tls.TestCertificates;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The HTTP port and the client gRPC port of a node with TLS make the same decisions about gRPC calls, and REST accepts the same certificates. */
@Tag("full")
class GrpcOverHttpsIT {
    private static final ClientTls ANONYMOUS =
            new ClientTls(TestCertificates.USER.client().trust(), null);

    private final NodePorts ports = NodePorts.free(1).getFirst();

    @TempDir
    Path directory;

    @Test
    void theCertificateOfAClientDecides() {
        try (NodeProcess node = node().with("PAXOSKV_TLS_CLIENT_CERT_AUTH", "true")) {
            start(node);
            for (int port : List.of(ports.grpc(), ports.http())) {
                assertThat(call(ANONYMOUS.secure(to(port)), GrpcOverHttpsIT::put))
                        .isEqualTo(Code.UNAUTHENTICATED);
                assertThat(call(TestCertificates.USER.client().secure(to(port)), GrpcOverHttpsIT::put))
                        .isEqualTo(Code.OK);
                assertThat(call(TestCertificates.USER.client().secure(to(port)), addRole(port)))
                        .isEqualTo(Code.PERMISSION_DENIED);
                assertThat(call(TestCertificates.ROOT.client().secure(to(port)), addRole(port)))
                        .isEqualTo(Code.OK);
            }
        }
    }

    @Test
    void clientsMayUseTlsOrNotWhileAClusterSwitches() {
        try (NodeProcess node =
                node().with("PAXOSKV_TLS_MODE", "optional").with("PAXOSKV_TLS_PROTECT_ADMINISTRATION", "true")) {
            start(node);
            for (int port : List.of(ports.grpc(), ports.http())) {
                assertThat(call(to(port).usePlaintext(), GrpcOverHttpsIT::put)).isEqualTo(Code.OK);
                assertThat(call(ANONYMOUS.secure(to(port)), GrpcOverHttpsIT::put))
                        .isEqualTo(Code.OK);
                assertThat(call(ANONYMOUS.secure(to(port)), addRole(port))).isEqualTo(Code.PERMISSION_DENIED);
                assertThat(call(TestCertificates.ROOT.client().secure(to(port)), addRole(port)))
                        .isEqualTo(Code.OK);
            }
        }
    }

    @Test
    void aSettingTurnsOffGrpcOnTheHttpPort() {
        try (NodeProcess node = node().with("PAXOSKV_GRPC_ON_HTTP_PORT", "false")) {
            start(node);
            assertThat(call(ANONYMOUS.secure(to(ports.http())), GrpcOverHttpsIT::put))
                    .isEqualTo(Code.UNIMPLEMENTED);
            assertThat(call(ANONYMOUS.secure(to(ports.grpc())), GrpcOverHttpsIT::put))
                    .isEqualTo(Code.OK);
        }
    }

    /** The console asks this route who the user is, and shows no login form if it gets an answer. */
    @Test
    void aCertificateIsALoginForTheConsole() throws Exception {
        SSLContext certificate = TestCertificates.ROOT.client().context();
        try (NodeProcess node = node().with("PAXOSKV_TLS_CLIENT_CERT_AUTH", "true");
                HttpClient root =
                        HttpClient.newBuilder().sslContext(certificate).build()) {
            start(node);
            send(root, "POST", "auth/users", "{\"name\":\"root\",\"password\":\"secret\"}");
            send(root, "PUT", "auth/users/root/roles/root", "");
            send(root, "POST", "auth/enable", "");

            assertThat(send(root, "GET", "auth/me", ""))
                    .contains("\"auth_enabled\":true", "\"user\":\"root\"", "\"administrator\":true");
        }
    }

    @Test
    void aNodeThatRequiresALoginServesOnlyRootUntilAuthenticationIsEnabled() throws Exception {
        try (NodeProcess node = node().with("PAXOSKV_LOGIN_REQUIRED", "true").with("PAXOSKV_TLS_MODE", "optional");
                HttpClient root = HttpClient.newBuilder()
                        .sslContext(TestCertificates.ROOT.client().context())
                        .build();
                HttpClient anyone = HttpClient.newBuilder()
                        .sslContext(ANONYMOUS.context())
                        .version(HttpClient.Version.HTTP_1_1)
                        .build()) {
            start(node);
            for (int port : List.of(ports.grpc(), ports.http())) {
                assertThat(List.of(
                                to(port).usePlaintext(),
                                ANONYMOUS.secure(to(port)),
                                TestCertificates.USER.client().secure(to(port))))
                        .map(client -> call(client, GrpcOverHttpsIT::put))
                        .containsOnly(Code.UNAVAILABLE);
            }
            assertThat(List.of(
                            ask(anyone, "GET", ports.http(), "/api/v1/kv/a", ""),
                            ask(anyone, "PUT", ports.http(), "/api/v1/kv/a", "1"),
                            ask(anyone, "POST", ports.http(), "/api/v1/auth/enable", ""),
                            ask(anyone, "POST", ports.grpc(), "/v3/kv/range", "{\"key\":\"YQ==\"}")))
                    .allSatisfy(answer -> {
                        assertThat(answer.statusCode()).isEqualTo(503);
                        assertThat(answer.body()).contains("requires a login");
                    });
            assertThat(ask(anyone, "GET", ports.http(), "/q/health/live", "").statusCode())
                    .isEqualTo(200);

            send(root, "POST", "auth/users", "{\"name\":\"root\"}");
            send(root, "PUT", "auth/users/root/roles/root", "");
            send(root, "POST", "auth/enable", "");
            assertThat(ask(root, "POST", ports.http(), "/api/v1/auth/disable", "")
                            .body())
                    .contains("permission_denied", "login.required");
            assertThat(call(
                            TestCertificates.ROOT.client().secure(to(ports.grpc())),
                            channel -> AuthGrpc.newBlockingStub(channel)
                                    .authDisable(AuthDisableRequest.getDefaultInstance())))
                    .isEqualTo(Code.PERMISSION_DENIED);
            assertThat(ask(anyone, "GET", ports.http(), "/api/v1/kv/a", "").statusCode())
                    .isEqualTo(401);
            assertThat(call(ANONYMOUS.secure(to(ports.grpc())), GrpcOverHttpsIT::put))
                    .isEqualTo(Code.INVALID_ARGUMENT);
        }
    }

    private String send(HttpClient client, String method, String route, String json) throws Exception {
        HttpResponse<String> response = ask(client, method, ports.http(), "/api/v1/" + route, json);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }

    private HttpResponse<String> ask(HttpClient client, String method, int port, String path, String json)
            throws Exception {
        URI uri = URI.create("https://" + ports.host() + ":" + port + path);
        HttpRequest request = HttpRequest.newBuilder(uri)
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json))
                .timeout(TestCluster.PATIENCE)
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }

    private NodeProcess node() {
        return new NodeProcess(
                        List.of("node", "--data", directory.resolve("data").toString()), directory.resolve("log"))
                .with(ports.variables())
                .with(TestCertificates.NODE.variables());
    }

    private void start(NodeProcess node) {
        ClientTls root = TestCertificates.ROOT.client();
        node.start()
                .await(
                        "the HTTP port accepts a write",
                        () -> call(root.secure(to(ports.http())), GrpcOverHttpsIT::put) != Code.UNAVAILABLE);
    }

    private NettyChannelBuilder to(int port) {
        return NettyChannelBuilder.forAddress(ports.host(), port);
    }

    private static void put(Channel channel) {
        KVGrpc.newBlockingStub(channel)
                .put(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("a"))
                        .build());
    }

    private static Consumer<Channel> addRole(int number) {
        return channel -> AuthGrpc.newBlockingStub(channel)
                .roleAdd(AuthRoleAddRequest.newBuilder().setName("r" + number).build());
    }

    private static Code call(NettyChannelBuilder builder, Consumer<Channel> call) {
        ManagedChannel channel = builder.build();
        try {
            call.accept(channel);
            return Code.OK;
        } catch (StatusRuntimeException failure) {
            return failure.getStatus().getCode();
        } finally {
            channel.shutdownNow();
        }
    }
}
