package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.server.admission.MemoryLimits;
import dev.paxoskv.node.server.replica.request.RequestException.Kind;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Operation.DeleteRange;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.Response;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Transactions, the history of keys and compaction. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class TxnTest extends HttpTestBase {
    private static final String TXN = "/api/v1/txn";
    private static final int VALUE_BYTES = 1 << 20;
    private static final String HISTORY = "/api/v1/history";
    private static final String COMPACTIONS = "/api/v1/admin/compactions";

    private static Response txn(String json) {
        return request().body(json).post(TXN);
    }

    private static Response compact(String json) {
        return jsonRequest().body(json).post(COMPACTIONS);
    }

    @Test
    void executesTheBranchThatTheConditionsSelect() {
        put("color", "blue");
        String json = """
                {"compare": [{"key": "color", "mod_revision": "2"}, {"key": "none", "version": 0}],
                 "success": [{"put": {"key": "color", "value": "red"}},
                             {"put": {"key": "raw", "value_base64": "/w=="}},
                             {"get": {"prefix": "c"}},
                             {"delete": {"prefix": "old/"}}],
                 "failure": [{"get": {"key": "color", "keys_only": true}}]}""";
        assertThat(txn(json).asString())
                .isEqualTo("{\"succeeded\":true,\"revision\":\"3\",\"results\":["
                        + "{\"mod_revision\":\"3\"},{\"mod_revision\":\"3\"},"
                        + "{\"items\":[{\"key\":\"color\",\"value\":\"red\",\"create_revision\":\"2\","
                        + "\"mod_revision\":\"3\",\"version\":\"2\"}],\"more\":false},"
                        + "{\"deleted\":0}]}");
        assertThat(txn(json).asString())
                .isEqualTo("{\"succeeded\":false,\"revision\":\"3\",\"results\":["
                        + "{\"items\":[{\"key\":\"color\",\"create_revision\":\"2\",\"mod_revision\":\"3\","
                        + "\"version\":\"2\"}],\"more\":false}]}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '^',
            value = {
                "\"version\":\"2\" | true",
                "\"version\":2 | true",
                "\"version\":2,\"operator\":\"<\" | false",
                "\"create_revision\":\"2\" | true",
                "\"mod_revision\":\"2\",\"operator\":\">\" | true",
                "\"lease\":\"0\" | true",
                "\"lease\":\"00ff\",\"operator\":\"!=\" | true",
                "\"value\":\"x\" | true",
                "\"value_base64\":\"eA==\" | true",
                "\"value\":\"x\",\"operator\":\"!=\" | false"
            })
    void everyFieldOfAKeyCanBeCompared(String condition, boolean holds) {
        put("a", "w");
        put("a", "x");
        assertThat(new JsonObject(txn("{\"compare\":[{\"key\":\"a\"," + condition + "}]}")
                                .asString())
                        .getBoolean("succeeded"))
                .isEqualTo(holds);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '^',
            value = {
                "{ | the body is not valid JSON",
                "[] | invalid body: expected a JSON object",
                "{\"sucess\":[]} | unknown field sucess: expected compare, success, failure",
                "{\"success\":{}} | invalid success: expected an array",
                "{\"success\":[{}]} | invalid success[0]: expected exactly one of put, delete, get",
                "{\"success\":[{\"put\":{\"key\":\"a\"}}]} | invalid success[0].put.value: expected value or value_base64",
                "{\"success\":[{\"put\":{\"key\":\"a\",\"value\":1}}]} | invalid success[0].put.value: expected a string",
                "{\"success\":[{\"delete\":{\"prefix\":\"\"}}]} | invalid success[0].delete.prefix: must not be empty",
                "{\"success\":[{\"delete\":{\"start\":\"a\"}}]} | invalid success[0].delete.start: expected start and end",
                "{\"compare\":[{\"key\":\"a\"}]} | invalid compare[0]: expected exactly one of version",
                "{\"compare\":[{\"key\":\"a\",\"version\":1,\"value\":\"x\"}]} | invalid compare[0]: expected exactly one of",
                "{\"compare\":[{\"key\":\"a\",\"mod_revision\":\"x\"}]} | invalid compare[0].mod_revision \"x\": expected an integer",
                "{\"compare\":[{\"key\":\"a\",\"version\":1,\"operator\":\"~\"}]} | invalid compare[0].operator \"~\": expected =, !=",
                "{\"compare\":[],\"compare\":[]} | the body is not valid JSON"
            })
    void reportsTheInvalidFieldAndChangesNothing(String json, String detail) {
        assertThat(assertProblem(txn(json), 400, "bad_request").getString("detail"))
                .startsWith(detail);
        assertThat(store.status().revision()).isEqualTo(1);
    }

    @Test
    void reportsRejectedTransactionsAsProblems() {
        String put = "{\"put\":{\"key\":\"a\",\"value\":\"x\"}}";
        assertProblem(txn("{\"success\":[" + put + "," + put + "]}"), 400, "duplicate_key");
        assertProblem(request().get(TXN), 405, "method_not_allowed");
        assertProblem(txn("x".repeat((4 << 20) + 1)), 413, "too_large");
        store.failWith(Kind.UNKNOWN);
        assertThat(assertProblem(txn("{\"success\":[" + put + "]}"), 504, "unknown_outcome")
                        .getString("outcome"))
                .isEqualTo("unknown");
        assertProblem(txn("{\"success\":[{\"get\":{\"key\":\"a\"}}]}"), 504, "timed_out");
    }

    @ParameterizedTest
    @CsvSource({"application/x-www-form-urlencoded, */*", "text/plain, text/plain", "application/json, text/html"})
    void aLargeBodyIsJsonWhateverTheMediaTypes(String sent, String accepted) {
        String json = "{\"success\":[{\"put\":{\"key\":\"a\",\"value\":\"" + "x".repeat(VALUE_BYTES) + "\"}}]}";
        Response answer =
                request().contentType(sent).accept(accepted).body(json).post(TXN);
        assertThat(json(answer).getBoolean("succeeded")).isTrue();
        assertThat(answer.contentType()).startsWith("application/json");
    }

    @Test
    void rejectsReadsThatAreTooLargeForJson() {
        int values = MemoryLimits.forJson() / VALUE_BYTES + 1;
        for (int i = 0; i < values; i++) {
            put("a" + i, "x".repeat(VALUE_BYTES));
        }
        assertProblem(txn("{\"success\":[{\"get\":{\"prefix\":\"a\"}}]}"), 400, "reply_too_large");
        assertThat(txn("{\"success\":[{\"get\":{\"prefix\":\"a\",\"limit\":1}}]}")
                        .asByteArray())
                .hasSizeGreaterThan(VALUE_BYTES);
    }

    @Test
    void aKeyHasAHistory() {
        put("a", "one");
        put("b", "other");
        put("a", "two");
        store.write(DeleteRange.of("a".getBytes(UTF_8))).join();
        put("a", "three");
        List<String> found = new ArrayList<>();
        String query = "?key=a&limit=3";
        while (query != null) {
            JsonObject page = new JsonObject(request().get(HISTORY + query).asString());
            page.getJsonArray("items").stream()
                    .map(JsonObject.class::cast)
                    .forEach(item -> found.add(item.getString("mod_revision") + item.getString("value", "-")));
            String cursor = page.getString("cursor");
            query = cursor == null ? null : "?key=a&limit=3&cursor=" + cursor;
        }
        assertThat(found).containsExactly("6three", "5-", "4two", "2one");
        assertThat(request().get(HISTORY + "?key_base64=YQ&limit=1").asString()).contains("three");
        assertThat(new JsonObject(request().get(HISTORY + "?key=none").asString()).getJsonArray("items"))
                .isEmpty();
    }

    @Test
    void compactionRemovesOldHistory() {
        put("a", "one");
        put("a", "two");
        put("a", "three");
        assertThat(compact("{\"revision\":\"3\"}").asString())
                .isEqualTo("{\"compact_revision\":\"3\",\"revision\":\"4\"}");
        assertThat(request().get(HISTORY + "?key=a").asString())
                .startsWith("{\"revision\":\"4\",\"compact_revision\":\"3\"")
                .contains("three", "two")
                .doesNotContain("one");
        store.write(DeleteRange.of("a".getBytes(UTF_8))).join();
        store.write(new Compact(5)).join();
        assertThat(request().get(HISTORY + "?key=a").asString()).contains("\"items\":[]");
        assertProblem(compact("{\"revision\":3}"), 410, "compacted");
        assertProblem(compact("{\"revision\":99}"), 400, "future_revision");
        assertProblem(compact("{\"revison\":3}"), 400, "bad_request");
        assertProblem(compact(""), 400, "bad_request");
    }

    @ParameterizedTest
    @CsvSource({
        "''",
        "?key=",
        "?key=a&key_base64=YQ",
        "?key=a&limit=0",
        "?key=a&limit=99999",
        "?key=a&cursor=x",
        "?kex=a"
    })
    void badParametersOfTheHistoryAreRejected(String query) {
        assertProblem(request().get(HISTORY + query), 400, "bad_request");
    }
}
