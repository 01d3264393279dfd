package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.Await;
import dev.paxoskv.node.server.replica.ReplicatedStore.Consistency;
import dev.paxoskv.node.server.replica.request.RequestException.Kind;
import dev.paxoskv.node.statemachine.command.Operation.Compact;
import dev.paxoskv.node.statemachine.command.Operation.Put;
import dev.paxoskv.node.statemachine.command.Operation.Range;
import dev.paxoskv.node.statemachine.command.Operation.Txn;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.Response;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class KeyRoutesTest extends HttpTestBase {

    private static final String KV = "/api/v1/kv/";

    @Test
    void base64MayHaveLineEnds() {
        request().body("one").put(KV + "abcd");
        assertThat(request()
                        .urlEncodingEnabled(false)
                        .get("/api/v1/kv?key_base64=YWJj%0D%0AZA%0A")
                        .asString())
                .isEqualTo("one");
    }

    @Test
    void aCompressedBodyIsDecodedOrRejected() throws IOException {
        assertStored("UTF-8", new byte[1], new byte[1]);
        byte[] hello = "hello".getBytes(ISO_8859_1);
        ByteArrayOutputStream deflated = new ByteArrayOutputStream();
        try (OutputStream out = new DeflaterOutputStream(deflated)) {
            out.write(hello);
        }
        assertStored("GZIP", gzip(hello), hello);
        assertStored("deflate", deflated.toByteArray(), hello);
        assertStored("identity", gzip(hello), gzip(hello));
        assertRejected("gzip", hello, 400);
        assertRejected("br", hello, 415);
        assertRejected("gzip", gzip(new byte[2 << 20]), 413);
        assertProblem(
                jsonRequest().header("Content-Encoding", "br").body("{}").post("/api/v1/leases"),
                415,
                "unsupported_media_type");
        request()
                .header("Content-Encoding", "gzip")
                .contentType("application/json")
                .body(gzip("{\"ttl\": 30}".getBytes(ISO_8859_1)))
                .post("/api/v1/leases")
                .then()
                .statusCode(201);
    }

    private void assertRejected(String coding, byte[] sent, int status) {
        request()
                .header("Content-Encoding", coding)
                .body(sent)
                .put(KV + "b")
                .then()
                .statusCode(status);
        request().get(KV + "b").then().statusCode(404);
    }

    private void assertStored(String coding, byte[] sent, byte[] value) {
        Response put = request().header("Content-Encoding", coding).body(sent).put(KV + "a");
        assertThat(put.statusCode()).isIn(200, 201);
        assertThat(request().get(KV + "a").asByteArray()).isEqualTo(value);
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(bytes)) {
            out.write(content);
        }
        return bytes.toByteArray();
    }

    @Test
    void aKeyIsWrittenReadAndDeleted() {
        Response created = request().body("one").put(KV + "a");
        assertMeta(created, 201, "2", "2", "1", "2");
        Response changed = request().body("two").put(KV + "a");
        assertMeta(changed, 200, "3", "2", "2", "3");
        request().body("x").put(KV + "other");
        Response read = request().get(KV + "a");
        assertMeta(read, 200, "3", "2", "2", "4");
        assertThat(read.asString()).isEqualTo("two");
        assertThat(read.header("Content-Type")).isEqualTo("application/octet-stream");
        Response deleted = request().delete(KV + "a");
        assertThat(deleted.statusCode()).isEqualTo(204);
        assertThat(deleted.header("X-KV-Revision")).isEqualTo("5");
        assertProblem(request().get(KV + "a"), 404, "key_not_found");
        assertProblem(request().delete(KV + "a"), 404, "key_not_found");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PUT /api/v1/kv/a", "DELETE /api/v1/kv?prefix=a", "DELETE /api/v1/leases/0000000000000007"})
    @Timeout(300)
    void requestsOfDisconnectedClientsAreCanceled(String request) throws IOException {
        store.holdAnswers();
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port())) {
            client.getOutputStream()
                    .write((request + " HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n\r\n").getBytes(ISO_8859_1));
            awaitHeldAnswers(1);
        }
        awaitHeldAnswers(0);
    }

    private void awaitHeldAnswers(int expected) {
        while (store.heldAnswers() != expected) {
            Await.nextCheck();
        }
    }

    /** A proxy could take the length from the other header, and so see other requests than the node. */
    @Test
    void aRequestWithTwoLengthsIsRejected() {
        put("a", "kept");
        String head = " HTTP/1.1\r\nHost: x\r\nContent-Length: 4\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n";
        String hidden = "DELETE /api/v1/kv/a HTTP/1.1\r\nHost: x\r\n\r\n";
        byte[] answer = raw().exchange(("PUT /api/v1/kv/a" + head + hidden).getBytes(ISO_8859_1), false);
        assertThat(new String(answer, ISO_8859_1)).startsWith("HTTP/1.1 400 ").doesNotContain("HTTP/1.1 2");
        assertThat(request().get(KV + "a").asString()).isEqualTo("kept");
    }

    /** Every member would have to read the value to apply the command. */
    @Test
    void aPutDoesNotRequestThePreviousValue() {
        put("a", "one");
        for (Map<String, String> conditions : List.of(Map.<String, String>of(), Map.of("If-Match", "*"))) {
            request().headers(conditions).body("two").put(KV + "a").then().statusCode(200);
            assertThat(store.lastWrite())
                    .isInstanceOfSatisfying(
                            Txn.class,
                            txn -> assertThat(txn.success())
                                    .satisfiesExactly(
                                            read -> assertThat(((Range) read).keysOnly())
                                                    .isTrue(),
                                            write -> assertThat(((Put) write).prevKv())
                                                    .isFalse()));
        }
    }

    @Test
    void anEmptyValueIsAValue() {
        request().put(KV + "a").then().statusCode(201);
        Response read = request().get(KV + "a");
        assertThat(read.statusCode()).isEqualTo(200);
        assertThat(read.asByteArray()).isEmpty();
    }

    @Test
    void headIsGetWithoutTheBody() {
        put("a", "value");
        Response answer = request().head(KV + "a");
        assertMeta(answer, 200, "2", "2", "1", "2");
        assertThat(answer.header("Content-Length")).isEqualTo("5");
        assertThat(answer.asByteArray()).isEmpty();
        request().head(KV + "b").then().statusCode(404);
    }

    @Test
    void aReaderThatAsksForTextGetsText() {
        put("a", "value");
        assertThat(request().accept("text/plain").get(KV + "a").header("Content-Type"))
                .isEqualTo("text/plain; charset=utf-8");
    }

    @Test
    void jsonHasTheValueAndItsRevisions() {
        put("a", "value");
        Response answer = request().accept("application/json").get(KV + "a");
        assertMeta(answer, 200, "2", "2", "1", "2");
        assertThat(answer.header("Content-Type")).isEqualTo("application/json");
        assertThat(answer.asString())
                .isEqualTo(
                        "{\"key\":\"a\",\"value\":\"value\",\"create_revision\":\"2\",\"mod_revision\":\"2\",\"version\":\"1\"}");
    }

    @Test
    void returnsNotModifiedForTheCurrentEntityTag() {
        put("a", "value");
        for (String tag : new String[] {"\"2\"", "W/\"2\"", "*", "\"1\", \"2\"", "\"other\", \"2\""}) {
            Response answer = request().header("If-None-Match", tag).get(KV + "a");
            assertMeta(answer, 304, "2", "2", "1", "2");
            assertThat(answer.header("Vary")).isEqualToIgnoringCase("Accept");
            assertThat(answer.asByteArray()).isEmpty();
        }
        request().header("If-None-Match", "\"1\"").get(KV + "a").then().statusCode(200);
    }

    @Test
    void writesOnlyIfTheEntityTagMatches() {
        put("a", "one");
        Response stale = request().header("If-Match", "\"1\"").body("x").put(KV + "a");
        assertProblem(stale, 412, "precondition_failed");
        assertThat(stale.header("ETag")).isEqualTo("\"2\"");
        assertMeta(request().header("If-Match", "\"2\"").body("two").put(KV + "a"), 200, "3", "2", "2", "3");
        assertProblem(request().header("If-Match", "\"2\"").delete(KV + "a"), 412, "precondition_failed");
        request().header("If-Match", "\"3\"").delete(KV + "a").then().statusCode(204);
        assertProblem(request().header("If-Match", "*").body("x").put(KV + "a"), 412, "precondition_failed");
    }

    @Test
    void aConditionMayListSeveralTags() {
        put("a", "one");
        assertProblem(request().header("If-Match", "\"1\", \"3\"").body("x").put(KV + "a"), 412, "precondition_failed");
        assertProblem(
                request().header("If-None-Match", "\"1\", \"2\"").body("x").put(KV + "a"), 412, "precondition_failed");
        assertMeta(
                request().header("If-Match", "\"1\", \"2\", \"9\"").body("two").put(KV + "a"), 200, "3", "2", "2", "3");
        request().header("If-Match", "\"2\", \"3\"").delete(KV + "a").then().statusCode(204);
    }

    /** The command line and the libraries print the detail to users who have sent no header. */
    @Test
    void aFailedConditionIsExplainedWithoutWordsOfHttp() {
        put("a", "one");
        assertThat(assertProblem(
                                request().header("If-Match", "\"9\"").body("x").put(KV + "a"),
                                412,
                                "precondition_failed")
                        .getString("detail"))
                .isEqualTo("the condition does not hold: the key exists, and was last written in revision 2");
        assertThat(assertProblem(
                                request().header("If-Match", "\"9\"").body("x").put(KV + "b"),
                                412,
                                "precondition_failed")
                        .getString("detail"))
                .isEqualTo("the condition does not hold: the key does not exist");
    }

    @Test
    void cachesMustNotAnswerReads() {
        put("a", "one");
        for (String target :
                new String[] {KV + "a", KV + "missing", "/api/v1/kv?prefix=a", "/api/v1/leases/7", "/kvstore/a"}) {
            assertThat(request().get(target).header("Cache-Control")).as(target).isEqualTo("no-cache");
        }
    }

    @Test
    void aKeyIsCreatedOnlyOnce() {
        request().header("If-None-Match", "*").body("one").put(KV + "a").then().statusCode(201);
        assertProblem(request().header("If-None-Match", "*").body("two").put(KV + "a"), 412, "precondition_failed");
        assertThat(request().get(KV + "a").asString()).isEqualTo("one");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "\"x\"", "\"\"", "\"2\", x", "\"-1\""})
    void rejectsInvalidEntityTags(String tag) {
        put("a", "one");
        Response answer = request().header("If-Match", tag).body("two").put(KV + "a");
        assertThat(assertProblem(answer, 400, "bad_request").getString("detail"))
                .contains("a revision in quotes");
        assertThat(request().get(KV + "a").asString()).isEqualTo("one");
    }

    @Test
    void anOldRevisionIsRead() {
        put("a", "one");
        put("a", "two");
        put("a", "three");
        Response old = request().get(KV + "a?revision=3");
        assertThat(old.asString()).isEqualTo("two");
        assertMeta(old, 200, "3", "2", "2", "4");
        store.write(new Compact(3)).join();
        assertProblem(request().get(KV + "a?revision=2"), 410, "compacted");
        assertThat(request().get(KV + "a?revision=3").asString()).isEqualTo("two");
        assertProblem(request().get(KV + "a?revision=99"), 400, "future_revision");
        for (String wrong : new String[] {"0", "-1", "x", ""}) {
            assertProblem(request().get(KV + "a?revision=" + wrong), 400, "bad_request");
        }
    }

    @Test
    void readsWithTheRequestedConsistency() {
        put("a", "one");
        request().get(KV + "a");
        request().get(KV + "a?consistency=linearizable");
        request().get(KV + "a?consistency=stale");
        assertThat(store.reads())
                .containsExactly(Consistency.LINEARIZABLE, Consistency.LINEARIZABLE, Consistency.STALE);
        assertProblem(request().get(KV + "a?consistency=strong"), 400, "bad_request");
    }

    @ParameterizedTest
    @CsvSource({"a//b, YS8vYg", "a/../b, YS8uLi9i", "a%2Fb, YS9i", "%00%FF, AP8=", "%FF%FE, //4", "%FB%FF, -_8"})
    void keysMayHaveAnyBytes(String path, String base64) {
        assertThat(raw().send("PUT", KV + path, "v").statusCode()).isEqualTo(201);
        assertThat(raw().get(KV + "?key_base64=" + base64).asString()).isEqualTo("v");
        assertThat(raw().get("/api/v1/kv?key_base64=" + base64).asString()).isEqualTo("v");
        assertThat(raw().send("DELETE", KV + "?key_base64=" + base64, "").statusCode())
                .isEqualTo(204);
        assertThat(raw().get(KV + path).statusCode()).isEqualTo(404);
    }

    @Test
    void rejectsInvalidKeys() {
        assertProblem(request().get(KV), 400, "bad_request");
        assertProblem(raw().get(KV + "%zz"), 400, "bad_request");
        assertProblem(request().get(KV + "?key_base64=***"), 400, "bad_request");
        assertProblem(request().get(KV + "a?key_base64=YQ"), 400, "bad_request");
        assertProblem(request().get(KV + "a".repeat(4097)), 414, "uri_too_long");
        request().body("v").put(KV + "%61".repeat(4096)).then().statusCode(201);
    }

    @Test
    void unknownParametersAndMethodsAreRejected() {
        assertThat(assertProblem(request().get(KV + "a?revison=3"), 400, "bad_request")
                        .getString("detail"))
                .contains("'revison'", "revision");
        Response answer = request().body("x").patch(KV + "a");
        assertProblem(answer, 405, "method_not_allowed");
        assertThat(answer.header("Allow")).isEqualTo("GET, HEAD, PUT, DELETE");
        assertProblem(request().header("Idempotency-Key", "1").body("x").put(KV + "a"), 400, "bad_request");
    }

    @Test
    void aValueOverTheLimitIsRejected() {
        assertProblem(request().body(new byte[(3 << 19) + 1]).put(KV + "a"), 413, "too_large");
        assertThat(store.status().revision()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "NO_LEADER, 503, no_leader, none",
        "OVERLOADED, 429, overloaded, none",
        "NOT_SERVING, 503, not_serving, none",
        "UNKNOWN, 504, unknown_outcome, unknown"
    })
    void failedWriteReportsItsOutcome(Kind kind, int status, String code, String outcome) {
        store.failWith(kind);
        Response answer = request().body("x").put(KV + "a");
        JsonObject problem = assertProblem(answer, status, code);
        assertThat(problem.getString("outcome")).isEqualTo(outcome);
        assertThat(problem.getString("detail")).contains("try again");
        assertThat(problem.getJsonObject("leader").getString("name")).isEqualTo("node-1");
        assertThat(answer.header("Retry-After")).isEqualTo(status == 504 ? null : "1");
    }

    @Test
    void aWriteThatCannotReadForItsListOfTagsHasNoEffect() {
        store.failWith(Kind.UNKNOWN);
        Response answer = request().header("If-Match", "\"2\", \"3\"").body("x").put(KV + "a");
        assertThat(assertProblem(answer, 504, "timed_out").getString("outcome")).isEqualTo("none");
    }

    @Test
    void aFailedPutNamesTheLeaseOfItsTtl() {
        Response answer = request().header("If-Match", "\"2\", \"3\"").body("x").put(KV + "a?ttl=60");
        assertProblem(answer, 412, "precondition_failed");
        request().get("/api/v1/leases/" + answer.header("X-KV-Lease")).then().statusCode(200);
    }

    @Test
    void failedReadHasNoEffect() {
        store.failWith(Kind.UNKNOWN);
        assertThat(assertProblem(request().get(KV + "a"), 504, "timed_out").getString("outcome"))
                .isEqualTo("none");
        assertProblem(request().get(KV + "a?consistency=stale"), 404, "key_not_found");
    }

    private static void assertMeta(
            Response answer, int status, String modified, String created, String version, String revision) {
        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(answer.header("ETag")).isEqualTo('"' + modified + '"');
        assertThat(answer.header("X-KV-Create-Revision")).isEqualTo(created);
        assertThat(answer.header("X-KV-Version")).isEqualTo(version);
        assertThat(answer.header("X-KV-Revision")).isEqualTo(revision);
    }
}
