package dev.paxoskv.node.server.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.vertx.core.json.JsonObject;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks the entries of the audit log for HTTP requests. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class AuditRouteTest extends HttpTestBase {

    @Inject
    LocalStoreProfile.AuditLines lines;

    @BeforeEach
    void forgetEarlierLines() {
        // the node writes an entry after the response, so the entry of an earlier test may arrive late
        String first = "/" + System.nanoTime();
        request().header("Origin", "http://evil.example").get(first);
        while (!next().getString("request").equals("GET " + first)) {
            // skips the entries of earlier tests
        }
    }

    private JsonObject next() {
        try {
            return new JsonObject(Objects.requireNonNull(lines.lines().poll(120, TimeUnit.SECONDS), "no entry"));
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private void assertNext(Map<String, String> fields) {
        JsonObject entry = next();
        assertThat(entry.getMap()).containsAllEntriesOf(fields);
        assertThat(entry.encode()).doesNotContain("secret");
    }

    @Test
    void usersAndTheirLoginsHaveEntriesWithoutPasswords() {
        put("a", "1");
        String password = "{\"name\":\"root\",\"password\":\"secret\"}";
        jsonRequest().body(password).post("/api/v1/auth/users").then().statusCode(200);
        assertNext(Map.of("event", "administration", "change", "add user root", "status", "200"));
        request().put("/api/v1/auth/users/root/roles/root");
        assertNext(Map.of("change", "grant role root to user root"));
        request().post("/api/v1/auth/enable");
        assertNext(Map.of("change", "enable authentication"));

        request().get("/api/v1/kv/a");
        assertNext(Map.of("event", "rejected", "request", "GET /api/v1/kv/a", "status", "401"));
        jsonRequest().body("{\"user\":\"root\",\"password\":\"secret\"}").post("/api/v1/auth/login");
        assertNext(Map.of("event", "login", "user", "root", "status", "200"));
        jsonRequest().body("{\"user\":\"root\",\"password\":\"secret 2\"}").post("/api/v1/auth/login");
        assertNext(Map.of("event", "rejected", "user", "root", "status", "401"));
    }

    @Test
    void changesOfTheClusterAndCrossSiteRequestsHaveEntries() {
        request().body("secret").put("/api/v1/kv/a");
        request().put("/api/v1/admin/quotas?prefix=a&max_keys=5");
        assertNext(Map.of("event", "administration", "change", "set quota of \"a\" to 5 keys, 0 bytes"));
        request().contentType("application/json").body("{\"users\":[\"u\"]}").put("/api/v1/admin/classes/a");
        assertNext(Map.of(
                "event",
                "administration",
                "change",
                "set class a to users [u], roles [], prefixes [], weight 10, 0 requests/s, 0 bytes/s"));
        request().delete("/api/v1/cluster/members/77?expected_epoch=1");
        assertNext(Map.of("event", "administration", "change", "remove member 77"));
        request().header("Origin", "http://evil.example").body("secret").put("/api/v1/kv/a");
        assertNext(Map.of("event", "rejected", "request", "PUT /api/v1/kv/a", "status", "403"));
    }
}
