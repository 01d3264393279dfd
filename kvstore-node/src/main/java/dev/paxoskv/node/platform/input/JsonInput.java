package dev.paxoskv.node.platform.input;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.regex.Pattern;
import org.apache.commons.io.input.BOMInputStream;

/** Reads JSON that people may have edited. */
public final class JsonInput {
    private static final int LONGEST_STRING = 16 << 20;

    /** Where a message of the parser turns to its own classes and settings. */
    private static final Pattern INTERNALS =
            Pattern.compile(": enable | \\(for | \\(not recognized| \\(consider|: was expecting \\(JSON String|`");

    private JsonInput() {}

    /** Returns a parser that rejects a field that is there twice. */
    public static JsonParser parser(Reader text) throws IOException {
        return factory().build().createParser(text);
    }

    /** The same for a file of configuration, which may have comments and a comma after its last field. */
    public static JsonParser parserWithComments(Reader text) throws IOException {
        return factory()
                .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_YAML_COMMENTS)
                .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
                .build()
                .createParser(text);
    }

    private static JsonFactoryBuilder factory() {
        return new JsonFactoryBuilder()
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES) // it would keep the names of all objects
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxStringLength(LONGEST_STRING)
                        .build());
    }

    /**
     * Returns the text of a request body in UTF-8, or in UTF-16 with a byte order mark. A parser would replace some invalid
     * bytes, so that two different keys could become one.
     */
    public static String text(byte[] body) throws IOException {
        BOMInputStream marked = TextReader.withoutMark(new ByteArrayInputStream(body));
        Charset charset = TextReader.charsetOf(marked);
        ByteBuffer bytes =
                ByteBuffer.wrap(body).position(marked.hasBOM() ? marked.getBOM().length() : 0);
        String text;
        try {
            text = charset.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException _) {
            throw new InvalidTextException(
                    "the body is not valid " + charset + " at byte " + (bytes.position() + 1) + "; send it in UTF-8");
        }
        if (text.startsWith("\0") || text.startsWith("\0", 1)) {
            throw new InvalidTextException(
                    "the body has a NUL character; send it in UTF-8, or in UTF-16 with a byte order mark");
        }
        return text;
    }

    /** Returns the cause of a syntax error, without the parser's advice for programmers. */
    public static String cause(JsonProcessingException error) {
        String message = String.valueOf(error.getOriginalMessage());
        if (error instanceof StreamConstraintsException) {
            return "a value is too long or nested too deeply";
        }
        if (error instanceof MismatchedInputException) {
            return "more text follows the first value";
        }
        return message.startsWith("Unexpected end-of-input")
                ? "the text is truncated"
                : INTERNALS.split(message, 2)[0];
    }

    /** Returns why a string cannot be stored as UTF-8, or the empty string. JSON can escape half of a character. */
    public static String defectOf(String text) {
        return text.codePoints()
                .filter(point -> Character.getType(point) == Character.SURROGATE)
                .mapToObj("has \\u%04x, which is only half of a character; use base64 for bytes"::formatted)
                .findFirst()
                .orElse("");
    }
}
