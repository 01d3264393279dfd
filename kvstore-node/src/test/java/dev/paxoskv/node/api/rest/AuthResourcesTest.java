package dev.paxoskv.node.api.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.api.rest.RawHttp.Answer;
import dev.paxoskv.node.api.rest.request.BodyBudget;
import dev.paxoskv.node.cli.CommandLineRun;
import dev.paxoskv.node.cluster.Await;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.vertx.core.json.JsonObject;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.eclipse.microprofile.config.ConfigProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Users, roles and logins over REST. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class AuthResourcesTest extends HttpTestBase {
    private static final String AUTH = "/api/v1/auth";
    private static final String ROOT = basic("root", "secret");

    @Inject
    BodyBudget bodies;

    private static String basic(String user, String password) {
        return "Authorization: Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }

    private static Answer send(String method, String target, String body, String... headers) {
        String[] all = Arrays.copyOf(headers, headers.length + 1);
        all[headers.length] = "Content-Type: application/json";
        return http().send(method, target, body, all);
    }

    private static void done(Answer answer) {
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
    }

    private static JsonObject json(Answer answer) {
        done(answer);
        return new JsonObject(answer.text());
    }

    private static String code(Answer answer) {
        return new JsonObject(answer.text()).getString("code");
    }

    /** Enables authentication. Alice may read keys with the prefix app/, and read and write app/log. */
    private void enable() {
        done(send("POST", AUTH + "/users", "{\"name\":\"root\",\"password\":\"secret\"}"));
        assertThat(send("POST", AUTH + "/enable", "").status()).isEqualTo(409);
        done(send("PUT", AUTH + "/users/root/roles/root", ""));
        done(send("POST", AUTH + "/users", "{\"name\":\"alice\",\"password\":\"wonder\"}"));
        done(send("POST", AUTH + "/roles", "{\"name\":\"app\"}"));
        done(send("PUT", AUTH + "/roles/app/permissions?access=read&prefix=app/", ""));
        done(send("PUT", AUTH + "/roles/app/permissions?access=readwrite&key=app/log", ""));
        done(send("PUT", AUTH + "/users/alice/roles/app", ""));
        done(send("POST", AUTH + "/enable", ""));
    }

    @Test
    void usersDoWhatTheirRolesPermit() {
        put("app/a", "1");
        put("b", "1");
        enable();
        String alice = basic("alice", "wonder");
        assertThat(http().get("/api/v1/kv/app/a", alice).text()).isEqualTo("1");
        assertThat(http().get("/api/v1/kv?prefix=app/", alice).status()).isEqualTo(200);
        assertThat(http().get("/api/v1/kv?prefix=app", alice).status()).isEqualTo(403);
        assertThat(http().get("/api/v1/history?key=b", alice).status()).isEqualTo(403);
        Answer denied = http().get("/api/v1/kv/b", alice);
        assertThat(denied.status()).isEqualTo(403);
        assertThat(code(denied)).isEqualTo("permission_denied");
        assertThat(send("PUT", "/api/v1/kv/app/log", "x", alice).status()).isEqualTo(201);
        assertThat(send("PUT", "/api/v1/kv/app/a", "x", alice).status()).isEqualTo(403);
        assertThat(http().get("/api/v1/admin/snapshot", alice).status()).isEqualTo(403);
        assertThat(http().get("/api/v1/admin/hash", alice).status()).isEqualTo(403);
        assertThat(http().get("/api/v1/watch?key=b", alice).status()).isEqualTo(403);
        assertThat(send("PUT", "/api/v1/cluster/leader", "{}", alice).status()).isEqualTo(403);
        assertThat(http().get("/api/v1/cluster", alice).status()).isEqualTo(200);
        assertThat(http().get("/api/v1/admin/hash", ROOT).status()).isEqualTo(200);
        assertThat(http().get("/kvstore_keys", alice).status()).isEqualTo(403);
    }

    @Test
    void aLaggingNodeAsksForTheCurrentUsersBeforeAdministration() {
        store.missChangesOfUsers();
        enable();
        assertThat(http().get("/api/v1/admin/snapshot").status()).isEqualTo(401);
        assertThat(send("POST", "/api/v1/cluster/members", "{}").status()).isEqualTo(401);
        assertThat(send("PATCH", "/api/v1/cluster/members/1", "{}").status()).isEqualTo(401);
        assertThat(send("POST", "/api/v1/cluster/members/1/promote", "").status())
                .isEqualTo(401);
        assertThat(send("DELETE", "/api/v1/cluster/members/1", "").status()).isEqualTo(401);
        assertThat(send("PUT", "/api/v1/cluster/leader", "{}").status()).isEqualTo(401);
    }

    /** The node did not check the login, because it did not know that authentication is enabled. */
    @Test
    void aClientWithALoginRepeatsRequestsThatArriveBeforeAuthenticationIsEnabled() {
        store.missChangesOfUsers();
        enable();
        for (String method : List.of("PUT", "GET", "DELETE")) {
            Answer answer = send(method, "/api/v1/kv/app/a", method.equals("PUT") ? "x" : "", ROOT);
            assertThat(answer.status()).as(method).isEqualTo(503);
            assertThat(answer.text()).contains("\"outcome\":\"none\"").contains("repeat it");
            assertThat(send(method, "/api/v1/kv/app/a", "").status()).as(method).isEqualTo(401);
        }
    }

    @Test
    void aUserWithoutReadPermissionCanWrite() {
        put("log/1", "old");
        enable();
        done(send("PUT", AUTH + "/roles/app/permissions?access=write&prefix=log/", "", ROOT));
        String alice = basic("alice", "wonder");
        assertThat(http().get("/api/v1/kv/log/1", alice).status()).isEqualTo(403);
        for (String key : new String[] {"log/1", "log/2"}) {
            Answer written = send("PUT", "/api/v1/kv/" + key, "new", alice);
            assertThat(written.status()).isEqualTo(200);
            assertThat(written.header("ETag")).isEqualTo('"' + written.header("X-KV-Revision") + '"');
            assertThat(written.header("X-KV-Version")).isEmpty();
            assertThat(written.header("X-KV-Create-Revision")).isEmpty();
        }
        assertThat(http().get("/api/v1/kv/log/1", ROOT).text()).isEqualTo("new");
    }

    @Test
    void aDeniedListOfAllKeysDoesNotPreventCompaction() {
        put("b", "old");
        enable();
        assertThat(http().get("/kvstore_keys", basic("alice", "wonder")).status())
                .isEqualTo(403);
        assertThat(send("PUT", "/api/v1/kv/b", "new", ROOT).status()).isEqualTo(200);
        String body = "{\"revision\":" + store.status().revision() + "}";
        done(send("POST", "/api/v1/admin/compactions", body, ROOT));
        assertThat(store.compact()).isZero();
    }

    @Test
    void theBodiesOfLoginsCountAsArrivingRequests() throws IOException {
        KeyRoutesTest.assertProblem(send("POST", AUTH + "/login", "x".repeat(1 << 20)), 413, "too_large");
        long free = bodies.left();
        String head = "POST /api/v1/auth/login HTTP/1.1\r\nHost: x\r\nContent-Length: 10000\r\n\r\n";
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port())) {
            socket.getOutputStream().write((head + "x".repeat(9000)).getBytes(UTF_8));
            while (bodies.left() > free - 9000) {
                Await.nextCheck();
            }
        }
        while (bodies.left() < free) {
            Await.nextCheck();
        }
        Answer asked = send("POST", AUTH + "/roles", "{\"name\":\"app\"}", "Expect: 100-continue");
        assertThat(asked.status()).isEqualTo(100);
        assertThat(asked.text()).contains("HTTP/1.1 200 ");
    }

    @Test
    void aPasswordCannotBeChangedToTheEmptyOne() {
        enable();
        assertThat(code(send("PUT", AUTH + "/users/alice/password", "{\"password\":\"\"}", ROOT)))
                .isEqualTo("bad_request");
        assertThat(code(http().get(AUTH + "/users/alice", basic("alice", "")))).isEqualTo("login_failed");
        done(http().get(AUTH + "/users/alice", basic("alice", "wonder")));
    }

    @Test
    void aUserWithAColonLogsInWithBasic() {
        done(send("POST", AUTH + "/users", "{\"name\":\"alice:ci\",\"password\":\"other\"}"));
        enable();
        assertThat(json(http().get(AUTH + "/users/alice%3Aci", basic("alice:ci", "other")))
                        .getString("name"))
                .isEqualTo("alice:ci");
    }

    @Test
    void errorsOfReadsAndLoginsNameTheirCause() {
        assertThat(code(send("POST", AUTH + "/login", "{\"user\":\"a\",\"password\":\"b\"}")))
                .isEqualTo("auth_not_enabled");
        assertThat(code(http().get(AUTH + "/users/a"))).isEqualTo("user_not_found");
        assertThat(code(http().get(AUTH + "/roles/a"))).isEqualTo("role_not_found");
    }

    @Test
    void tokensReplacePasswords() {
        enable();
        String body = "{\"user\":\"alice\",\"password\":\"wonder\"}";
        JsonObject login = json(send("POST", AUTH + "/login", body));
        assertThat(login.getString("expires_in")).isEqualTo("300");
        String bearer = "Authorization: Bearer " + login.getString("token");
        assertThat(http().get("/api/v1/kv/app/a", bearer).status()).isEqualTo(404);
        assertThat(json(http().get(AUTH + "/users/alice", bearer)).getJsonArray("roles"))
                .containsExactly("app");
        assertThat(http().get(AUTH + "/users", bearer).status()).isEqualTo(403);
        done(send("PUT", AUTH + "/users/alice/password", "{\"password\":\"other\"}", ROOT));
        Answer old = http().get("/api/v1/kv/app/a", bearer);
        assertThat(old.status()).isEqualTo(401);
        assertThat(code(old)).isEqualTo("invalid_token");
        assertThat(code(send("POST", AUTH + "/login", body))).isEqualTo("login_failed");
    }

    @Test
    void administratorsManageUsersAndRoles() {
        enable();
        assertThat(json(http().get(AUTH)).getBoolean("enabled")).isTrue();
        assertThat(json(http().get(AUTH + "/users", ROOT)).getJsonArray("users"))
                .containsExactly("alice", "root");
        JsonObject role = json(http().get(AUTH + "/roles/app", ROOT));
        assertThat(role.getJsonArray("permissions").encode())
                .isEqualTo("[{\"access\":\"read\",\"start\":\"app/\",\"end\":\"app0\"},"
                        + "{\"access\":\"readwrite\",\"key\":\"app/log\"}]");
        done(send("DELETE", AUTH + "/roles/app/permissions?prefix=app/", "", ROOT));
        assertThat(send("DELETE", AUTH + "/roles/app/permissions?prefix=app/", "", ROOT)
                        .status())
                .isEqualTo(404);
        assertThat(send("PUT", AUTH + "/roles/app/permissions?access=all&key=a", "", ROOT)
                        .status())
                .isEqualTo(400);
        done(send("DELETE", AUTH + "/users/alice/roles/app", "", ROOT));
        done(send("DELETE", AUTH + "/roles/app", "", ROOT));
        done(send("DELETE", AUTH + "/users/alice", "", ROOT));
        assertThat(send("DELETE", AUTH + "/users/root", "", ROOT).status()).isEqualTo(400);
        done(send("POST", AUTH + "/disable", "", ROOT));
        assertThat(http().get(AUTH + "/users").status()).isEqualTo(200);
    }

    @Test
    void commandsManageUsersAndRoles() {
        assertThat(run("user add root:secret")).isEqualTo("created user root\n");
        run("user grant-role root root");
        run("role add app");
        run("role grant-permission app read --prefix app/");
        run("role grant-permission app readwrite app/log");
        assertThat(run("role get app")).isEqualTo("read from 'app/' to before 'app0'\nreadwrite app/log\n");
        run("user add alice:wonder");
        run("user grant-role alice app");
        assertThat(run("auth enable")).isEqualTo("authentication enabled\n");
        assertThat(run("auth status")).isEqualTo("authentication enabled\n");
        assertThat(CommandLineRun.of("get", "app/log", "--endpoints", endpoint())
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

    private static int port() {
        return ConfigProvider.getConfig().getValue("quarkus.http.test-port", Integer.class);
    }

    private static String endpoint() {
        return "http://localhost:" + port();
    }

    private static String run(String arguments) {
        CommandLineRun run = CommandLineRun.of((arguments + " --endpoints " + endpoint()).split(" ", -1));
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
        Answer answer = http().get(path);
        assertThat(answer.status()).isEqualTo(401);
        assertThat(answer.text()).doesNotContain("member_id");
    }

    @Test
    void longPathsOfPublicPagesAreNotFound() {
        enable();
        assertThat(http().get("/q" + "/a".repeat(40_000)).status()).isEqualTo(404);
    }

    @Test
    void everyRouteNeedsALogin() {
        JsonObject paths = new JsonObject(http().get("/q/openapi?format=json").text()).getJsonObject("paths");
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
                Answer answer = http().send(method.toUpperCase(Locale.ROOT), target, "{}");
                assertThat(answer.status()).as("%s %s", method, path).isEqualTo(401);
                assertThat(answer.header("WWW-Authenticate")).startsWith("Basic");
                checked++;
            }
        }
        assertThat(checked).isGreaterThan(30);
        assertThat(http().get("/q/../api/v1/kv").status()).isEqualTo(401);
        assertThat(http().get("/q/%2e%2e/api/v1/kv").status()).isEqualTo(401);
        assertThat(http().get("/api/v1/kv", "Authorization: Bearer x").status()).isEqualTo(401);
        assertThat(http().get("/api/v1/kv", "Authorization: Digest x").status()).isEqualTo(401);
        assertThat(http().get("/health").status()).isEqualTo(200);
    }
}
