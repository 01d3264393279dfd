package dev.paxoskv.node.server.api.rest.request;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.paxoskv.client.internal.wire.AlsoNumber;
import dev.paxoskv.client.internal.wire.Texts;
import dev.paxoskv.client.model.Bytes;
import java.nio.charset.Charset;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** JSON bodies as editors and shells produce them. */
class JsonInputTest {
    private static final String TEXT = "caf\u00e9 \uD83D\uDE00";

    @Texts
    record Strings(
            String value, @AlsoNumber(floating = true) String ttl, String id, String peerAddress) {}

    record Typed(String name, @Nullable String password, long maxKeys) {}

    record Value(Bytes value) {}

    private static Strings texts(byte[] body) {
        return JsonBody.read(body, Strings.class);
    }

    private static byte[] value(byte[] body) {
        return JsonBody.read(body, Value.class).value().toByteArray();
    }

    private static String rejection(ThrowingCallable parse) {
        return catchThrowableOfType(ProblemException.class, parse).problem().detail();
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
    void followsAByteOrderMark(String charset, boolean hasMark) {
        String json = (hasMark ? "\uFEFF" : "") + "{\"value\": \"" + TEXT + "\"}\r\n";
        byte[] body = json.getBytes(Charset.forName(charset));
        assertThat(value(body)).isEqualTo(TEXT.getBytes(UTF_8));
        assertThat(texts(body).value()).isEqualTo(TEXT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void guessesNoEncoding(String charset) {
        byte[] body = "{\"value\": \"a\"}".getBytes(Charset.forName(charset));
        assertThat(rejection(() -> value(body))).contains("in UTF-16 with a byte order mark");
    }

    @Test
    void rejectsInvalidBytesWithTheirPosition() {
        byte[] latin = "{\"value\":\"caf\u00e9\"}".getBytes(ISO_8859_1);
        assertThat(rejection(() -> value(latin))).contains("not valid UTF-8 at byte 14");
        assertThat(rejection(() -> texts(latin))).contains("not valid UTF-8 at byte 14");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\\ud83d", "\\ude00", "\\ud83dx", "\\ud83d\\ud83d", "\\ude00\\ud83d", "\\\\\\ud83d"})
    void rejectsHalfOfASurrogatePair(String escaped) {
        byte[] body = ("{\"value\":\"" + escaped + "\"}").getBytes(UTF_8);
        assertThat(rejection(() -> value(body))).contains("only half of a character");
        assertThat(rejection(() -> texts(body))).contains("only half of a character");
    }

    @Test
    void readsEscapedPairsAndBackslashes() {
        assertThat(value("{\"value\":\"caf\\u00e9 \\ud83d\\ude00 \\\\ud83d\"}".getBytes(UTF_8)))
                .isEqualTo((TEXT + " \\ud83d").getBytes(UTF_8));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{",
                "{\"value\":\"a",
                "{\"value\":\"a\"]",
                "{\"value\":\"a\"} {}",
                "{\"value\":NaN}",
                "{\"value\":+1}",
                "{'value':'a'}",
                "{\"value\":\"a\",}",
                "{\"value\":\"a\",\"value\":\"b\"}",
                "{\u001e}",
                "[[[[[[[[[[[[]]]]]]]]]]]]"
            })
    void errorsNameNothingOfTheParser(String body) {
        assertThat(rejection(() -> value(body.getBytes(UTF_8))))
                .startsWith(body.startsWith("[") ? "the body exceeds the limits" : "the body is not valid JSON")
                .doesNotContain("`", "Feature", "jackson", "Source", "Exception", "Constraints");
    }

    @ParameterizedTest
    @ValueSource(strings = {"120", "120.0", "\"120\"", "\"120s\"", "\"2m\""})
    void aTtlIsANumberOrAString(String ttl) {
        Strings json = texts(("{\"ttl\":" + ttl + "}").getBytes(UTF_8));
        assertThat(Parameters.seconds("ttl", json.ttl(), 1)).isEqualTo(120);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.5", "0", "-1", "1e30", "\"500ms\"", "\"soon\"", "true"})
    void aTtlIsNeverRounded(String ttl) {
        byte[] body = ("{\"ttl\":" + ttl + "}").getBytes(UTF_8);
        assertThat(rejection(() -> Parameters.seconds("ttl", texts(body).ttl(), 1)))
                .contains("ttl");
    }

    @Test
    void aHexadecimalIdIsNotANumber() {
        assertThat(rejection(() -> texts("{\"id\":10}".getBytes(UTF_8)))).isEqualTo("invalid id: expected a string");
    }

    @Test
    void onlyBytesHaveAFormInBase64() {
        assertThat(rejection(() -> JsonBody.read("{\"password_base64\":\"YQ==\"}".getBytes(UTF_8), Typed.class)))
                .contains("unknown field password_base64");
    }

    @Test
    void aMissingStringIsEmptyUnlessItIsNullable() {
        assertThat(texts(new byte[0])).isEqualTo(new Strings("", "", "", ""));
        assertThat(JsonBody.read("{\"max_keys\":7}".getBytes(UTF_8), Typed.class))
                .isEqualTo(new Typed("", null, 7));
    }

    @Test
    void anUnknownFieldGetsTheKnownOnes() {
        assertThat(rejection(() -> texts("{\"pear\":\"a\"}".getBytes(UTF_8))))
                .isEqualTo("unknown field pear: expected value, ttl, id, peer_address");
    }

    @Test
    void answersHaveLongsAsStringsAndNoNulls() {
        assertThat(Json.write(new Typed("a", null, Long.MAX_VALUE)))
                .isEqualTo("{\"name\":\"a\",\"max_keys\":\"9223372036854775807\"}");
    }
}
