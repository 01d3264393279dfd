package dev.paxoskv.node.tools.backup.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.paxoskv.node.platform.tls.TestCertificates;
import dev.paxoskv.node.tools.backup.archive.LocationException;
import dev.paxoskv.node.tools.backup.archive.SnapshotOutput;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.utils.Md5Utils;

/** Tests uploads against a stub of S3: their checksums, TLS, and which failed checks delete the object. */
class ObjectUploadTest {
    private static final byte[] CONTENT = "the backup of today".getBytes(UTF_8);
    private static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final Map<String, String> PROPERTIES =
            Map.of("aws.accessKeyId", "id", "aws.secretAccessKey", "secret", "aws.disableEc2Metadata", "true");

    /** What the stub does when the object is read. */
    enum Download {
        INTACT,
        BROKEN,
        FORBIDDEN,
        MISSING,
        DAMAGED,
        REPLACED
    }

    private final List<HttpServer> servers = new ArrayList<>();
    private final List<String> methods = new CopyOnWriteArrayList<>();
    private volatile Download download = Download.INTACT;
    private volatile String signature = "";

    /** The code with which the stub answers a deletion with 404; empty if it succeeds. */
    private volatile String missing = "";

    @BeforeEach
    void logIn() {
        PROPERTIES.forEach(System::setProperty);
    }

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
        PROPERTIES.keySet().forEach(System::clearProperty);
    }

    @Test
    void theObjectAndEachPartHaveAChecksum() throws IOException {
        upload(http(), CONTENT, null);
        upload(http(), Arrays.copyOf(CONTENT, ObjectUpload.PART_BYTES + 1), null);
        assertThat(methods).containsExactly("PUT", "POST", "PUT", "PUT", "POST");
        assertThat(signature).contains("/eu-west-3/s3/");
    }

    @ParameterizedTest
    @CsvSource({
        "BROKEN, could not be read back: the download broke",
        "FORBIDDEN, could not be read back: S3 responded with status 403",
        "MISSING, could not be read back: S3 does not find it",
        "REPLACED, S3 returned another version"
    })
    void anObjectThatMayBeIntactIsKept(Download fault, String reason) {
        download = fault;
        assertThatThrownBy(() -> uploadAndCheck(http()))
                .isInstanceOf(LocationException.class)
                .hasMessageContainingAll("s3://backups/one was uploaded", reason, "not deleted");
        assertThat(methods).containsOnly("PUT", "GET");
    }

    @Test
    void aDamagedObjectIsDeleted() {
        download = Download.DAMAGED;
        assertThatThrownBy(() -> uploadAndCheck(http())).hasMessage("differs");
        assertThat(methods).containsExactly("PUT", "GET", "DELETE");
    }

    /** Google Cloud Storage answers like this if another process, or an attempt whose response was lost, was faster. */
    @Test
    void deletionsSucceedIfTheObjectIsGoneButNotIfTheBucketIs() throws IOException {
        BucketObject object = new BucketObject("backups", "one");
        try (Bucket bucket = new Bucket("backups", http(), new Attempts(Duration.ofMinutes(1), Duration.ZERO))) {
            missing = "NoSuchKey";
            object.delete(bucket);
            missing = "NoSuchUpload";
            object.abort(bucket, "1");

            missing = "NoSuchBucket";
            assertThatThrownBy(() -> object.delete(bucket)).hasMessageContaining("status 404");
            assertThatThrownBy(() -> object.abort(bucket, "1")).hasMessageContaining("status 404");
        }
        assertThat(methods).containsExactly("DELETE", "DELETE", "DELETE", "DELETE");
    }

    @Test
    void trustsAPrivateAuthority() throws IOException {
        uploadAndCheck(https(TestCertificates.NODE, TestCertificates.NODE.authority()));
        assertThat(methods).containsExactly("PUT", "GET");
        assertThatThrownBy(() -> uploadAndCheck(https(TestCertificates.NODE, Path.of("missing.pem"))))
                .hasMessageContainingAll("AWS_CA_BUNDLE", "missing.pem does not exist");
    }

    @Test
    void aPrivateAuthorityIsAddedToThoseOfJava() throws GeneralSecurityException {
        TrustManagerFactory runtime = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        runtime.init((KeyStore) null);
        assertThat(((X509TrustManager) Bucket.trust(TestCertificates.NODE.authority())[0]).getAcceptedIssuers())
                .contains(((X509TrustManager) runtime.getTrustManagers()[0]).getAcceptedIssuers());
    }

    @Test
    @Tag("full") // the SDK pauses between its attempts
    void rejectsOtherAuthoritiesAndHosts() {
        Path authority = TestCertificates.NODE.authority();
        assertThatThrownBy(() -> uploadAndCheck(https(TestCertificates.NODE, null)))
                .hasMessageContaining("set AWS_CA_BUNDLE");
        assertThatThrownBy(() -> uploadAndCheck(https(TestCertificates.RENEWED, authority)))
                .hasMessageContaining("PKIX");
        assertThatThrownBy(() -> uploadAndCheck(https(TestCertificates.OTHER_HOST, authority)))
                .hasMessageContaining("127.0.0.1");
        assertThat(methods).isEmpty();
    }

    private static void uploadAndCheck(BucketOptions options) throws IOException {
        upload(options, CONTENT, written -> {
            if (!Arrays.equals(written.readAllBytes(), CONTENT)) {
                throw new LocationException("differs");
            }
        });
    }

    private static void upload(BucketOptions options, byte[] content, SnapshotOutput.@Nullable Check check)
            throws IOException {
        try (ObjectUpload out = new ObjectUpload(
                new BucketObject("backups", "one"),
                new Bucket("backups", options, new Attempts(Duration.ofMinutes(1), Duration.ZERO)))) {
            out.write(content);
            out.complete(check);
        }
    }

    private BucketOptions http() throws IOException {
        return serve(HttpServer.create(LOOPBACK, 0), "http", null);
    }

    private BucketOptions https(TestCertificates identity, @Nullable Path authorities) throws IOException {
        HttpsServer server = HttpsServer.create(LOOPBACK, 0);
        server.setHttpsConfigurator(new HttpsConfigurator(identity.client().context()));
        return serve(server, "https", authorities);
    }

    private BucketOptions serve(HttpServer server, String scheme, @Nullable Path authorities) {
        servers.add(server);
        server.createContext("/backups/one", this::answer);
        server.start();
        URI endpoint = URI.create(scheme + "://127.0.0.1:" + server.getAddress().getPort());
        return new BucketOptions(endpoint, Region.EU_WEST_3, BucketOptions.Style.PATH, authorities);
    }

    private void answer(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        methods.add(exchange.getRequestMethod());
        signature = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
        exchange.getResponseHeaders().set("ETag", "\"first\"");
        switch (exchange.getRequestMethod()) {
            case "PUT" -> {
                String checksum = exchange.getRequestHeaders().getFirst("Content-MD5");
                send(exchange, Md5Utils.md5AsBase64(body).equals(checksum) ? 200 : 400, "");
            }
            case "POST" -> send(exchange, 200, "<Result><UploadId>1</UploadId></Result>");
            case "DELETE" -> {
                if (missing.isEmpty()) {
                    send(exchange, 204, "");
                } else {
                    send(exchange, 404, "<Error><Code>" + missing + "</Code></Error>");
                }
            }
            default -> get(exchange);
        }
        exchange.close();
    }

    private void get(HttpExchange exchange) throws IOException {
        switch (download) {
            case INTACT -> send(exchange, 200, new String(CONTENT, UTF_8));
            case FORBIDDEN -> send(exchange, 403, "<Error><Code>AccessDenied</Code></Error>");
            case MISSING -> send(exchange, 404, "<Error><Code>NoSuchKey</Code></Error>");
            case DAMAGED -> send(exchange, 200, "the backup of tod@y");
            case REPLACED -> {
                exchange.getResponseHeaders().set("ETag", "\"second\"");
                send(exchange, 200, "the backup of another job");
            }
            case BROKEN -> {
                exchange.sendResponseHeaders(200, CONTENT.length);
                exchange.getResponseBody().write(CONTENT, 0, CONTENT.length / 2);
                exchange.getResponseBody().flush();
                throw new IOException("makes the server close the connection");
            }
        }
    }

    private static void send(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = body.getBytes(UTF_8);
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        if (bytes.length > 0) {
            exchange.getResponseBody().write(bytes);
        }
    }
}
