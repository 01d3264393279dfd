package dev.paxoskv.node.api.rest.request;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.paxoskv.node.api.limits.JsonText;
import java.util.regex.Pattern;

/** Parses the JSON body of a request. Errors name the cause and its position, and nothing of the parser. */
final class JsonTree {
    private static final int MAX_DEPTH = 10;
    private static final int MAX_TOKENS = 50_000;

    /** Small limits, because a tree needs far more memory than its text. */
    private static final ObjectMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxNestingDepth(MAX_DEPTH)
                            .maxTokenCount(MAX_TOKENS)
                            .build())
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /** Where a message of the parser turns to its own classes and settings. */
    private static final Pattern INTERNALS = Pattern.compile(": enable | \\(for | \\(not recognized| \\(consider|`");

    private JsonTree() {}

    /** Returns the text of a body. */
    static String text(byte[] body) {
        try {
            return JsonText.decode(body);
        } catch (JsonText.InvalidException invalid) {
            throw new ProblemException(Problem.badRequest(String.valueOf(invalid.getMessage())));
        }
    }

    /** Returns the value in a text; a missing node if the text is blank. */
    static JsonNode parse(String text) {
        try {
            return MAPPER.readTree(text);
        } catch (JsonProcessingException malformed) {
            JsonLocation at = malformed.getLocation();
            String position = at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
            throw new ProblemException(
                    Problem.badRequest("the body is not valid JSON" + position + ": " + cause(malformed)));
        }
    }

    private static String cause(JsonProcessingException malformed) {
        return switch (malformed) {
            case JsonEOFException _ -> "it is incomplete";
            case MismatchedInputException _ -> "more text follows the first value";
            case StreamConstraintsException _ ->
                "it has more than " + MAX_DEPTH + " levels or " + MAX_TOKENS
                        + " elements, or a name or number is too long";
            default -> INTERNALS.split(malformed.getOriginalMessage(), 2)[0];
        };
    }
}
