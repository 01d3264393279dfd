package dev.paxoskv.node.server.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.server.replica.request.RequestException;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.path.json.JsonPath;
import io.restassured.specification.RequestSpecification;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The routes and commands that show what is in the store and who uses it. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class InsightTest extends HttpTestBase {
    private static final String V1 = "/api/v1";

    private static JsonPath get(String target) {
        return get(request(), target);
    }

    private static JsonPath get(RequestSpecification request, String target) {
        return request.get(V1 + target).then().statusCode(200).extract().jsonPath();
    }

    private static RequestSpecification as(String user) {
        return request().auth().preemptive().basic(user, "secret");
    }

    /** Alice may read the keys below app/open/, and the key app/one. */
    private static void enableUsers() {
        for (String user : List.of("root", "alice")) {
            jsonRequest()
                    .body("{\"name\":\"" + user + "\",\"password\":\"secret\"}")
                    .post(V1 + "/auth/users")
                    .then()
                    .statusCode(200);
        }
        jsonRequest().body("{\"name\":\"app\"}").post(V1 + "/auth/roles").then().statusCode(200);
        for (String change : List.of(
                "users/root/roles/root",
                "users/alice/roles/app",
                "roles/app/permissions?access=readwrite&prefix=app/open/",
                "roles/app/permissions?access=read&key=app/one")) {
            request().put(V1 + "/auth/" + change).then().statusCode(200);
        }
        request().post(V1 + "/auth/enable").then().statusCode(200);
    }

    private void fill() {
        put("app/one", "Red");
        put("app/open/a", "a red rose");
        put("app/open/b", "blue");
        put("app/secret/red", "a long, red secret");
        put("top", "");
    }

    @Test
    void onlyAdministratorsSeeAndChangeClasses() {
        enableUsers();
        String classes = V1 + "/admin/classes";
        as("root").get(classes).then().statusCode(200);
        assertProblem(as("alice").get(classes), 403, "permission_denied");
        assertProblem(as("alice").body("{\"users\":[\"alice\"]}").put(classes + "/a"), 403, "permission_denied");
        assertProblem(as("alice").delete(classes + "/a"), 403, "permission_denied");
        assertThat(cluster.requests()).isEmpty();
    }

    private static void contend(String name, int lease) {
        jsonRequest().body("{\"ttl\":\"300\",\"id\":\"" + lease + "\"}").post(V1 + "/leases");
        jsonRequest()
                .body("{\"lease\":\"" + lease + "\",\"value\":\"host" + lease + "\"}")
                .post(V1 + "/locks/" + name);
    }

    @Test
    void aFolderHasItsKeysAndTheCountsOfItsFolders() {
        fill();
        assertThat(request().get(V1 + "/kv?delimiter=/&prefix=app/").asString()).isEqualTo("""
      {"revision":"6","count":4,"folders":[{"prefix":"app/open/","count":2},{"prefix":"app/secret/","count":1}],\
      "items":[{"key":"app/one","size":3,"create_revision":"2","mod_revision":"2","version":"1"}]}""");
        JsonPath rest =
                get("/kv?delimiter=/&cursor=" + get("/kv?delimiter=/&limit=1").getString("cursor"));
        assertThat(rest.getList("folders")).isEmpty();
        assertThat(rest.getList("items.key")).containsExactly("top");
    }

    @Test
    void searchLooksInKeysOrValues() {
        fill();
        assertThat(get("/search?q=red").getList("items.key")).containsExactly("app/secret/red");
        assertThat(get("/search?q=red&in=values&prefix=app/o").getList("items.excerpt"))
                .containsExactly("a red rose");
        JsonPath first = get("/search?q=RED&in=both&ignore_case&limit=2");
        assertThat(first.getList("items.key")).containsExactly("app/one", "app/open/a");
        assertThat(get("/search?q=RED&in=both&ignore_case&cursor=" + first.getString("cursor"))
                        .getList("items.key"))
                .containsExactly("app/secret/red");
    }

    @Test
    void aQueueIsInTheOrderOfArrival() {
        contend("job", 2);
        contend("job", 1);
        contend("a%2Fb", 1);
        assertThat(get("/locks").getList("locks.name")).containsExactly("a/b", "job");
        assertThat(get("/locks").getList("locks.contenders")).containsExactly(1, 2);
        assertThat(get("/locks?limit=1").getBoolean("more")).isTrue();
        assertThat(get("/locks/job/queue").getList("queue.value")).containsExactly("host2", "host1");
        assertThat(get("/locks/job/queue?limit=1").getInt("count")).isEqualTo(2);
        assertThat(get("/locks/free/queue").getList("queue")).isEmpty();
        assertThat(get("/locks/job").getString("value")).isEqualTo("host2");
        assertThat(get("/usage/leases").getList("leases.keys")).containsExactly(2, 1);
    }

    @Test
    void aUserSeesOnlyWhatItMayRead() {
        fill();
        contend("job", 1);
        contend("app%2Fopen%2Fjob", 2);
        request().put(V1 + "/admin/quotas?prefix=app/&max_keys=9").then().statusCode(200);
        request().put(V1 + "/admin/quotas?prefix=app/open/&max_keys=9").then().statusCode(200);
        enableUsers();

        assertThat(get(as("alice"), "/kv?delimiter=/").getList("folders"))
                .containsExactly(Map.of("prefix", "app/", "count", 4));
        assertThat(get(as("alice"), "/kv?delimiter=/&prefix=app/").getList("folders.prefix"))
                .containsExactly("app/open/");
        assertThat(get(as("alice"), "/kv?delimiter=/&prefix=app/secret/").getInt("count"))
                .isZero();
        assertThat(get(as("alice"), "/search?q=red&in=both").getList("items.key"))
                .containsExactly("app/open/a");
        JsonPath sizes = get(as("alice"), "/usage/sizes?prefix=app/");
        assertThat(sizes.getList("prefixes.bytes")).containsExactly("53", "10");
        assertThat(sizes.getList("quotas.prefix")).containsExactly("app/open/");
        assertThat(get(as("alice"), "/locks").getList("locks.name")).containsExactly("app/open/job");
        assertThat(get(as("alice"), "/usage/leases").getList("leases.key")).containsExactly("app/open/job/2");
        assertProblem(as("alice").get(V1 + "/locks/job/queue"), 403, "permission_denied");
    }

    @Test
    void onlyAnAdministratorFindsLeasesWithoutKeys() {
        jsonRequest().body("{\"ttl\":\"300\"}").post(V1 + "/leases");
        enableUsers();

        assertThat(get(as("root"), "/usage/leases").getList("leases")).hasSize(1);
        assertThat(get(as("alice"), "/usage/leases").getList("leases")).isEmpty();
    }

    @Test
    void aClientLearnsItsRightsWithoutAQuorum() {
        assertThat(request().get(V1 + "/auth/me").asString()).isEqualTo("""
      {"auth_enabled":false,"roles":[],"administrator":true,"cluster_administrator":true,\
      "permissions":[{"access":"readwrite","start":""}]}""");
        enableUsers();
        String token = jsonRequest()
                .body("{\"user\":\"alice\",\"password\":\"secret\"}")
                .post(V1 + "/auth/login")
                .path("token");
        assertThat(get(as("root"), "/auth/me").getBoolean("cluster_administrator"))
                .isTrue();
        store.failWith(RequestException.Kind.NO_LEADER);
        assertThat(request()
                        .header("Authorization", "Bearer " + token)
                        .get(V1 + "/auth/me")
                        .asString())
                .isEqualTo("""
      {"auth_enabled":true,"user":"alice","roles":["app"],"administrator":false,"cluster_administrator":false,\
      "permissions":[{"access":"read","key":"app/one"},{"access":"readwrite","start":"app/open/","end":"app/open0"}]}""");
        assertProblem(request().get(V1 + "/auth/me"), 401, "login_required");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/kv?delimiter=",
                "/kv?delimiter=/&revision=1",
                "/kv?delimiter=/&cursor=*",
                "/kv?delimiter=/&limit=10001",
                "/search",
                "/search?q=a&in=all",
                "/usage/sizes?limit=101",
                "/locks?limit=0"
            })
    void invalidParametersAreRejected(String target) {
        assertProblem(request().get(V1 + target), 400, "bad_request");
    }

    private static String paxoskv(String command) {
        CommandLineRun run = CommandLineRun.of((command + " --endpoints " + serverUrl()).split(" ", -1));
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run.text();
    }

    @Test
    void commandsPrintTheAnswers() {
        fill();
        contend("job", 1);
        assertThat(paxoskv("keys app/ --delimiter /")).isEqualTo("app/one\napp/open/\t2\napp/secret/\t1\n");
        assertThat(paxoskv("search RED -i --in values --limit 2")).isEqualTo("app/one\tRed\napp/open/a\ta red rose\n");
        assertThat(CommandLineRun.of("search", "green", "--endpoints", serverUrl())
                        .exitCode())
                .isEqualTo(ExitCode.NOT_FOUND);
        assertThat(paxoskv("holders -o raw")).isEqualTo("job\t1\n");
        assertThat(paxoskv("holders job")).contains("job/1  host1");
        assertThat(paxoskv("holders --leases")).contains("0000000000000001  300");
        assertThat(paxoskv("diagnose")).contains("Cluster ok: leader node-1, 1 of 1 voters reachable");
        enableUsers();
        assertThat(paxoskv("whoami --user alice:secret"))
                .contains("read\tkey 'app/one'", "readwrite\tprefix 'app/open/'");
    }

    @Test
    void topEscapesKeys() {
        put("escapes/\u001b[2J", "12345");
        assertThat(paxoskv("top --once --prefix escapes/"))
                .contains("17 B  1     escapes/\\u001b[2J")
                .doesNotContain("\u001b");
    }

    @Test
    void theStatusSaysWhatIsWrong() {
        assertThat(get("/cluster/status").getString("health")).isEqualTo("ok");
        store.lead(false);
        store.failWith(RequestException.Kind.NO_LEADER);
        JsonPath status = get("/cluster/status");
        assertThat(status.getString("health")).isEqualTo("unavailable");
        assertThat(status.getList("alarms.code")).containsExactly("no_leader");
        cluster.unformed();
        assertThat(get("/cluster/status").getList("alarms.code")).containsExactly("unformed");
    }

    /** Other tests share the node, and their load decides how many requests are sampled. */
    @Test
    void aUserSeesOnlyItsOwnLoad() {
        enableUsers();
        Await.until("both clients are sampled", Duration.ofMinutes(5), () -> {
            as("root").body(new byte[1]).put(V1 + "/kv/app/o-hidden");
            as("alice").body(new byte[1]).put(V1 + "/kv/app/open/hot");
            return get(as("root"), "/usage?prefix=app/o&limit=100")
                    .getList("keys.key")
                    .containsAll(List.of("app/o-hidden", "app/open/hot"));
        });
        JsonPath own = get(as("alice"), "/usage?prefix=app/o&limit=100");
        assertThat(own.getList("keys.key")).contains("app/open/hot").doesNotContain("app/o-hidden");
        assertThat(own.getList("clients.user")).containsOnly("alice");
        assertThat(own.getList("clients.address")).containsOnly("127.0.0.1");
    }

    @Test
    void readsCountWithTheirBytes() {
        put("sized/a", "x".repeat(993));

        for (String read : List.of("/kv/sized/a", "/kv?prefix=sized/")) {
            String row = read.contains("?")
                    ? "keys.find { it.prefix && it.reads > 0 }"
                    : "keys.find { it.key && it.reads > 0 }";
            Await.until("the read is sampled", Duration.ofMinutes(5), () -> {
                request().get(V1 + read);
                return get("/usage?prefix=sized/").get(row) != null;
            });
            JsonPath usage = get("/usage?prefix=sized/");
            assertThat(usage.getDouble(row + ".read_bytes") / usage.getDouble(row + ".reads"))
                    .isBetween(950.0, 1050.0);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "past/, /history?key_base64=cGFzdC9h, 1000",
        "diff/, /diff?from=1&prefix=diff/, 1006",
        "find/, /search?q=x&in=values&prefix=find/, 47",
        "tree/, /kv?delimiter=/&prefix=tree/, 6"
    })
    void browsingCountsWithItsBytes(String prefix, String read, double bytes) {
        put(prefix + "a", "x".repeat(1000));

        Await.until("the read is sampled", Duration.ofMinutes(5), () -> {
            get(read);
            return get("/usage?prefix=" + prefix).getDouble("total.reads") > 0;
        });

        JsonPath usage = get("/usage?prefix=" + prefix);
        assertThat(usage.getDouble("total.read_bytes") / usage.getDouble("total.reads"))
                .isBetween(0.95 * bytes, 1.05 * bytes);
    }

    @Test
    void aWatcherCountsWithItsBytesButNotAsRequests() throws IOException {
        try (InputStream _ =
                URI.create(serverUrl() + V1 + "/watch?prefix=followed/").toURL().openStream()) {
            String row = "clients.find { it.api == 'watch' }";
            Await.until("an event is sampled", Duration.ofMinutes(5), () -> {
                put("followed/a", "x".repeat(6000));
                return get("/usage?prefix=followed/").get(row) != null;
            });

            JsonPath usage = get("/usage?prefix=followed/");
            assertThat(usage.getDouble(row + ".read_bytes")).isGreaterThan(6000.0 / 60);
            assertThat(usage.getDouble("total.reads")).isZero();
        }
    }
}
