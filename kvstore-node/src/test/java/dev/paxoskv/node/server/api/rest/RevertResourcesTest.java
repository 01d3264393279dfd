package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.statemachine.command.Operation;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.Response;
import io.restassured.specification.RequestSpecification;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code /api/v1/diff} and {@code /api/v1/revert}. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class RevertResourcesTest extends HttpTestBase {
    private static final String ALL = "prefix=app/&to=3&plan_revision=6";

    private static Response diff(String query) {
        return request().get("/api/v1/diff?" + query);
    }

    private static Response revert(String query) {
        return request().post("/api/v1/revert?" + query);
    }

    private static String value(String key) {
        return request().get("/api/v1/kv/" + key).asString();
    }

    private static void delete(String prefix) {
        json(request().delete("/api/v1/kv?prefix=" + prefix));
    }

    /** Revision 3 is the last good one, and 6 the current one. */
    private void makeMistakes() {
        put("app/a", "1");
        put("app/b", "2");
        put("app/a", "wrong");
        delete("app/b");
        put("app/c", "3");
    }

    @Test
    void diffHasBothStatesOfEachKey() {
        makeMistakes();

        assertThat(json(diff("prefix=app/&from=3"))).isEqualTo(new JsonObject("""
                {"from_revision": "3", "revision": "6", "atomic": true, "items": [
                  {"change": "changed", "action": "reset", "key": "app/a",
                   "before": {"value": "1", "create_revision": "2", "mod_revision": "2", "version": "1"},
                   "after": {"value": "wrong", "create_revision": "2", "mod_revision": "4", "version": "2"},
                   "last_change": {"revision": "4"}},
                  {"change": "deleted", "action": "restore", "key": "app/b",
                   "before": {"value": "2", "create_revision": "3", "mod_revision": "3", "version": "1"},
                   "last_change": {"revision": "5"}},
                  {"change": "created", "action": "delete", "key": "app/c",
                   "after": {"value": "3", "create_revision": "6", "mod_revision": "6", "version": "1"},
                   "last_change": {"revision": "6"}}]}"""));
        assertThat(json(diff("from=4&to=5")).getJsonArray("items")).hasSize(1);
    }

    @Test
    void pagesOfADiffKeepTheirRevisions() {
        makeMistakes();
        List<String> keys = new ArrayList<>();

        for (String query = "from=3"; query != null; ) {
            JsonObject page = json(diff(query + "&limit=1"));
            assertThat(page.getString("revision")).isEqualTo("6");
            page.getJsonArray("items").forEach(item -> keys.add(((JsonObject) item).getString("key")));
            query = page.containsKey("cursor") ? "cursor=" + page.getString("cursor") : null;
            put("app/z", "later");
        }

        assertThat(keys).containsExactly("app/a", "app/b", "app/c");
    }

    @Test
    void revertLeavesKeysThatChangedAfterThePlanAndCanBeRepeated() {
        makeMistakes();
        put("app/a", "later");
        put("app/d", "later");
        JsonObject expected = new JsonObject("""
                {"reverted": 2, "skipped": 0, "left": [{"key": "app/a", "reason": "changed"}]}""");

        assertThat(json(revert(ALL))).isEqualTo(expected);
        String state = request().get("/api/v1/kv").asString();
        assertThat(json(revert(ALL))).isEqualTo(expected);

        assertThat(request().get("/api/v1/kv").asString()).isEqualTo(state).doesNotContain("app/c");
        assertThat(List.of(value("app/a"), value("app/b"), value("app/d"))).containsExactly("later", "2", "later");
    }

    @Test
    void revertsManyBinaryKeysInParts() {
        for (int i = 0; i < 1100; i++) {
            put(new byte[] {(byte) 0xff, (byte) i, (byte) (i >> 8)}, "v" + i);
        }
        delete("%FF");
        List<Integer> parts = new ArrayList<>();

        for (String query = "prefix=%FF&to=1101&plan_revision=1102"; query != null; ) {
            JsonObject part = json(revert(query));
            parts.add(part.getInteger("reverted"));
            query = part.containsKey("cursor") ? "cursor=" + part.getString("cursor") : null;
        }

        assertThat(parts).containsExactly(0, 1000, 100);
        assertThat(json(diff("from=1101")).getJsonArray("items")).isEmpty();
    }

    @Test
    void skipsKeysWithALeaseUnlessAsked() {
        store.write(new Operation.GrantLease(7, 600)).join();
        store.write(new Operation.Put("lock".getBytes(UTF_8), "owner".getBytes(UTF_8), 7, false, false, false))
                .join();
        delete("lock");

        assertThat(json(revert("prefix=&to=2&plan_revision=3")).getMap())
                .containsEntry("skipped", 1)
                .containsEntry("reverted", 0);
        assertProblem(request().get("/api/v1/kv/lock"), 404, "key_not_found");

        json(revert("prefix=&to=2&plan_revision=3&include_leased"));
        assertThat(value("lock")).isEqualTo("owner");
    }

    @Test
    void anErrorNeverHidesWrites() {
        makeMistakes();
        for (int i = 0; i < 128; i++) {
            put("app/more" + i, "");
        }
        store.write(new Operation.SetQuota("app/".getBytes(UTF_8), 1, 0)).join();
        assertThat(json(diff("prefix=app/&from=3")).getBoolean("atomic")).isFalse();

        JsonObject first = json(revert("prefix=app/&to=3&plan_revision=134"));
        assertThat(first.getInteger("reverted")).isEqualTo(130);
        String rest = "cursor=" + first.getString("cursor");
        assertThat(revert(rest).asString()).contains("quota", "\"outcome\":\"none\"");

        store.write(new Operation.SetQuota("app/".getBytes(UTF_8), 2, 0)).join();
        assertThat(json(revert(rest)).getInteger("reverted")).isEqualTo(1);
        assertThat(value("app/b")).isEqualTo("2");
    }

    @Test
    void aSmallPlanThatExceedsAQuotaWritesNothing() {
        makeMistakes();
        store.write(new Operation.SetQuota("app/".getBytes(UTF_8), 1, 0)).join();

        assertThat(revert(ALL).asString()).contains("quota", "\"outcome\":\"none\"");
        assertThat(json(request().get("/api/v1/kv")).getString("revision")).isEqualTo("6");
    }

    @Test
    void aSmallPlanAmongSeveralPagesIsOneRevision() {
        for (int i = 0; i < 1100; i++) {
            put("k" + (1000 + i), "old");
        }
        delete("k10");
        delete("k110");
        delete("k111");
        for (int i = 0; i < 8; i++) {
            put("z" + i, "new");
        }
        JsonObject page = json(diff("from=1101"));
        assertThat(page.containsKey("atomic")).isFalse();
        assertThat(json(diff("cursor=" + page.getString("cursor"))).getBoolean("atomic"))
                .isTrue();
        page = json(diff("from=1100"));
        assertThat(json(diff("cursor=" + page.getString("cursor"))).getBoolean("atomic"))
                .isFalse();

        JsonObject first = json(revert("prefix=&to=1101&plan_revision=1112"));

        assertThat(first.getInteger("reverted")).isZero();
        assertThat(json(revert("cursor=" + first.getString("cursor"))).getMap())
                .containsEntry("reverted", 128)
                .doesNotContainKey("cursor");
        assertThat(json(request().get("/api/v1/kv")).getString("revision")).isEqualTo("1113");
    }

    @Test
    void needsOnlyTheOrdinaryPermissions() {
        makeMistakes();
        json(jsonRequest().body("{\"name\":\"root\",\"password\":\"secret\"}").post("/api/v1/auth/users"));
        json(jsonRequest().put("/api/v1/auth/users/root/roles/root"));
        for (String access : List.of("read", "write", "readwrite")) {
            JsonObject name = new JsonObject().put("name", access);
            json(jsonRequest().body(name.encode()).post("/api/v1/auth/roles"));
            json(jsonRequest().body(name.put("password", "secret").encode()).post("/api/v1/auth/users"));
            json(jsonRequest().put("/api/v1/auth/roles/" + access + "/permissions?prefix=app/&access=" + access));
            json(jsonRequest().put("/api/v1/auth/users/" + access + "/roles/" + access));
        }
        json(jsonRequest().post("/api/v1/auth/enable"));

        assertProblem(diff("prefix=app/&from=3"), 401, "login_required");
        assertProblem(revert(ALL), 401, "login_required");
        assertProblem(as("write").get("/api/v1/diff?prefix=app/&from=3"), 403, "permission_denied");
        assertProblem(as("read").get("/api/v1/diff?from=3"), 403, "permission_denied");
        assertProblem(as("read").get("/api/v1/diff?from=3&only_deleted"), 403, "permission_denied");
        assertThat(json(as("read").get("/api/v1/diff?prefix=app/&from=3&only_deleted"))
                        .getJsonArray("items"))
                .hasSize(1);
        assertProblem(as("write").post("/api/v1/revert?" + ALL), 403, "permission_denied");
        assertProblem(as("read").post("/api/v1/revert?" + ALL), 403, "permission_denied");
        assertThat(json(as("read").get("/api/v1/diff?prefix=app/&from=3")).getJsonArray("items"))
                .hasSize(3);
        assertThat(json(as("readwrite").post("/api/v1/revert?" + ALL)).getInteger("reverted"))
                .isEqualTo(3);
    }

    private static RequestSpecification as(String user) {
        return request().auth().preemptive().basic(user, "secret");
    }

    @Test
    void rejectsInvalidRequestsAndChangesNothing() {
        makeMistakes();
        String ofDiff = json(diff("from=3&limit=1")).getString("cursor");

        for (String query : List.of("prefix=app/", "from=x", "from=5&to=4", "from=3&limit=1001", "cursor=AA")) {
            assertProblem(diff(query), 400, "bad_request");
        }
        for (String query : List.of(
                "undo=1",
                "undo=5&to=3",
                "undo=5&key=",
                "undo=5&key=a&prefix=a",
                "to=3&plan_revision=6",
                "prefix=app/&to=3",
                "prefix=app/&plan_revision=6",
                "prefix=app/&to=5&plan_revision=4",
                ALL + "&dry_run",
                "cursor=" + ofDiff)) {
            assertProblem(revert(query), 400, "bad_request");
        }
        assertProblem(revert("prefix=app/&to=3&plan_revision=7"), 400, "future_revision");
        assertProblem(revert("undo=7"), 400, "future_revision");
        assertProblem(diff("from=2999-01-01T00:00:00Z"), 400, "future_time");
        store.write(new Operation.Compact(4)).join();
        assertProblem(diff("cursor=" + ofDiff), 410, "compacted");
        assertProblem(revert(ALL + "&only_deleted"), 410, "compacted");
        assertThat(assertProblem(revert(ALL), 410, "compacted").getString("detail"))
                .contains("a compaction removes old values", "undo.retention");
        assertThat(json(request().get("/api/v1/kv")).getString("revision")).isEqualTo("6");
    }

    @Test
    void cursorsKeepTheSelection() {
        makeMistakes();
        put("app/ab", "4");

        assertThat(actions("from=3&only_deleted=true")).containsExactly("restore app/b");
        assertThat(actions("from=3&key=app/a")).containsExactly("reset app/a");
        assertThat(actions("undo=6")).containsExactly("delete app/c");
        assertThat(actions("undo=2")).containsExactly("keep app/a");
    }

    private static List<String> actions(String first) {
        List<String> actions = new ArrayList<>();
        for (String query = first; query != null; ) {
            JsonObject page = json(diff(query + "&limit=1"));
            page.getJsonArray("items").stream()
                    .map(JsonObject.class::cast)
                    .forEach(item -> actions.add(item.getString("action") + " " + item.getString("key")));
            query = page.containsKey("cursor") ? "cursor=" + page.getString("cursor") : null;
        }
        return actions;
    }

    @Test
    void undoNamesTheKeysThatItKeeps() {
        makeMistakes();
        delete("app/");
        put("app/a", "later");

        assertThat(json(revert("undo=7"))).isEqualTo(new JsonObject("""
                {"reverted": 1, "skipped": 0, "left": [{"key": "app/a", "reason": "changed"}]}"""));
        assertThat(actions("from=8")).containsExactly("delete app/c");
    }
}
