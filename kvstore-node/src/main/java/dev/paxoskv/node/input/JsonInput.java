package dev.paxoskv.node.input;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import java.io.IOException;
import java.io.Reader;

/** Reads JSON that people may have edited. */
public final class JsonInput {
    private static final int LONGEST_STRING = 16 << 20;

    private JsonInput() {}

    /** Returns a parser that rejects a field that is there twice. */
    public static JsonParser parser(Reader text) throws IOException {
        return JsonFactory.builder()
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES) // it would keep the names of all objects
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxStringLength(LONGEST_STRING)
                        .build())
                .build()
                .createParser(text);
    }

    /** Returns the cause of a syntax error, without the parser's advice for programmers. */
    public static String cause(JsonProcessingException error) {
        String message = String.valueOf(error.getOriginalMessage());
        if (error instanceof StreamConstraintsException) {
            return "a JSON value is too long or nested too deeply";
        }
        if (message.startsWith("Unexpected end-of-input")) {
            return "the JSON is truncated: it ends within a value";
        }
        String cause = message.replaceFirst("(?s)(: enable `| \\(not recognized as| \\(for \\w+ starting at).*", "");
        return "invalid JSON: " + cause.replaceFirst("(?s): was expecting \\(JSON String.*", "");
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
