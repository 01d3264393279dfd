package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.client.model.WatchEvent;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests watches, which send changes as Server-Sent Events. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class WatchRouteTest extends HttpTestBase {
    private static final String WATCH = "/api/v1/watch";

    @Test
    void eachRevisionIsAnEventThatAClientCanResumeAfter() throws IOException {
        put("a/1", "one");
        try (Events events = new Events(WATCH + "?prefix=a/&prev")) {
            assertThat(events.next()).containsExactly("event: progress", "id: 2", "data: {\"revision\":\"2\"}");
            put("b", "no");
            put("a/1", "two");
            store.write(DeleteRange.of("a/1".getBytes(UTF_8))).join();
            String first =
                    "{\"key\":\"a/1\",\"value\":\"one\",\"create_revision\":\"2\",\"mod_revision\":\"2\",\"version\":\"1\"}";
            assertThat(events.next())
                    .containsExactly(
                            "data:"
                                    + " {\"revision\":\"4\",\"changes\":[{\"type\":\"put\",\"key\":\"a/1\",\"value\":\"two\","
                                    + "\"create_revision\":\"2\",\"mod_revision\":\"4\",\"version\":\"2\",\"prev\":"
                                    + first + "}]}",
                            "id: 4");
            assertThat(events.next()).last().isEqualTo("id: 5");
        }
        try (Events events = new Events(WATCH + "?key=a/1&from_revision=2", "Last-Event-ID: 4")) {
            assertThat(events.next()).contains("id: 4");
            assertThat(events.next())
                    .containsExactly(
                            "data: {\"revision\":\"5\",\"changes\":[{\"type\":\"delete\",\"key\":\"a/1\"}]}", "id: 5");
        }
    }

    @Test
    void anEventHasTheFieldsOfItsRecord() throws IOException {
        byte[] binary = {-1};
        store.dateWrites(1_000_000);
        store.write(new GrantLease(1, 3600)).join();
        store.write(Put.of(binary, binary)).join();
        store.write(new Put(binary, "text".getBytes(UTF_8), 1, false, false, false))
                .join();
        try (Events events = new Events(WATCH + "?prefix=&prev&from_revision=3")) {
            assertThat(events.next()).contains("event: progress");
            String json = events.next().getFirst().substring("data: ".length());
            assertThat(json).contains("time", "lease", "prev");
            assertThat(Wire.write(Wire.read(json.getBytes(UTF_8), WatchEvent.class)))
                    .asString(UTF_8)
                    .isEqualTo(json);
        }
    }

    @Test
    void pastAndNewEventsHaveTheirTimes() throws IOException {
        store.dateWrites(Instant.parse("2026-03-01T10:42:07.900Z").toEpochMilli());
        put("a", "one");
        try (Events events = new Events(WATCH + "?key=a&from_revision=2")) {
            assertThat(events.next()).contains("event: progress");
            assertThat(events.next().getFirst()).contains("\"time\":\"2026-03-01T10:42:07Z\"");

            store.dateWrites(Instant.parse("2026-03-01T10:43:00Z").toEpochMilli());
            put("a", "two");

            assertThat(events.next().getFirst()).contains("\"time\":\"2026-03-01T10:43:00Z\"");
        }
    }

    /** The events of the deletion need more memory than a watcher without fragments may use. */
    @Tag("full")
    @Test
    void sendsLargeRevisionAsOneEvent() throws Exception {
        int keys = 70;
        String value = "x".repeat(1_000_000);
        for (int i = 0; i < keys; i++) {
            put("k" + i, value);
        }
        URI uri = URI.create("http://localhost:" + port() + WATCH + "?prefix=k&prev");
        HttpClient client = HttpClient.newHttpClient();
        try (InputStream body = client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofInputStream())
                .body()) {
            Scanner lines = new Scanner(body, UTF_8).useDelimiter("\n+");
            assertThat(lines.next()).isEqualTo("event: progress");
            store.write(new DeleteRange("k".getBytes(UTF_8), "l".getBytes(UTF_8), false))
                    .join();
            put("k", "next");
            lines.useDelimiter("(?<=\\}),(?=\\{)|\n+");
            List<String> changes = new ArrayList<>();
            while (changes.isEmpty() || !changes.getLast().endsWith("]}")) {
                String line = lines.next();
                assertThat(line).isNotEqualTo("event: problem");
                if (!changes.isEmpty() || line.contains("\"changes\"")) {
                    changes.add(line.replace(value, "x"));
                }
            }
            assertThat(lines.next()).isEqualTo("id: 72");
            assertThat(changes).hasSize(keys).allMatch(change -> change.contains("\"value\":\"x\""));
            skipTo(lines, "id: 73");
        } finally {
            client.shutdownNow();
        }
    }

    /** Skips events without changes, which the node sends if nothing changes for a while. */
    private static void skipTo(Scanner lines, String expected) {
        String line = lines.next();
        while (!line.equals(expected)) {
            assertThat(line).isNotEqualTo("event: problem");
            line = lines.next();
        }
    }

    @Test
    void aNodeWithoutALeaderEndsItsWatchesAndTakesNoNewOnes() throws IOException {
        try (Events events = new Events(WATCH + "?prefix=")) {
            assertThat(events.next()).contains("id: 1");
            store.lead(false);
            store.failWith(RequestException.Kind.NO_LEADER);
            List<String> event = events.next();
            while (event.contains("event: progress")) {
                event = events.next();
            }
            assertThat(event).containsExactly(": this node has no leader");
        }
        assertProblem(request().get(WATCH + "?prefix="), 503, "no_leader");
    }

    @Test
    void rejectsCompactedRevision() {
        for (int i = 0; i < 5; i++) {
            put("a", "v" + i);
        }
        store.write(new Compact(5)).join();
        request().get(WATCH + "?key=a&from_revision=3").then().statusCode(410);
        request().header("Last-Event-ID", "3").get(WATCH + "?key=a").then().statusCode(410);
    }

    @ParameterizedTest
    @CsvSource({"'', 400", "?key=a&prefix=b, 400", "?key=, 400", "?key=a&from_revision=x, 400", "?key=a&rev=1, 400"})
    void wrongRequestsAreRejected(String query, int status) {
        request().get(WATCH + query).then().statusCode(status);
    }

    @Test
    void removesTheWatcherWhenTheClientDisconnects() throws IOException {
        try (Events events = new Events(WATCH + "?prefix=")) {
            assertThat(events.next()).contains("id: 1");
            put("a", "1");
            assertThat(events.next()).contains("id: 2");
        }
        while (store.watches().clients() > 0) {
            Await.nextCheck();
        }
        assertThat(store.watches().watchers()).isZero();
    }

    /** An open stream. */
    private static final class Events implements AutoCloseable {
        private final Socket socket;
        private final BufferedReader lines;

        Events(String target, String... headers) throws IOException {
            socket = new Socket(InetAddress.getLoopbackAddress(), port());
            socket.setSoTimeout(120_000);
            String head = "GET " + target + " HTTP/1.1\r\nHost: x\r\n" + String.join("\r\n", headers)
                    + (headers.length == 0 ? "\r\n" : "\r\n\r\n");
            socket.getOutputStream().write(head.getBytes(ISO_8859_1));
            lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
            assertThat(lines.readLine()).isEqualTo("HTTP/1.1 200 OK");
            while (!lines.readLine().isEmpty()) {
                // the other headers
            }
        }

        /** Returns the lines of the next event, without the sizes of the HTTP chunks. */
        List<String> next() throws IOException {
            List<String> event = new ArrayList<>();
            for (String line = lines.readLine(); !line.isEmpty() || event.isEmpty(); line = lines.readLine()) {
                if (line.contains(": ")) {
                    event.add(line);
                }
            }
            return event;
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
