package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.data.snapshot.SnapshotFile;
import dev.paxoskv.node.data.snapshot.SnapshotFormat;
import dev.paxoskv.node.data.snapshot.SnapshotSink;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.replica.request.RequestException;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.store.BorrowedVersion;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.Response;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests snapshots and hashes over HTTP. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class SnapshotRouteTest extends HttpTestBase {
    private static final String SNAPSHOT = "/api/v1/admin/snapshot";
    private static final String HASH = "/api/v1/admin/hash";
    private static final int LARGE_KEYS = 400;
    private static final int LARGE_VALUE = 100_000;

    @Test
    void snapshotContainsTheStore() throws Exception {
        put("a", "one");
        put("b", "two");
        put("a", "three");
        Response answer = request().get(SNAPSHOT);
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.header("Content-Type")).isEqualTo("application/octet-stream");
        assertThat(answer.header("X-KV-Revision")).isEqualTo("4");
        assertThat(answer.header("Content-Disposition"))
                .contains("paxoskv-" + LocalKeyValueService.CLUSTER + "-4.snapshot");
        Map<String, String> live = new TreeMap<>();
        SnapshotFile.Verified verified =
                SnapshotFile.read(new ByteArrayInputStream(answer.asByteArray()), new SnapshotSink() {
                    @Override
                    public void versions(List<BorrowedVersion> versions) {
                        versions.forEach(each -> live.put(
                                new String(each.key(), UTF_8),
                                new String(each.copy().value(), UTF_8)));
                    }
                });
        assertThat(live).isEqualTo(Map.of("a", "three", "b", "two"));
        assertThat(verified.header().historyEntries()).isEqualTo(1);
        store.lastSnapshotClosed().get(60, TimeUnit.SECONDS);
    }

    @Test
    void sendsFormat3OnlyToAClientThatCanReadIt() throws IOException {
        assertThat(formatOf("")).isEqualTo(SnapshotFormat.BY_REVISION);
        request().get(SNAPSHOT + "?max_format=1").then().statusCode(400);
        assertThat(formatOf("?max_format=2")).isEqualTo(SnapshotFormat.BY_REVISION);
        assertThat(formatOf("?max_format=3")).isEqualTo(SnapshotFormat.BLOCKS);
        assertThat(formatOf("?max_format=99")).isEqualTo(SnapshotFormat.NEWEST);
        request().get(SNAPSHOT + "?max_format=new").then().statusCode(400);
    }

    private SnapshotFormat formatOf(String query) throws IOException {
        byte[] body = request().get(SNAPSHOT + query).asByteArray();
        return SnapshotFile.read(new ByteArrayInputStream(body), SnapshotSink.NONE)
                .header()
                .format();
    }

    @Test
    void largeSnapshotIsComplete() throws IOException {
        fill();
        Response answer = request().get(SNAPSHOT);
        SnapshotFile.Verified verified =
                SnapshotFile.read(new ByteArrayInputStream(answer.asByteArray()), SnapshotSink.NONE);
        assertThat(verified.header().liveEntries()).isEqualTo(LARGE_KEYS);
        assertThat(verified.bytes()).isGreaterThan((long) LARGE_KEYS * LARGE_VALUE);
    }

    @Test
    void closesTheSnapshotWhenTheClientDisconnects() throws Exception {
        fill();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port())) {
            socket.getOutputStream().write(("GET " + SNAPSHOT + " HTTP/1.1\r\nHost: x\r\n\r\n").getBytes(ISO_8859_1));
            assertThat(socket.getInputStream().readNBytes(100_000)).hasSize(100_000);
            assertThat(store.lastSnapshotClosed()).isNotDone();
        }
        store.lastSnapshotClosed().get(60, TimeUnit.SECONDS);
    }

    private void fill() {
        for (int i = 0; i < LARGE_KEYS; i++) {
            store.write(Put.of(("k" + i).getBytes(UTF_8), new byte[LARGE_VALUE]))
                    .join();
        }
    }

    @Test
    void reportsFailedSnapshotsAsProblems() {
        store.failWith(RequestException.Kind.OVERLOADED);
        request().get(SNAPSHOT).then().statusCode(429);
        store.failWith(RequestException.Kind.NO_LEADER);
        Response answer = request().get(SNAPSHOT);
        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(answer.header("Content-Type")).startsWith("application/problem+json");
        request().post(SNAPSHOT).then().statusCode(405);
    }

    @Test
    void laterWritesDoNotChangeTheHashOfARevision() {
        put("a", "one");
        JsonObject first = new JsonObject(request().get(HASH).asString());
        assertThat(first.getString("revision")).isEqualTo("2");
        assertThat(first.getString("hash")).matches("[0-9a-f]{16}");
        assertThat(first.getString("member_id")).isEqualTo(LocalKeyValueService.MEMBER.toString());
        put("a", "two");
        JsonObject again = new JsonObject(request().get(HASH + "?revision=2").asString());
        JsonObject now =
                new JsonObject(request().get(HASH + "?consistency=stale").asString());
        assertThat(again.getString("hash")).isEqualTo(first.getString("hash"));
        assertThat(now.getString("hash")).isNotEqualTo(first.getString("hash"));
        assertThat(now.getString("revision")).isEqualTo("3");
    }

    @Test
    void rejectsHashOfUnreadableRevision() {
        put("a", "one");
        put("a", "two");
        store.write(new Compact(3)).join();
        request().get(HASH + "?revision=2").then().statusCode(410);
        request().get(HASH + "?revision=4").then().statusCode(400);
        request().get(HASH + "?revision=x").then().statusCode(400);
    }
}
