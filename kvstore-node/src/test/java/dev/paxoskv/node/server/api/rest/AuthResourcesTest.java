package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.server.api.rest.request.BodyBudget;
import dev.paxoskv.node.server.replica.request.RequestException;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.http.Header;
import io.restassured.response.Response;
import io.vertx.core.json.JsonObject;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Users, roles and logins over REST. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class AuthResourcesTest extends HttpTestBase {
    private static final String AUTH = "/api/v1/auth";
    private static final Header ROOT = basic("root", "secret");

    @Inject
    BodyBudget bodies;

    private static Header basic(String user, String password) {
        return new Header(
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8)));
    }

    private static void done(Response answer) {
        assertThat(answer.statusCode()).as(answer.asString()).isEqualTo(200);
    }

    private static String code(Response answer) {
        return new JsonObject(answer.asString()).getString("code");
    }

    /** Enables authentication. Alice may read keys with the prefix app/, and read and write app/log. */
    private void enable() {
        done(jsonRequest().body("{\"name\":\"root\",\"password\":\"secret\"}").post(AUTH + "/users"));
        jsonRequest().post(AUTH + "/enable").then().statusCode(409);
        done(jsonRequest().put(AUTH + "/users/root/roles/root"));
        done(jsonRequest().body("{\"name\":\"alice\",\"password\":\"wonder\"}").post(AUTH + "/users"));
        done(jsonRequest().body("{\"name\":\"app\"}").post(AUTH + "/roles"));
        done(jsonRequest().put(AUTH + "/roles/app/permissions?access=read&prefix=app/"));
        done(jsonRequest().put(AUTH + "/roles/app/permissions?access=readwrite&key=app/log"));
        done(jsonRequest().put(AUTH + "/users/alice/roles/app"));
        done(jsonRequest().post(AUTH + "/enable"));
    }

    @Test
    void usersDoWhatTheirRolesPermit() {
        put("app/a", "1");
        put("b", "1");
        enable();
        Header alice = basic("alice", "wonder");
        assertThat(request().header(alice).get("/api/v1/kv/app/a").asString()).isEqualTo("1");
        request().header(alice).get("/api/v1/kv?prefix=app/").then().statusCode(200);
        request().header(alice).get("/api/v1/kv?prefix=app").then().statusCode(403);
        request().header(alice).get("/api/v1/history?key=b").then().statusCode(403);
        Response denied = request().header(alice).get("/api/v1/kv/b");
        assertThat(denied.statusCode()).isEqualTo(403);
        assertThat(code(denied)).isEqualTo("permission_denied");
        jsonRequest().header(alice).body("x").put("/api/v1/kv/app/log").then().statusCode(201);
        jsonRequest().header(alice).body("x").put("/api/v1/kv/app/a").then().statusCode(403);
        request().header(alice).get("/api/v1/admin/snapshot").then().statusCode(403);
        request().header(alice).get("/api/v1/admin/hash").then().statusCode(403);
        request().header(alice).get("/api/v1/admin/log?from=1").then().statusCode(403);
        request().header(ROOT).get("/api/v1/admin/log?from=1").then().statusCode(200);
        request().header(alice).put("/api/v1/admin/archiver?error=full").then().statusCode(403);
        request().header(alice).delete("/api/v1/admin/archiver").then().statusCode(403);
        request().header(ROOT).put("/api/v1/admin/archiver").then().statusCode(400);
        request().header(ROOT).put("/api/v1/admin/archiver?error=full").then().statusCode(204);
        request().header(ROOT).delete("/api/v1/admin/archiver").then().statusCode(204);
        request().header(alice).get("/api/v1/kv/b?at=3").then().statusCode(403);
        request().header(alice).get("/api/v1/watch?key=b").then().statusCode(403);
        jsonRequest()
                .header(alice)
                .body("{}")
                .put("/api/v1/cluster/leader")
                .then()
                .statusCode(403);
        request().header(alice).get("/api/v1/cluster").then().statusCode(200);
        request().header(ROOT).get("/api/v1/admin/hash").then().statusCode(200);
        request().header(alice).get("/kvstore_keys").then().statusCode(403);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"/users/ann/roles/..", "/users/ann/roles/%2E%2e/", "/roles//permissions", "/roles/./permissions"
            })
    void revokingARightNeverDeletesAUserOrARole(String path) {
        done(jsonRequest().body("{\"name\":\"ann\"}").post(AUTH + "/users"));
        done(jsonRequest().body("{\"name\":\"permissions\"}").post(AUTH + "/roles"));

        assertThat(raw().send("DELETE", AUTH + path, "").statusCode()).isEqualTo(400);

        done(request().get(AUTH + "/users/ann"));
        done(request().get(AUTH + "/roles/permissions"));
    }

    @Test
    void aLaggingNodeAsksForTheCurrentUsersBeforeAdministration() {
        store.missChangesOfUsers();
        enable();
        request().get("/api/v1/admin/snapshot").then().statusCode(401);
        jsonRequest().body("{}").post("/api/v1/cluster/members").then().statusCode(401);
        jsonRequest().body("{}").patch("/api/v1/cluster/members/1").then().statusCode(401);
        jsonRequest().post("/api/v1/cluster/members/1/promote").then().statusCode(401);
        jsonRequest().delete("/api/v1/cluster/members/1").then().statusCode(401);
        jsonRequest().body("{}").put("/api/v1/cluster/leader").then().statusCode(401);
    }

    /** The node did not check the login, because it did not know that authentication is enabled. */
    @Test
    void aClientWithALoginRepeatsRequestsThatArriveBeforeAuthenticationIsEnabled() {
        store.missChangesOfUsers();
        enable();
        for (String method : List.of("PUT", "GET", "DELETE")) {
            Response answer = jsonRequest()
                    .header(ROOT)
                    .body(method.equals("PUT") ? "x" : "")
                    .request(method, "/api/v1/kv/app/a");
            assertThat(answer.statusCode()).as(method).isEqualTo(503);
            assertThat(answer.asString()).contains("\"outcome\":\"none\"").contains("repeat it");
            assertThat(jsonRequest().request(method, "/api/v1/kv/app/a").statusCode())
                    .as(method)
                    .isEqualTo(401);
        }
    }

    @Test
    void aUserWithoutReadPermissionCanWrite() {
        put("log/1", "old");
        enable();
        done(jsonRequest().header(ROOT).put(AUTH + "/roles/app/permissions?access=write&prefix=log/"));
        Header alice = basic("alice", "wonder");
        request().header(alice).get("/api/v1/kv/log/1").then().statusCode(403);
        for (String key : new String[] {"log/1", "log/2"}) {
            Response written = jsonRequest().header(alice).body("new").put("/api/v1/kv/" + key);
            assertThat(written.statusCode()).isEqualTo(200);
            assertThat(written.header("ETag")).isEqualTo('"' + written.header("X-KV-Revision") + '"');
            assertThat(written.header("X-KV-Version")).isNull();
            assertThat(written.header("X-KV-Create-Revision")).isNull();
        }
        assertThat(request().header(ROOT).get("/api/v1/kv/log/1").asString()).isEqualTo("new");
    }

    @Test
    void aDeniedListOfAllKeysDoesNotPreventCompaction() {
        put("b", "old");
        enable();
        request().header(basic("alice", "wonder")).get("/kvstore_keys").then().statusCode(403);
        jsonRequest().header(ROOT).body("new").put("/api/v1/kv/b").then().statusCode(200);
        String body = "{\"revision\":" + store.status().revision() + "}";
        done(jsonRequest().header(ROOT).body(body).post("/api/v1/admin/compactions"));
        assertThat(store.compact()).isZero();
    }

    @Test
    void theBodiesOfLoginsCountAsArrivingRequests() throws IOException {
        assertProblem(jsonRequest().body("x".repeat(1 << 20)).post(AUTH + "/login"), 413, "too_large");
        long used = bodies.memory().requests().used();
        String head = "POST /api/v1/auth/login HTTP/1.1\r\nHost: x\r\nContent-Length: 10000\r\n\r\n";
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port())) {
            socket.getOutputStream().write((head + "x".repeat(9000)).getBytes(UTF_8));
            while (bodies.memory().requests().used() < used + 9000) {
                Await.nextCheck();
            }
        }
        while (bodies.memory().requests().used() > used) {
            Await.nextCheck();
        }
        Response asked = raw().send(
                        "POST",
                        AUTH + "/roles",
                        "{\"name\":\"app\"}",
                        "Expect: 100-continue",
                        "Content-Type: application/json");
        assertThat(asked.statusCode()).isEqualTo(100);
        assertThat(asked.asString()).contains("HTTP/1.1 200 ");
    }

    @Test
    void authenticationIsNotEnabledWhileNoAdministratorCouldLogIn() {
        assertThat(code(jsonRequest()
                        .body("{\"name\":\"root\",\"password\":\"\"}")
                        .post(AUTH + "/users")))
                .isEqualTo("bad_request");
        done(jsonRequest().body("{\"name\":\"root\"}").post(AUTH + "/users"));
        done(jsonRequest().put(AUTH + "/users/root/roles/root"));
        assertThat(jsonRequest().post(AUTH + "/enable").asString()).contains("no administrator could log in");

        done(jsonRequest().body("{\"name\":\"alice\",\"password\":\"wonder\"}").post(AUTH + "/users"));
        done(jsonRequest().put(AUTH + "/users/alice/roles/root"));
        done(jsonRequest().post(AUTH + "/enable"));
        assertThat(request()
                        .header(basic("alice", "wonder"))
                        .delete(AUTH + "/users/alice")
                        .asString())
                .contains("no administrator could log in");
    }

    @Test
    void aPasswordCannotBeChangedToTheEmptyOne() {
        enable();
        assertThat(code(jsonRequest().header(ROOT).body("{\"password\":\"\"}").put(AUTH + "/users/alice/password")))
                .isEqualTo("bad_request");
        assertThat(code(request().header(basic("alice", "")).get(AUTH + "/users/alice")))
                .isEqualTo("login_failed");
        done(request().header(basic("alice", "wonder")).get(AUTH + "/users/alice"));
    }

    @Test
    void aUserWithAColonLogsInWithBasic() {
        done(jsonRequest()
                .body("{\"name\":\"alice:ci\",\"password\":\"other\"}")
                .post(AUTH + "/users"));
        enable();
        assertThat(json(request().header(basic("alice:ci", "other")).get(AUTH + "/users/alice%3Aci"))
                        .getString("name"))
                .isEqualTo("alice:ci");
    }

    @Test
    void errorsOfReadsAndLoginsNameTheirCause() {
        assertThat(code(jsonRequest()
                        .body("{\"user\":\"a\",\"password\":\"b\"}")
                        .post(AUTH + "/login")))
                .isEqualTo("auth_not_enabled");
        assertThat(code(request().get(AUTH + "/users/a"))).isEqualTo("user_not_found");
        assertThat(code(request().get(AUTH + "/roles/a"))).isEqualTo("role_not_found");
    }

    @Test
    void tokensReplacePasswords() {
        enable();
        String body = "{\"user\":\"alice\",\"password\":\"wonder\"}";
        JsonObject login = json(jsonRequest().body(body).post(AUTH + "/login"));
        assertThat(login.getString("expires_in")).isEqualTo("300");
        Header bearer = new Header("Authorization", "Bearer " + login.getString("token"));
        request().header(bearer).get("/api/v1/kv/app/a").then().statusCode(404);
        assertThat(json(request().header(bearer).get(AUTH + "/users/alice")).getJsonArray("roles"))
                .containsExactly("app");
        request().header(bearer).get(AUTH + "/users").then().statusCode(403);
        done(jsonRequest().header(ROOT).body("{\"password\":\"other\"}").put(AUTH + "/users/alice/password"));
        Response old = request().header(bearer).get("/api/v1/kv/app/a");
        assertThat(old.statusCode()).isEqualTo(401);
        assertThat(code(old)).isEqualTo("invalid_token");
        assertThat(code(jsonRequest().body(body).post(AUTH + "/login"))).isEqualTo("login_failed");
    }

    @Test
    void aLaggingNodeCatchesUpBeforeItJudgesAToken() {
        enable();
        store.missChangesOfUsers();
        String body = "{\"user\":\"alice\",\"password\":\"wonder\"}";
        String token = json(jsonRequest().body(body).post(AUTH + "/login")).getString("token");
        Header bearer = new Header("Authorization", "Bearer " + token);

        store.failWith(RequestException.Kind.NO_LEADER);
        request().header(bearer).get("/api/v1/kv/app/a").then().statusCode(503);
        request().header(bearer).get("/livez").then().statusCode(200);
        store.failWith(null);
        jsonRequest().header(bearer).body("x").put("/api/v1/kv/app/log").then().statusCode(201);
        Header forged = new Header("Authorization", "Bearer " + "A".repeat(token.length()));
        assertThat(code(request().header(forged).get("/api/v1/kv/app/a"))).isEqualTo("invalid_token");
    }

    @Test
    void administratorsManageUsersAndRoles() {
        enable();
        assertThat(json(request().get(AUTH)).getBoolean("enabled")).isTrue();
        assertThat(json(request().header(ROOT).get(AUTH + "/users")).getJsonArray("users"))
                .containsExactly("alice", "root");
        JsonObject role = json(request().header(ROOT).get(AUTH + "/roles/app"));
        assertThat(role.getJsonArray("permissions").encode())
                .isEqualTo("[{\"access\":\"read\",\"start\":\"app/\",\"end\":\"app0\"},"
                        + "{\"access\":\"readwrite\",\"key\":\"app/log\"}]");
        done(jsonRequest().header(ROOT).delete(AUTH + "/roles/app/permissions?prefix=app/"));
        jsonRequest()
                .header(ROOT)
                .delete(AUTH + "/roles/app/permissions?prefix=app/")
                .then()
                .statusCode(404);
        jsonRequest()
                .header(ROOT)
                .put(AUTH + "/roles/app/permissions?access=all&key=a")
                .then()
                .statusCode(400);
        done(jsonRequest().header(ROOT).delete(AUTH + "/users/alice/roles/app"));
        done(jsonRequest().header(ROOT).delete(AUTH + "/roles/app"));
        done(jsonRequest().header(ROOT).delete(AUTH + "/users/alice"));
        jsonRequest().header(ROOT).delete(AUTH + "/users/root").then().statusCode(400);
        done(jsonRequest().header(ROOT).post(AUTH + "/disable"));
        request().get(AUTH + "/users").then().statusCode(200);
    }

    @Test
    void commandsManageUsersAndRoles() {
        assertThat(run("user add root:secret")).isEqualTo("created user root\n");
        run("user grant-role root root");
        run("role add app");
        run("role grant-permission app read --prefix app/");
        run("role grant-permission app readwrite app/log");
        assertThat(run("role get app")).isEqualTo("read prefix 'app/'\nreadwrite key 'app/log'\n");
        run("user add alice:wonder");
        run("user grant-role alice app");
        assertThat(run("auth enable")).isEqualTo("authentication enabled\n");
        assertThat(run("auth status")).isEqualTo("authentication enabled\n");
        assertThat(CommandLineRun.of("get", "app/log", "--endpoints", serverUrl())
                        .errors())
                .contains("log in with");
        run("put app/log x --user alice:wonder");
        String token = run("login --user alice:wonder").strip();
        assertThat(run("get app/log --token " + token)).isEqualTo("x");
        assertThat(run("user list --user root --password secret")).isEqualTo("alice\nroot\n");
        run("role revoke-permission app app/log --user root:secret");
        assertThat(run("user get alice --user alice:wonder")).isEqualTo("app\n");
        run("auth disable --user root:secret");
    }

    private static String run(String arguments) {
        CommandLineRun run = CommandLineRun.of((arguments + " --endpoints " + serverUrl()).split(" ", -1));
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run.text();
    }

    /** Proxies and filters could misinterpret these paths. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api/v1/admin/status;x",
                "/api/v1/admin/status;/../../../health",
                "/api/v1/admin/status%3Bx",
                "/api/v1;x/admin/status",
                "//api/v1/admin/status",
                "/api//v1/admin/status",
                "/api/v1/admin//status",
                "/api/v1/admin/./status",
                "/health/../api/v1/admin/status",
                "/health/..%2fapi/v1/admin/status",
                "/health/%2e%2e/api/v1/admin/status",
                "/q/..%2f..%2fapi/v1/admin/status",
                "/api/v1/admin%2fstatus",
                "/API/v1/admin/status",
                "http://x/api/v1/admin/status"
            })
    void disguisedPathsNeedALoginToo(String path) {
        enable();
        Response answer = raw().get(path);
        assertThat(answer.statusCode()).isEqualTo(401);
        assertThat(answer.asString()).doesNotContain("member_id");
    }

    @Test
    void longPathsOfPublicPagesAreNotFound() {
        enable();
        assertThat(raw().get("/q" + "/a".repeat(40_000)).statusCode()).isEqualTo(404);
    }

    @Test
    void everyRouteNeedsALogin() {
        JsonObject paths =
                new JsonObject(request().get("/q/openapi?format=json").asString()).getJsonObject("paths");
        enable();
        Set<String> open = Set.of("/version", "/health", "/livez", "/readyz", AUTH, AUTH + "/login");
        int checked = 0;
        for (String path : paths.fieldNames()) {
            for (String method : paths.getJsonObject(path).fieldNames()) {
                if (open.contains(path)
                        || !Set.of("get", "put", "post", "delete", "patch").contains(method)) {
                    continue;
                }
                String target = path.replaceAll("\\{[^}]*}", "1");
                Response answer = request().body("{}").request(method.toUpperCase(Locale.ROOT), target);
                assertThat(answer.statusCode()).as("%s %s", method, path).isEqualTo(401);
                assertThat(answer.header("WWW-Authenticate")).startsWith("Basic");
                checked++;
            }
        }
        assertThat(checked).isGreaterThan(30);
        assertThat(raw().get("/q/../api/v1/kv").statusCode()).isEqualTo(401);
        assertThat(raw().get("/q/%2e%2e/api/v1/kv").statusCode()).isEqualTo(401);
        request().header("Authorization", "Bearer x").get("/api/v1/kv").then().statusCode(401);
        request().header("Authorization", "Digest x").get("/api/v1/kv").then().statusCode(401);
        request().get("/health").then().statusCode(200);
    }
}
