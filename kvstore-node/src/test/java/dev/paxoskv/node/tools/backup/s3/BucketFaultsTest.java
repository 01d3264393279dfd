package dev.paxoskv.node.tools.backup.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.paxoskv.node.tools.backup.archive.ArchiveStore;
import dev.paxoskv.node.tools.backup.s3.BucketOptions.Style;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.regions.Region;

/** Tests transfers against a stub of S3 that stalls, cuts and rejects requests. */
@Tag("ci")
class BucketFaultsTest {
    private static final Duration PATIENT = Duration.ofMinutes(1);
    private static final HttpHandler STALL = _ -> {};

    private final byte[] content = new byte[1_000_000];
    private final List<String> properties = new ArrayList<>();
    private final AtomicInteger requests = new AtomicInteger();
    private HttpServer server;
    private Path credentials;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        new Random(1).nextBytes(content);
        credentials = directory.resolve("credentials");
        logInAs("first");
        set("aws.sharedCredentialsFile", credentials.toString());
        set("aws.configFile", directory.resolve("config").toString());
        set("aws.profile", "default");
        set("aws.disableEc2Metadata", "true");
        set("aws.maxAttempts", "1"); // the SDK pauses between its own attempts
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
        properties.forEach(System::clearProperty);
    }

    @Test
    void aDownloadContinuesAsLongAsItMakesProgress() throws IOException {
        assertThat(read(store(PATIENT, object("a", 300_000)))).isEqualTo(content);
        assertThat(requests).hasValue(4);
    }

    @Test
    void aServiceMayIgnoreTheRange() throws IOException {
        HttpHandler whole = exchange -> {
            exchange.getResponseHeaders().set("ETag", "a");
            send(exchange, 200, content, content.length);
        };
        assertThat(read(store(PATIENT, object("a", 300_000), answer(503, ""), whole)))
                .isEqualTo(content);
    }

    @Test
    void twoVersionsAreNeverJoined() {
        assertThatThrownBy(() -> read(store(PATIENT, object("a", 300_000), object("b", content.length))))
                .hasMessageContaining("replaced during the download");
    }

    @Test
    void aDenialNamesTheOperation() throws IOException {
        try (ArchiveStore store = store(PATIENT, answer(403, "<Error><Message>Access Denied</Message></Error>"))) {
            assertThatThrownBy(() -> store.deleteUnfinished("log", Instant.EPOCH))
                    .hasMessageContainingAll("status 403", "Access Denied", "(operation ListMultipartUploads)");
        }
    }

    @Test
    void attemptsAreLimited() {
        assertThatThrownBy(() -> read(store(PATIENT, answer(503, "")))).hasMessageContaining("status 503");
        assertThat(requests).hasValue(Attempts.MOST);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 30})
    void aCutListingIsNeverTakenForAShortOne(int sent) throws IOException {
        String page = "<R><Contents><Key>log/%s</Key><Size>1</Size></Contents>%s</R>";
        String last = page.formatted("b", "");
        try (ArchiveStore store = store(
                PATIENT,
                answer(200, page.formatted("a", "<NextContinuationToken>t</NextContinuationToken>")),
                exchange -> send(exchange, 200, last.getBytes(UTF_8), sent),
                answer(200, last))) {
            assertThat(store.list("log")).extracting(ArchiveStore.Item::name).containsExactly("a", "b");
        }
    }

    @Test
    void aResponseMayBeCutAtAnyByte() throws IOException {
        String body = "<R><Contents><Key>log/a</Key><Size>1</Size></Contents></R>";
        String response =
                "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
        AtomicInteger nextLength = new AtomicInteger();
        try (ServerSocket socket = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                ArchiveStore store = open("127.0.0.1:" + socket.getLocalPort(), Style.PATH, PATIENT)) {
            Thread.ofVirtual()
                    .start(() -> serve(socket, () -> response.substring(0, nextLength.getAndSet(response.length()))));
            for (int length = 0; length < response.length(); length++) {
                nextLength.set(length);
                assertThat(store.list("log")).as("cut at %d", length).hasSize(1);
                nextLength.set(length);
                assertThat(store.read("one")).as("cut at %d", length).hasContent(body);
            }
        }
    }

    private static void serve(ServerSocket socket, Supplier<String> response) {
        while (!socket.isClosed()) {
            try (Socket client = socket.accept()) {
                var _ = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8))
                        .lines()
                        .anyMatch(String::isEmpty);
                client.getOutputStream().write(response.get().getBytes(UTF_8));
            } catch (IOException _) {
                // the test has ended
            }
        }
    }

    @Test
    @Tag("full") // waits for deadlines
    void stalledTransfersAreRetried() throws IOException {
        HttpHandler stalledBody = exchange -> {
            exchange.sendResponseHeaders(200, content.length);
            exchange.getResponseBody().flush();
        };
        BucketStore store =
                store(Duration.ofSeconds(2), STALL, answer(200, ""), stalledBody, object("a", content.length));
        store.put("one", new byte[12 << 20]);
        assertThat(read(store)).isEqualTo(content);
    }

    @Test
    void aServiceThatNeverAnswersIsReported() {
        assertThatThrownBy(() -> read(store(Duration.ofMillis(10), STALL))).hasMessageContaining("timed out");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUploadThatIsGoneCountsOnlyIfItsObjectExists(boolean completed) throws IOException {
        List<String> marks = new CopyOnWriteArrayList<>();
        HttpHandler create = exchange -> {
            marks.add(header(exchange, "x-amz-meta-upload"));
            answer(200, "<R><UploadId>1</UploadId></R>").handle(exchange);
        };
        HttpHandler part = exchange -> {
            exchange.getResponseHeaders().set("ETag", "a");
            answer(200, "").handle(exchange);
        };
        HttpHandler head = exchange -> {
            exchange.getResponseHeaders().set("x-amz-meta-upload", completed ? marks.getFirst() : "older");
            answer(200, "").handle(exchange);
        };
        Bucket s3 = store(PATIENT, create, answer(200, ""), part, part, answer(504, ""), answer(404, ""), head)
                .s3();
        try (ObjectUpload out = new ObjectUpload(new BucketObject("backups", "one"), s3)) {
            out.write(new byte[ObjectUpload.PART_BYTES + 1]);
            if (completed) {
                out.complete(null);
            } else {
                assertThatThrownBy(() -> out.complete(null)).hasMessageContaining("discarded");
            }
        }
        assertThat(requests).hasValue(7);
    }

    @Test
    void rotatedCredentialsAreRead() throws IOException {
        assumeTrue(System.getenv("AWS_ACCESS_KEY_ID") == null, "variables take precedence");
        HttpHandler onlySecond =
                exchange -> answer(header(exchange, "Authorization").contains("=second/") ? 204 : 403, "")
                        .handle(exchange);
        try (ArchiveStore store = store(PATIENT, onlySecond)) {
            assertThatThrownBy(() -> store.delete("one")).hasMessageContaining("status 403");
            Files.writeString(credentials, "[defau");
            assertThatThrownBy(() -> store.delete("one")).isInstanceOf(IOException.class);
            logInAs("second");
            store.delete("one");
        }
    }

    /** The stub is also the proxy, so that the name of the bucket needs no DNS. */
    @Test
    void theEndpointOfAProfileMayNeedHostNames() throws IOException {
        String address = "localhost:" + server.getAddress().getPort();
        Map<String, String> proxy =
                Map.of("http_proxy", "127.0.0.1:" + server.getAddress().getPort());
        List<String> accepted = new CopyOnWriteArrayList<>();
        server.createContext("/", exchange -> {
            boolean virtual = header(exchange, "Host").startsWith("backups.");
            if (virtual) {
                accepted.add(exchange.getRequestMethod() + " "
                        + exchange.getRequestURI().getPath());
            }
            answer(virtual ? 200 : 403, "<R><Name>backups</Name></R>").handle(exchange);
        });
        try (ArchiveStore store = open(address, Style.EITHER, PATIENT, proxy)) {
            store.delete("one");
        }
        assertThat(accepted).containsExactly("GET /s3", "DELETE /s3/one");
    }

    private void set(String property, String value) {
        properties.add(property);
        System.setProperty(property, value);
    }

    private void logInAs(String id) throws IOException {
        Files.writeString(credentials, "[default]\naws_access_key_id = " + id + "\naws_secret_access_key = secret\n");
    }

    /** Each handler gets one request, and the last one all others. */
    private BucketStore store(Duration deadline, HttpHandler... script) {
        server.createContext(
                "/", exchange -> script[Math.min(requests.getAndIncrement(), script.length - 1)].handle(exchange));
        return open("127.0.0.1:" + server.getAddress().getPort(), Style.PATH, deadline);
    }

    private static BucketStore open(String address, Style style, Duration deadline) {
        return open(address, style, deadline, Map.of());
    }

    private static BucketStore open(String address, Style style, Duration deadline, Map<String, String> environment) {
        URI endpoint = URI.create("http://" + address + "/s3");
        BucketOptions options = new BucketOptions(endpoint, Region.EU_WEST_3, style, null);
        return new BucketStore(
                new Bucket("backups", options, new Attempts(deadline, Duration.ZERO), environment), "backups", "");
    }

    private static byte[] read(ArchiveStore store) throws IOException {
        try (store;
                InputStream in = store.read("one")) {
            return in.readAllBytes();
        }
    }

    private HttpHandler object(String tag, int mostBytes) {
        return exchange -> {
            int from = Integer.parseInt("0" + header(exchange, "Range").replaceAll("\\D", ""));
            exchange.getResponseHeaders().set("ETag", tag);
            if (from > 0) {
                exchange.getResponseHeaders().set("Content-Range", "bytes " + from + "-999999/1000000");
            }
            send(exchange, from > 0 ? 206 : 200, Arrays.copyOfRange(content, from, content.length), mostBytes);
        };
    }

    private static String header(HttpExchange exchange, String name) {
        return String.valueOf(exchange.getRequestHeaders().getFirst(name));
    }

    private static HttpHandler answer(int status, String body) {
        return exchange -> send(exchange, status, body.getBytes(UTF_8), Integer.MAX_VALUE);
    }

    private static void send(HttpExchange exchange, int status, byte[] body, int mostBytes) throws IOException {
        var _ = exchange.getRequestBody().readAllBytes();
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        if (body.length > 0) {
            exchange.getResponseBody().write(body, 0, Math.min(body.length, mostBytes));
            exchange.getResponseBody().flush();
        }
        if (mostBytes < body.length) {
            throw new IOException("makes the server close the connection");
        }
        exchange.close();
    }
}
