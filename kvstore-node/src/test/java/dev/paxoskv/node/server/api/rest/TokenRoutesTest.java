package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.platform.scope.Scope;
import dev.paxoskv.node.server.admission.Ledgers;
import dev.paxoskv.node.server.api.rest.request.BodyBudget;
import dev.paxoskv.node.server.replica.request.RequestException.Kind;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.Response;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class TokenRoutesTest extends HttpTestBase {

    private static final String TEXT = "text/plain; charset=utf-8";

    @Inject
    BodyBudget budget;

    @Test
    void writesWithTheNextToken() {
        assertThat(request().get("/kvstore_keys").asString()).isEqualTo("[]");
        assertAnswer(request().get("/kvstore_next"), 200, "2");
        assertAnswer(request().body("one").put("/kvstore/a?token=2"), 200, "");
        assertAnswer(request().body("two").post("/kvstore/b/c?token=3"), 200, "");
        assertAnswer(request().get("/kvstore/a"), 200, "one");
        assertAnswer(request().get("/kvstore/b/c"), 200, "two");
        Response keys = request().get("/kvstore_keys");
        assertThat(keys.asString()).isEqualTo("[\"a\",\"b/c\"]");
        assertThat(keys.header("Content-Type")).isEqualTo("application/json");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "3", "-1", "0", "9223372036854775807", "-9223372036854775808"})
    void anyIntegerButTheNextTokenIsAConflict(String token) {
        assertAnswer(request().body("x").put("/kvstore/a?token=" + token), 409, "token conflict");
        assertAnswer(request().get("/kvstore/a"), 404, "key not found");
    }

    @Test
    void aWriteWithoutATokenIsRejected() {
        assertAnswer(request().body("x").put("/kvstore/a"), 400, "token is required");
        assertAnswer(request().body("x").post("/kvstore/a?token="), 400, "token is required");
    }

    @ParameterizedTest
    @ValueSource(strings = {"abc", "1.0", "9223372036854775808", "+2", "%2B2", "2%20", "0x2", "%D9%A2"})
    void rejectsTokensThatAreNotIntegers(String token) {
        Response answer = request().body("x").put("/kvstore/a?token=" + token);
        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.asString()).startsWith("token must be a 64-bit integer");
    }

    @Test
    void emptyBodyDeletesTheKeyAndUsesTheToken() {
        put("a", "1");
        assertAnswer(request().put("/kvstore/a?token=3"), 200, "");
        assertAnswer(request().get("/kvstore/a"), 404, "key not found");
        assertAnswer(request().put("/kvstore/missing?token=4"), 200, "");
        assertAnswer(request().get("/kvstore_next"), 200, "5");
    }

    @Test
    void anEmptyValueOfAnotherApiIsListedAndRead() {
        put("empty", "");
        assertAnswer(request().get("/kvstore/empty"), 200, "");
        assertThat(request().get("/kvstore_keys").asString()).isEqualTo("[\"empty\"]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"HEAD", "OPTIONS", "DELETE", "PATCH", "TRACE", "PURGE"})
    void otherMethodsAreRejected(String method) {
        Response answer = request().request(method, "/kvstore/a");
        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.header("Content-Type")).isEqualTo(TEXT);
        if (!method.equals("HEAD")) {
            assertThat(answer.asString()).isEqualTo("method must be GET POST PUT");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET", "POST", "DELETE", "OPTIONS"})
    void nextTokenAndKeyListAcceptAnyMethodAndSuffix(String method) {
        assertAnswer(request().request(method, "/kvstore_next/or/so?x=1"), 200, "2");
        assertThat(request().request(method, "/kvstore_keysandmore").asString()).isEqualTo("[]");
    }

    @ParameterizedTest
    @CsvSource({
        "a%2Fb, a/b",
        "a//b, a//b",
        "a/../b, a/../b",
        "./a, ./a",
        "a+b, a+b",
        "a%2Bb, a+b",
        "a%252Fb, a%2Fb",
        "%20, ' '",
        "a;b=c, a;b=c",
        "%C3%A4, ä",
        "a#b, a#b",
        "a|b{c}^`, a|b{c}^`",
        "/, /"
    })
    void aKeyIsTheRawPathDecodedOnce(String path, String key) {
        assertAnswer(raw().send("PUT", "/kvstore/" + path + "?token=2", "v"), 200, "");
        assertThat(store.status().revision()).isEqualTo(2);
        assertThat(raw().get("/api/v1/kv?keys_only").asString()).contains("\"key\":\"" + key + "\"");
        assertAnswer(raw().get("/kvstore/" + path), 200, "v");
    }

    @Test
    void keysThatAreNotUtf8AreLeftOutOfTheList() {
        put(new byte[] {(byte) 0xff}, "x");
        put("a\"\\\n", "y");
        assertThat(request().get("/kvstore_keys").asString()).isEqualTo("[\"a\\\"\\\\\\n\"]");
        assertAnswer(request().get("/kvstore/%FF"), 200, "x");
        put(new byte[] {0}, "z");
        assertThat(request().get("/kvstore_keys").asString()).isEqualTo("[\"\\u0000\",\"a\\\"\\\\\\n\"]");
    }

    @Test
    void longListIsComplete() {
        StringBuilder expected = new StringBuilder();
        for (int i = 0; i < 20_000; i++) {
            String key = "key-%06d-with-some-length".formatted(i);
            put(key, "");
            expected.append(i == 0 ? "[" : ",").append('"').append(key).append('"');
        }
        assertThat(request().get("/kvstore_keys").asString())
                .isEqualTo(expected.append(']').toString());
    }

    @Test
    void aBodyThatIsRejectedForLackOfMemoryWasNotExecuted() {
        Scope others = new Scope();
        Ledgers.exhaust(budget.memory().requests(), others);
        try {
            Response answer = request().body("x").put("/kvstore/a?token=2");
            assertThat(answer.statusCode()).isEqualTo(503);
            assertThat(answer.asString()).contains("limit request_bytes", "nothing was done");
        } finally {
            others.end();
        }
    }

    @Test
    void rejectsEmptyKey() {
        assertAnswer(request().get("/kvstore/"), 404, "key not found");
        request().body("x").put("/kvstore/?token=2").then().statusCode(400);
        request().get("/kvstore").then().statusCode(404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"%", "%1", "%zz", "a%2", "%+1"})
    void brokenEscapesAreRejected(String path) {
        Response answer = raw().get("/kvstore/" + path);
        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.asString()).startsWith("bad percent-encoding").contains("%25");
        assertThat(raw().send("PUT", "/kvstore/" + path + "?token=2", "x").statusCode())
                .isEqualTo(400);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "application/x-www-form-urlencoded",
                "multipart/form-data; boundary=x",
                "application/json",
                "nonsense"
            })
    void storesTheBodyUnchangedRegardlessOfItsType(String type) {
        assertAnswer(raw().send("PUT", "/kvstore/a?token=2", "a=1&b=%20+", "Content-Type: " + type), 200, "");
        assertAnswer(raw().get("/kvstore/a"), 200, "a=1&b=%20+");
    }

    @Test
    void aValueIsReadByteForByte() {
        byte[] value = new byte[256];
        for (int i = 0; i < value.length; i++) {
            value[i] = (byte) i;
        }
        request().body(value).put("/kvstore/a?token=2");
        assertThat(request().get("/kvstore/a").asByteArray()).isEqualTo(value);
    }

    @Test
    void aTruncatedBodyChangesNothing() {
        put("a", "kept");
        String head = "PUT /kvstore/a?token=3 HTTP/1.1\r\nHost: x\r\n";
        for (String request : new String[] {
            head + "Content-Length: 10\r\n\r\n",
            head + "Content-Length: 10\r\n\r\nabc",
            head + "Transfer-Encoding: chunked\r\n\r\n",
            head + "Transfer-Encoding: chunked\r\n\r\n5\r\nabc",
            head + "Transfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n"
        }) {
            byte[] answer = raw().exchange(request.getBytes(ISO_8859_1), true);
            assertThat(new String(answer, UTF_8)).doesNotContain("200 OK");
            assertThat(request().get("/kvstore/a").asString()).isEqualTo("kept");
            assertThat(store.status().revision()).isEqualTo(2);
        }
    }

    @Test
    void readsChunkedBody() {
        assertAnswer(putChunks(2, "3\r\nabc\r\n2\r\nde\r\n0\r\n\r\n"), 200, "");
        assertAnswer(request().get("/kvstore/a"), 200, "abcde");
        assertAnswer(putChunks(3, "0\r\n\r\n"), 200, "");
        assertAnswer(request().get("/kvstore/a"), 404, "key not found");
    }

    private static Response putChunks(int token, String chunks) {
        String head = "PUT /kvstore/a?token=%d HTTP/1.1\r\nHost: x\r\nConnection: close\r\n".formatted(token);
        byte[] request = (head + "Transfer-Encoding: chunked\r\n\r\n" + chunks).getBytes(ISO_8859_1);
        return RawHttp.parse(raw().exchange(request, false), false);
    }

    @Test
    void aRejectionReachesAClientThatSendsItsWholeBodyFirst() {
        Response answer = raw().send("PUT", "/kvstore/a?token=none", new byte[1 << 20]);
        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.asString()).startsWith("token must be a 64-bit integer");
    }

    @Test
    void aValueOverTheLimitIsRejected() {
        int limit = 3 << 19;
        request().body(new byte[limit + 1]).put("/kvstore/a?token=2").then().statusCode(413);
        request().body(new byte[12 << 20]).put("/kvstore/a?token=2").then().statusCode(413);
        assertThat(store.status().revision()).isEqualTo(1);
        assertAnswer(request().body(new byte[limit - 1]).put("/kvstore/a?token=2"), 200, "");
    }

    @Test
    void answersExpectContinueBeforeTheBody() {
        String head = "PUT /kvstore/a?token=2 HTTP/1.1\r\nHost: x\r\nConnection: close\r\nExpect: 100-continue\r\n";
        byte[] tooLarge = (head + "Content-Length: 9999999\r\n\r\n").getBytes(ISO_8859_1);
        assertThat(new String(raw().exchange(tooLarge, false), UTF_8)).startsWith("HTTP/1.1 413");
        byte[] good = (head + "Content-Length: 2\r\n\r\nab").getBytes(ISO_8859_1);
        assertThat(new String(raw().exchange(good, false), UTF_8))
                .startsWith("HTTP/1.1 100 Continue")
                .contains("HTTP/1.1 200 OK");
    }

    @ParameterizedTest
    @CsvSource({"NO_LEADER, 503", "OVERLOADED, 503", "NOT_SERVING, 503", "UNKNOWN, 504"})
    void failedWriteReportsItsOutcome(Kind kind, int status) {
        store.failWith(kind);
        Response answer = request().body("x").put("/kvstore/a?token=2");
        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(answer.header("Content-Type")).isEqualTo(TEXT);
        assertThat(answer.asString()).contains("try again");
        request().get("/kvstore/a").then().statusCode(status);
        request().get("/kvstore_next").then().statusCode(status);
        request().get("/kvstore_keys").then().statusCode(status);
    }

    private static void assertAnswer(Response answer, int status, String body) {
        assertThat(answer.asString()).isEqualTo(body);
        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(answer.header("Content-Type")).isEqualTo(TEXT);
    }
}
