package dev.paxoskv.node.server.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.paxos.model.Obstacle;
import dev.paxoskv.node.server.api.LocalKeyValueService;
import dev.paxoskv.node.server.replica.request.RequestException.Kind;
import dev.paxoskv.node.server.replica.space.SpaceStatus;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.Response;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class ResourcesTest extends HttpTestBase {

    private static final String LIST = "/api/v1/kv";

    @Test
    void anObstacleSendsBackOnlyTheRequestsThatAskForIt() {
        String failover = "X-KV-Failover";
        assertThat(request().header(failover, "true").put(LIST + "/a").statusCode())
                .isLessThan(300);

        store.obstruct(new Obstacle(Obstacle.Cause.CUT_OFF, false));
        Response sentBack = request().header(failover, "true").put(LIST + "/b");

        assertProblem(sentBack, 503, "not_serving");
        assertThat(sentBack.header(failover)).isEqualTo("true");
        put("c", "waits");
        assertThat(keys(request().get(LIST))).containsExactly("a", "c");
    }

    @Test
    void aListShowsKeysValuesAndRevisions() {
        put("a", "one");
        put(new byte[] {(byte) 0xff}, "two");
        Response answer = request().get(LIST);
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.header("Content-Type")).startsWith("application/json");
        assertThat(answer.asString())
                .isEqualTo("{\"revision\":\"3\",\"items\":["
                        + "{\"key\":\"a\",\"value\":\"one\",\"create_revision\":\"2\",\"mod_revision\":\"2\",\"version\":\"1\"},"
                        + "{\"key_base64\":\"/w==\",\"value\":\"two\",\"create_revision\":\"3\",\"mod_revision\":\"3\",\"version\":\"1\"}"
                        + "]}");
        assertThat(keys(request().get(LIST + "?keys_only=true"))).containsExactly("a", "/w==");
        assertThat(request().get(LIST + "?keys_only").asString()).doesNotContain("value");
        assertThat(request().get(LIST + "?count_only").asString()).isEqualTo("{\"revision\":\"3\",\"count\":2}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "prefix=b | b,b/1,b/2,bb",
                "prefix=b/ | b/1,b/2",
                "start=b/2 | b/2,bb,c",
                "end=b/1 | a,b",
                "start=b&end=bb | b,b/1,b/2",
                "prefix=b&start=b/2 | b/2,bb",
                "prefix=b&end=b/2 | b,b/1",
                "prefix=b&start=c | ''",
                "start=c&end=a | ''",
                "prefix=%62%2F | b/1,b/2",
                "prefix=%FF | ''"
            })
    void aListHasTheKeysOfItsRange(String query, String expected) {
        for (String key : List.of("a", "b", "b/1", "b/2", "bb", "c")) {
            put(key, "x");
        }
        assertThat(String.join(",", keys(request().get(LIST + "?" + query)))).isEqualTo(expected);
        assertThat(json(request().get(LIST + "?count_only&" + query)).getInteger("count"))
                .isEqualTo(expected.isEmpty() ? 0 : expected.split(",", -1).length);
    }

    @Test
    void allPagesOfAListHaveTheSameRevision() {
        for (int i = 0; i < 25; i++) {
            put("k%02d".formatted(i), "x");
        }
        List<String> found = new ArrayList<>();
        String query = "?prefix=k&limit=10";
        for (int page = 0; page < 3; page++) {
            JsonObject answer = json(request().get(LIST + query));
            assertThat(answer.getString("revision")).isEqualTo("26");
            found.addAll(keys(answer));
            put("k00b", "later");
            put("k24b", "later");
            query = "?prefix=k&limit=10&cursor=" + answer.getString("cursor");
        }
        assertThat(query).endsWith("=null");
        assertThat(found).hasSize(25).doesNotHaveDuplicates().doesNotContain("k00b", "k24b");
    }

    @Test
    void lastPageHasNoCursor() {
        put("a", "x");
        put("b", "x");
        assertThat(json(request().get(LIST + "?limit=2")).containsKey("cursor")).isFalse();
        assertThat(json(request().get(LIST + "?limit=1")).containsKey("cursor")).isTrue();
    }

    @Test
    void pageOfLargeValuesHasFewerKeys() {
        String large = "x".repeat(1 << 20);
        for (int i = 0; i < 40; i++) {
            put("k%02d".formatted(i), large);
        }
        List<String> found = new ArrayList<>();
        JsonObject page = json(request().get(LIST));
        assertThat(keys(page)).hasSize(4);
        found.addAll(keys(page));
        while (page.containsKey("cursor")) {
            page = json(request().get(LIST + "?cursor=" + page.getString("cursor")));
            found.addAll(keys(page));
        }
        assertThat(found).hasSize(40).isSorted();
    }

    @Test
    void rejectsCursorOfACompactedRevision() {
        put("a", "x");
        put("b", "x");
        String cursor = json(request().get(LIST + "?limit=1")).getString("cursor");
        put("c", "x");
        put("d", "x");
        store.write(new Compact(4)).join();
        JsonObject problem = assertProblem(request().get(LIST + "?cursor=" + cursor), 410, "compacted");
        assertThat(problem.getString("detail")).contains("start the list again");
    }

    @Test
    void anOldRevisionIsListed() {
        put("a", "x");
        put("b", "x");
        store.write(dev.paxoskv.node.statemachine.command.Operation.DeleteRange.of(new byte[] {'a'}))
                .join();
        assertThat(keys(request().get(LIST))).containsExactly("b");
        assertThat(keys(request().get(LIST + "?revision=3"))).containsExactly("a", "b");
        assertThat(json(request().get(LIST + "?revision=3&count_only")).getInteger("count"))
                .isEqualTo(2);
        assertProblem(request().get(LIST + "?revision=99"), 400, "future_revision");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "limit=0",
                "limit=x",
                "limit=10001",
                "cursor=x",
                "cursor=",
                "cursor=AQAAAAAAAAAB_____w",
                "keys_only=yes",
                "lmit=3",
                "prefix=%zz",
                "consistency=x",
                "revision=1.5"
            })
    void badParametersAreRejected(String query) {
        assertProblem(raw().get(LIST + "?" + query), 400, "bad_request");
    }

    @Test
    void aRangeIsDeletedUnderOneRevision() {
        for (String key : List.of("a", "b/1", "b/2", "c")) {
            put(key, "x");
        }
        assertThat(request().delete(LIST + "?prefix=b/").asString()).isEqualTo("{\"deleted\":2,\"revision\":\"6\"}");
        assertThat(request().delete(LIST + "?start=a&end=b").asString())
                .isEqualTo("{\"deleted\":1,\"revision\":\"7\"}");
        assertThat(request().delete(LIST + "?prefix=none").asString()).isEqualTo("{\"deleted\":0,\"revision\":\"7\"}");
        assertThat(keys(request().get(LIST))).containsExactly("c");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "?",
                "?prefix=",
                "?start=a",
                "?end=c",
                "?prefx=a",
                "?prefix=a&limit=3",
                "?start=a&end=%00",
                "?prefix=a&end=%00"
            })
    void deletionRequiresARange(String query) {
        put("a", "x");
        assertProblem(raw().send("DELETE", LIST + query, ""), 400, "bad_request");
        assertThat(keys(request().get(LIST))).containsExactly("a");
    }

    @Test
    void theClusterIsDescribed() {
        put("a", "x");
        JsonObject cluster = json(request().get("/api/v1/cluster"));
        JsonObject leader =
                new JsonObject().put("member_id", "00c0ffee00000001").put("name", "node-1");
        JsonArray members = new JsonArray()
                .add(leader.copy()
                        .put("role", "voter")
                        .put("peer_address", "127.0.0.1:3000")
                        .put("http_address", "127.0.0.1:4000")
                        .put("grpc_address", "127.0.0.1:5000"));
        assertThat(cluster.remove("version")).asString().isNotEmpty();
        assertThat(cluster)
                .isEqualTo(new JsonObject()
                        .put("cluster_id", LocalKeyValueService.CLUSTER.toString())
                        .put("member_id", "00c0ffee00000001")
                        .put("name", "node-1")
                        .put("role", "leader")
                        .put("leader", leader)
                        .put("ballot", new JsonObject().put("round", "3").put("member_id", "00c0ffee00000001"))
                        .put("commit_index", "2")
                        .put("applied_index", "2")
                        .put("revision", "2")
                        .put("config_epoch", "1")
                        .put("config_committed", true)
                        .put("feature_level", 1)
                        .put("members", members)
                        .put("removed", new JsonArray())
                        .put(
                                "space",
                                new JsonObject()
                                        .put("state", "ok")
                                        .put("free_bytes", "0")
                                        .put("used_bytes", "0")
                                        .put("quota_bytes", "0")
                                        .put("reserve_bytes", "0")
                                        .put("full_members", new JsonArray()))
                        .put("ready", true)
                        .put("open_access", false)
                        .put("state", "serving")
                        .put("detail", ""));
        assertThat(json(request().get("/api/v1/cluster/members")))
                .isEqualTo(new JsonObject()
                        .put("config_epoch", "1")
                        .put("config_committed", true)
                        .put("members", members)
                        .put("removed", new JsonArray()));
        store.lead(false);
        JsonObject alone = json(request().get("/api/v1/cluster"));
        assertThat(alone.containsKey("leader")).isFalse();
        assertThat(alone.getBoolean("ready")).isFalse();
    }

    @Test
    void reportsUnknownPathsAndMethodsAsProblems() {
        for (String path :
                List.of("/api", "/api/", "/api/v1", "/api/v1/nothing", "/api/v2/kv/a", "/api/v1/cluster/x")) {
            assertThat(assertProblem(request().get(path), 404, "path_not_found").getString("detail"))
                    .contains(path, "openapi");
        }
        assertProblem(request().body("x").post(LIST), 405, "method_not_allowed");
        assertProblem(request().body("x").put("/api/v1/cluster"), 405, "method_not_allowed");
        assertProblem(request().accept("text/html").get("/api/v1/cluster"), 406, "not_acceptable");
    }

    @Test
    void aNodeWithoutSpaceIsHealthy() {
        SpaceStatus before = store.status().space();
        store.space(new SpaceStatus(SpaceStatus.State.NO_SPACE, 0, 9, 8, 1, List.of(LocalKeyValueService.MEMBER)));
        try {
            request().get("/health").then().statusCode(200);
        } finally {
            store.space(before);
        }
    }

    @Test
    void livenessNeedsNoLeaderAndReadinessDoes() {
        request().get("/q/health/live").then().statusCode(200);
        request().get("/q/health/ready").then().statusCode(200);
        request().get("/q/health/started").then().statusCode(200);
        assertThat(request().get("/health").asString()).isEqualTo("{\"health\":\"true\",\"reason\":\"\"}");
        assertThat(request().get("/livez").asString()).isEqualTo("ok\n");
        assertThat(request().get("/readyz").asString()).isEqualTo("ok\n");
        store.lead(false);
        request().get("/q/health/live").then().statusCode(200);
        request().get("/q/health/started").then().statusCode(200);
        Response notReady = request().get("/q/health/ready");
        assertThat(notReady.statusCode()).isEqualTo(503);
        assertThat(notReady.asString()).contains("no leader");
        request().get("/livez").then().statusCode(200);
        request().get("/readyz").then().statusCode(503);
        request().get("/health").then().statusCode(503);
        for (String method : List.of("OPTIONS", "HEAD")) {
            assertThat(List.of("/livez", "/q/health/live", "/health", "/readyz", "/q/health/ready"))
                    .map(path -> request().request(method, path).statusCode())
                    .as(method)
                    .containsExactly(200, 200, 503, 503, 503);
        }
        assertThat(request().get("/health").asString()).contains("\"health\":\"false\"");
        assertThat(json(request().get("/version")).getString("etcdserver")).startsWith("3.7.");
    }

    @Test
    void requestsAreCountedWithoutTheirKeys() {
        put("a-key-of-its-own", "x");
        request().get("/api/v1/kv/a-key-of-its-own");
        request().get("/kvstore/another-key");
        request().get(LIST + "?prefix=third-key");
        store.failWith(Kind.UNKNOWN);
        request().body("x").put("/api/v1/kv/a-key-of-its-own");
        String metrics = request().get("/q/metrics").asString();
        assertThat(metrics)
                .containsPattern("paxoskv_requests_total\\{api=\"rest\",operation=\"get\",outcome=\"ok\"\\} [1-9]")
                .containsPattern("paxoskv_requests_total\\{api=\"rest\",operation=\"put\",outcome=\"unknown\"\\} [1-9]")
                .containsPattern(
                        "paxoskv_requests_total\\{api=\"token\",operation=\"get\",outcome=\"rejected\"\\} [1-9]")
                .containsPattern(
                        "paxoskv_request_duration_seconds_bucket\\{api=\"rest\",operation=\"get\",le=\"10.0\"[^}]*\\}"
                                + " [1-9]")
                .contains("api=\"rest\",operation=\"delete_range\",outcome=\"failed\"} 0")
                .doesNotContain("a-key-of-its-own", "another-key", "third-key");
    }

    private static List<String> keys(Response answer) {
        return keys(json(answer));
    }

    private static List<String> keys(JsonObject page) {
        return page.getJsonArray("items").stream()
                .map(JsonObject.class::cast)
                .map(item -> item.getString("key", item.getString("key_base64")))
                .toList();
    }
}
