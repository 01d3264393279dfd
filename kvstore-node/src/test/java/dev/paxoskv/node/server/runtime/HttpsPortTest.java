package dev.paxoskv.node.server.runtime;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.platform.network.HttpChannels;
import dev.paxoskv.node.platform.tls.ClientTls;
import dev.paxoskv.node.platform.tls.NodeTls;
import dev.paxoskv.node.platform.tls.TestAuthority;
import dev.paxoskv.node.platform.tls.TestCertificates;
import dev.paxoskv.node.platform.tls.TlsIdentity;
import dev.paxoskv.node.server.service.auth.Certificates;
import io.netty.channel.socket.SocketChannel;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.impl.VertxBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the HTTPS port with a server of Vert.x. */
class HttpsPortTest {
    private static final String TICKETS = "jdk.tls.client.enableSessionTicketExtension";
    private static final int SILENT_CLIENTS = 1000;

    @TempDir
    Path directory;

    /** The client resumes its session, which contains the certificate, as often as the node permits that. */
    @ParameterizedTest
    @CsvSource({"TLSv1.3, true", "TLSv1.2, true", "TLSv1.2, false"})
    @Timeout(value = 300, threadMode = ThreadMode.SEPARATE_THREAD)
    void aCertificateIsNotAcceptedAfterItsAuthorityWasRemoved(String protocol, String tickets) throws IOException {
        TlsIdentity identity = TestCertificates.identity(TestCertificates.NODE.installIn(directory));
        NodeTls tls = new NodeTls(identity, false);
        Vertx vertx = Vertx.vertx();
        System.setProperty(TICKETS, tickets);
        try {
            int port = listen(vertx, tls);
            SSLSocketFactory root = TestCertificates.ROOT.client().context().getSocketFactory();
            assertThat(answer(port, root, protocol)).endsWith("root");
            Files.copy(
                    TestCertificates.RENEWED.authority(),
                    directory.resolve("ca.pem"),
                    StandardCopyOption.REPLACE_EXISTING);
            identity.reload();
            while (answer(port, root, protocol).endsWith("root")) {
                Await.nextCheck();
            }
        } finally {
            System.clearProperty(TICKETS);
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    @Test
    void theCaForClientsReplacesThatOfTheMembers() throws IOException {
        TestAuthority cluster = new TestAuthority(directory, "cluster");
        TestAuthority clients = new TestAuthority(directory, "clients");
        TlsIdentity identity = new TlsIdentity(cluster.options(cluster.node(), clients.certificate(), null, false));
        Vertx vertx = Vertx.vertx();
        try {
            int port = listen(vertx, new NodeTls(identity, false));
            assertThat(answer(
                            port, clients.user("root").client(cluster).context().getSocketFactory(), "TLSv1.3"))
                    .endsWith("root");
            assertThat(answer(
                            port, cluster.user("root").client(cluster).context().getSocketFactory(), "TLSv1.3"))
                    .isEmpty();
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    @Test
    void inOptionalModeEvenTheFirstConnectionMayUseTls() throws IOException {
        NodeTls tls = new NodeTls(TestCertificates.identity(TestCertificates.NODE.options()), true);
        HttpsPort https = new HttpsPort(tls);
        Vertx vertx = new VertxBuilder()
                .findTransport(new HttpChannels(channel -> {
                    if (channel instanceof SocketChannel connection) {
                        https.accept(connection);
                    }
                }))
                .init()
                .vertx();
        try {
            int port = listen(vertx, tls);
            assertThat(answer(port, TestCertificates.ROOT.client().context().getSocketFactory(), "TLSv1.3"))
                    .startsWith("HTTP/1.1 200 ");
            try (Socket plain = new Socket(InetAddress.getLoopbackAddress(), port)) {
                assertThat(answer(plain)).startsWith("HTTP/1.1 200 ");
            }
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    /** Each request opens its own connection, and so gets the current certificate. */
    @Test
    void noRequestFailsWhileTheCertificateItsKeyAndTheAuthorityAreReplaced() throws Exception {
        TlsIdentity identity = TestCertificates.identity(TestCertificates.NODE.installIn(directory));
        identity.follow();
        SSLSocketFactory client = new ClientTls(
                        TestCertificates.NODE
                                .client(List.of(
                                        TestCertificates.NODE.authority(), TestCertificates.RENEWED.authority()))
                                .trust(),
                        null)
                .context()
                .getSocketFactory();
        Vertx vertx = Vertx.vertx();
        try {
            int port = listen(vertx, new NodeTls(identity, false));
            for (TestCertificates next : List.of(TestCertificates.RENEWED, TestCertificates.NODE)) {
                var before = identity.certificate();
                next.installIn(directory);
                while (identity.certificate().equals(before)) {
                    assertThat(answer(port, client, "TLSv1.3")).startsWith("HTTP/1.1 200 ");
                }
                assertThat(answer(port, client, "TLSv1.3")).startsWith("HTTP/1.1 200 ");
            }
        } finally {
            identity.close();
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    @Test
    @Timeout(value = 300, threadMode = ThreadMode.SEPARATE_THREAD)
    @Tag("full")
    void connectionsWithoutAHandshakeDelayNoOthersAndAreClosed() throws IOException {
        Vertx vertx = Vertx.vertx();
        List<Socket> silent = new ArrayList<>();
        try {
            int port = listen(vertx, TestCertificates.NODE.node());
            for (int i = 0; i < SILENT_CLIENTS; i++) {
                silent.add(new Socket(InetAddress.getLoopbackAddress(), port));
            }
            SSLSocketFactory root = TestCertificates.ROOT.client().context().getSocketFactory();
            assertThat(answer(port, root, "TLSv1.3")).endsWith("root");
            for (Socket client : silent) {
                client.getInputStream().readAllBytes(); // until the node closes the connection
            }
        } finally {
            for (Socket client : silent) {
                client.close();
            }
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    private static int listen(Vertx vertx, NodeTls tls) {
        HttpServerOptions options = new HttpServerOptions().setHost("127.0.0.1").setPort(0);
        new HttpsPort(tls).customizeHttpServer(options);
        return vertx.createHttpServer(options)
                .requestHandler(request -> request.response().end(Certificates.userOf(tls, request.sslSession())))
                .listen()
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .actualPort();
    }

    /** Returns the answer on a new connection; empty if the node rejects the certificate. */
    private static String answer(int port, SSLSocketFactory client, String protocol) {
        try (SSLSocket socket = (SSLSocket) client.createSocket("127.0.0.1", port)) {
            socket.setEnabledProtocols(new String[] {protocol});
            return answer(socket);
        } catch (IOException rejected) {
            return "";
        }
    }

    private static String answer(Socket socket) throws IOException {
        socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n".getBytes(US_ASCII));
        return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    }
}
