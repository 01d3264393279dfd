package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.main.CommandLineRun;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.Response;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Leases and locks over REST, and the commands that use them. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
@Timeout(300)
class LeaseResourcesTest extends HttpTestBase {
    private static final String LEASES = "/api/v1/leases";
    private static final String LOCK = "/api/v1/locks/m";

    @Test
    void leaseLivesUntilItIsRevoked() {
        String id = grant("60");
        assertThat(jsonRequest().body("1").put("/api/v1/kv/a?lease=" + id).header("X-KV-Lease"))
                .isEqualTo(id);
        JsonObject lease = succeeded(request().get(LEASES + "/" + id));
        assertThat(lease.getString("ttl")).isEqualTo("60");
        assertThat(lease.getString("remaining")).isBetween("1", "60");
        assertThat(lease.getJsonArray("keys").getJsonObject(0).getString("key")).isEqualTo("a");
        assertThat(succeeded(request().get(LEASES)).getJsonArray("leases")).containsExactly(id);
        assertThat(succeeded(jsonRequest().post(LEASES + "/" + id + "/keepalive"))
                        .getString("ttl"))
                .isEqualTo("60");
        jsonRequest().delete(LEASES + "/" + id).then().statusCode(200);
        request().get("/api/v1/kv/a").then().statusCode(404);
        request().get(LEASES + "/" + id).then().statusCode(404);
        jsonRequest().post(LEASES + "/" + id + "/keepalive").then().statusCode(404);
    }

    @Test
    void keyWithATtlHasALeaseOfItsOwn() {
        String lease = jsonRequest().body("1").put("/api/v1/kv/a?ttl=30").header("X-KV-Lease");
        assertThat(succeeded(request().get(LEASES + "/" + lease)).getString("ttl"))
                .isEqualTo("30");
    }

    @Test
    void invalidLeasesAreRejected() {
        jsonRequest().body("{\"ttl\":\"0\"}").post(LEASES).then().statusCode(400);
        jsonRequest().body("{\"ttl\":\"9000000001\"}").post(LEASES).then().statusCode(400);
        jsonRequest().body("1").put("/api/v1/kv/a?ttl=5&lease=7").then().statusCode(400);
        jsonRequest().body("1").put("/api/v1/kv/a?lease=7").then().statusCode(404);
        jsonRequest().body("{}").post(LOCK).then().statusCode(400);
    }

    @Test
    void nameOfALockMustBeUtf8() {
        String request = "{\"lease\":\"" + grant("60") + "\"}";
        jsonRequest().body(request).post(LOCK + "%E4").then().statusCode(400);
        assertThat(succeeded(jsonRequest().body(request).post(LOCK + "%C3%A4")).getString("key"))
                .startsWith("mä/");
    }

    @Test
    void lockHasOneOwnerAtATime() {
        String first = grant("60");
        String second = grant("60");
        JsonObject owner = succeeded(acquire(first, ""));
        assertThat(succeeded(acquire(first, ""))).isEqualTo(owner);
        assertThat(acquire(second, "").statusCode()).isEqualTo(409);
        assertThat(succeeded(request().get(LOCK)).getString("lease")).isEqualTo(first);
        CompletableFuture<Response> waits = CompletableFuture.supplyAsync(() -> acquire(second, "?wait=30"));
        jsonRequest().delete(LOCK + "?lease=" + first).then().statusCode(200);
        JsonObject next = succeeded(waits.join());
        assertThat(Long.parseLong(next.getString("revision")))
                .isGreaterThan(Long.parseLong(owner.getString("revision")));
        jsonRequest().delete(LOCK + "?lease=" + first).then().statusCode(404);
    }

    @Test
    void aLockNamesAnOrdinaryKeyThatBlocksIt() {
        put("m/last", "monday");
        String lease = grant("60");
        for (String query : new String[] {"", "?wait=1s"}) {
            assertThat(assertProblem(acquire(lease, query), 409, "locked").getString("detail"))
                    .contains("the key m/last blocks the lock");
        }
        jsonRequest().delete("/api/v1/kv/m/last").then().statusCode(204);
        assertThat(succeeded(acquire(lease, "")).getString("lease")).isEqualTo(lease);
        assertThat(acquire(grant("60"), "").asString()).contains("another lease owns the lock");
    }

    @Test
    void aBodyThatIsNotUnicodeIsRejected() {
        String lease = succeeded(jsonRequest().body("\uFEFF{\"ttl\": 60}").post(LEASES))
                .getString("id");
        byte[] latin = ("{\"lease\":\"" + lease + "\",\"value\":\"caf\u00e9\"}").getBytes(ISO_8859_1);
        assertThat(jsonRequest().body(latin).post(LOCK).asString()).contains("not valid UTF-8");
        succeeded(jsonRequest()
                .body(new String(latin, ISO_8859_1).getBytes(UTF_16))
                .post(LOCK));
        assertThat(succeeded(request().get(LOCK)).getString("value")).isEqualTo("caf\u00e9");
    }

    @Test
    void commandsManageLeases() {
        String id = run("lease", "grant", "60").text().strip();
        assertThat(run("put", "a", "1", "--lease", id).exitCode()).isZero();
        assertThat(run("lease", "ttl", id, "--keys").text()).contains(" of 60", "a");
        assertThat(run("lease", "keep-alive", id, "--once").text()).contains("60 s");
        assertThat(run("lease", "list").text().strip()).isEqualTo(id);
        assertThat(run("lease", "revoke", id).exitCode()).isZero();
        assertThat(run("lease", "revoke", id).exitCode()).isEqualTo(3);
        assertThat(run("get", "a").exitCode()).isEqualTo(3);
    }

    @Test
    void lockIsReleasedWhenTheProgramEnds() {
        assertThat(run("lock", "m", "--", "sh", "-c", "test -n \"$PAXOSKV_LOCK_KEY\" && exit 7")
                        .exitCode())
                .isEqualTo(7);
        request().get(LOCK).then().statusCode(404);
    }

    @Tag("full") // the program has to renew a short lease in time
    @Test
    void programLeadsAnElectionUntilItsLeaseEnds() throws Exception {
        CompletableFuture<CommandLineRun> campaign =
                CompletableFuture.supplyAsync(() -> run("elect", "m", "node-1", "--ttl", "1"));
        while (request().get(LOCK).statusCode() != 200) {
            Await.nextCheck();
        }
        JsonObject leader = succeeded(request().get(LOCK));
        assertThat(leader.getString("value")).isEqualTo("node-1");

        PipedOutputStream output = new PipedOutputStream();
        Thread observer = Thread.ofPlatform()
                .daemon()
                .start(() -> CommandLineRun.printingTo(output, withEndpoint("elect", "m", "--listen")));
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(new PipedInputStream(output), UTF_8))) {
            assertThat(lines.readLine()).isEqualTo("node-1");
            String next = grant("60");
            CompletableFuture<Response> waits = CompletableFuture.supplyAsync(() -> jsonRequest()
                    .body("{\"lease\":\"" + next + "\",\"value\":\"node-2\"}")
                    .post(LOCK + "?wait=30"));
            jsonRequest()
                    .delete(LEASES + "/" + leader.getString("lease"))
                    .then()
                    .statusCode(200);
            assertThat(succeeded(waits.join()).getString("key")).startsWith("m/");
            assertThat(lines.readLine()).isEqualTo("node-2");
        }
        observer.interrupt();
        CommandLineRun ended = campaign.join();
        assertThat(ended.text()).isEqualTo(leader.getString("key") + "\n");
        assertThat(ended.errors()).contains("expired");
    }

    private static CommandLineRun run(String... arguments) {
        return CommandLineRun.of(withEndpoint(arguments));
    }

    private static String[] withEndpoint(String... arguments) {
        String[] all = new String[arguments.length + 2];
        int command = arguments[0].equals("lease") ? 2 : 1;
        System.arraycopy(arguments, 0, all, 0, command);
        all[command] = "--endpoints";
        all[command + 1] = serverUrl();
        System.arraycopy(arguments, command, all, command + 2, arguments.length - command);
        return all;
    }

    private static String grant(String ttl) {
        return succeeded(jsonRequest().body("{\"ttl\":\"" + ttl + "\"}").post(LEASES))
                .getString("id");
    }

    private static Response acquire(String lease, String query) {
        return jsonRequest().body("{\"lease\":\"" + lease + "\"}").post(LOCK + query);
    }

    private static JsonObject succeeded(Response answer) {
        assertThat(answer.statusCode()).as(answer.asString()).isBetween(200, 299);
        return new JsonObject(answer.asString());
    }
}
