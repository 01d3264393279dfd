package dev.paxoskv.node.api.rest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.api.rest.RawHttp.Answer;
import dev.paxoskv.node.cli.CommandLineRun;
import dev.paxoskv.node.cluster.Await;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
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
        assertThat(send("PUT", "/api/v1/kv/a?lease=" + id, "1").header("X-KV-Lease"))
                .isEqualTo(id);
        JsonObject lease = json(http().get(LEASES + "/" + id));
        assertThat(lease.getString("ttl")).isEqualTo("60");
        assertThat(lease.getString("remaining")).isBetween("1", "60");
        assertThat(lease.getJsonArray("keys").getJsonObject(0).getString("key")).isEqualTo("a");
        assertThat(json(http().get(LEASES)).getJsonArray("leases")).containsExactly(id);
        assertThat(json(send("POST", LEASES + "/" + id + "/keepalive", "")).getString("ttl"))
                .isEqualTo("60");
        assertThat(send("DELETE", LEASES + "/" + id, "").status()).isEqualTo(200);
        assertThat(http().get("/api/v1/kv/a").status()).isEqualTo(404);
        assertThat(http().get(LEASES + "/" + id).status()).isEqualTo(404);
        assertThat(send("POST", LEASES + "/" + id + "/keepalive", "").status()).isEqualTo(404);
    }

    @Test
    void keyWithATtlHasALeaseOfItsOwn() {
        String lease = send("PUT", "/api/v1/kv/a?ttl=30", "1").header("X-KV-Lease");
        assertThat(json(http().get(LEASES + "/" + lease)).getString("ttl")).isEqualTo("30");
    }

    @Test
    void invalidLeasesAreRejected() {
        assertThat(send("POST", LEASES, "{\"ttl\":\"0\"}").status()).isEqualTo(400);
        assertThat(send("POST", LEASES, "{\"ttl\":\"9000000001\"}").status()).isEqualTo(400);
        assertThat(send("PUT", "/api/v1/kv/a?ttl=5&lease=7", "1").status()).isEqualTo(400);
        assertThat(send("PUT", "/api/v1/kv/a?lease=7", "1").status()).isEqualTo(404);
        assertThat(send("POST", LOCK, "{}").status()).isEqualTo(400);
    }

    @Test
    void nameOfALockMustBeUtf8() {
        String request = "{\"lease\":\"" + grant("60") + "\"}";
        assertThat(send("POST", LOCK + "%E4", request).status()).isEqualTo(400);
        assertThat(json(send("POST", LOCK + "%C3%A4", request)).getString("key"))
                .startsWith("mä/");
    }

    @Test
    void lockHasOneOwnerAtATime() {
        String first = grant("60");
        String second = grant("60");
        JsonObject owner = json(acquire(first, ""));
        assertThat(json(acquire(first, ""))).isEqualTo(owner);
        assertThat(acquire(second, "").status()).isEqualTo(409);
        assertThat(json(http().get(LOCK)).getString("lease")).isEqualTo(first);
        CompletableFuture<Answer> waits = CompletableFuture.supplyAsync(() -> acquire(second, "?wait=30"));
        assertThat(send("DELETE", LOCK + "?lease=" + first, "").status()).isEqualTo(200);
        JsonObject next = json(waits.join());
        assertThat(Long.parseLong(next.getString("revision")))
                .isGreaterThan(Long.parseLong(owner.getString("revision")));
        assertThat(send("DELETE", LOCK + "?lease=" + first, "").status()).isEqualTo(404);
    }

    @Test
    void aLockNamesAnOrdinaryKeyThatBlocksIt() {
        put("m/last", "monday");
        String lease = grant("60");
        for (String query : new String[] {"", "?wait=1s"}) {
            assertThat(KeyRoutesTest.assertProblem(acquire(lease, query), 409, "locked")
                            .getString("detail"))
                    .contains("the key m/last blocks the lock");
        }
        assertThat(send("DELETE", "/api/v1/kv/m/last", "").status()).isEqualTo(204);
        assertThat(json(acquire(lease, "")).getString("lease")).isEqualTo(lease);
        assertThat(acquire(grant("60"), "").text()).contains("another lease owns the lock");
    }

    @Test
    void aBodyIsReadInItsDeclaredCharsetOrRejected() {
        String lease = json(send("POST", LEASES, "\uFEFF{\"ttl\": 60}")).getString("id");
        byte[] latin = ("{\"lease\":\"" + lease + "\",\"value\":\"caf\u00e9\"}").getBytes(ISO_8859_1);
        assertThat(http().send("POST", LOCK, latin, "Content-Type: application/json")
                        .text())
                .contains("not valid UTF-8");
        json(http().send("POST", LOCK, latin, "Content-Type: application/json; charset=ISO-8859-1"));
        assertThat(json(http().get(LOCK)).getString("value")).isEqualTo("caf\u00e9");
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
        assertThat(http().get(LOCK).status()).isEqualTo(404);
    }

    @Tag("full") // the program has to renew a short lease in time
    @Test
    void programLeadsAnElectionUntilItsLeaseEnds() throws Exception {
        CompletableFuture<CommandLineRun> campaign =
                CompletableFuture.supplyAsync(() -> run("elect", "m", "node-1", "--ttl", "1"));
        while (http().get(LOCK).status() != 200) {
            Await.nextCheck();
        }
        JsonObject leader = json(http().get(LOCK));
        assertThat(leader.getString("value")).isEqualTo("node-1");

        PipedOutputStream output = new PipedOutputStream();
        Thread observer = Thread.ofPlatform()
                .daemon()
                .start(() -> CommandLineRun.printingTo(output, withEndpoint("elect", "m", "--listen")));
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(new PipedInputStream(output), UTF_8))) {
            assertThat(lines.readLine()).isEqualTo("node-1");
            String next = grant("60");
            CompletableFuture<Answer> waits = CompletableFuture.supplyAsync(
                    () -> send("POST", LOCK + "?wait=30", "{\"lease\":\"" + next + "\",\"value\":\"node-2\"}"));
            assertThat(send("DELETE", LEASES + "/" + leader.getString("lease"), "")
                            .status())
                    .isEqualTo(200);
            assertThat(json(waits.join()).getString("key")).startsWith("m/");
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
        return json(send("POST", LEASES, "{\"ttl\":\"" + ttl + "\"}")).getString("id");
    }

    private static Answer acquire(String lease, String query) {
        return send("POST", LOCK + query, "{\"lease\":\"" + lease + "\"}");
    }

    private static Answer send(String method, String target, String body) {
        return http().send(method, target, body.getBytes(UTF_8), "Content-Type: application/json");
    }

    private static JsonObject json(Answer answer) {
        assertThat(answer.status()).as(answer.text()).isBetween(200, 299);
        return new JsonObject(answer.text());
    }
}
