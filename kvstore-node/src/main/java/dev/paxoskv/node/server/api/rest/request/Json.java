package dev.paxoskv.node.server.api.rest.request;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.node.platform.input.JsonInput;
import io.quarkus.jackson.ObjectMapperCustomizer;
import jakarta.inject.Singleton;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Parses the JSON of requests within limits, and writes the records of answers by the rules of {@link Wire}. */
@Singleton
public final class Json implements ObjectMapperCustomizer {
    private static final int MAX_DEPTH = 10;
    private static final int MAX_TOKENS = 50_000;

    /** For a condition, and an operation in each branch. */
    private static final int TOKENS_OF_OPERATION = 50;

    /** Holds the mapper for bodies and raw routes, so that the start of a node does not wait for it. */
    private static final class Own {
        /** Small limits, because a tree needs far more memory than its text. */
        static final ObjectMapper MAPPER = configure(JsonMapper.builder(factory(MAX_TOKENS))
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .build());
    }

    private static JsonFactory factory(int tokens) {
        return JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(MAX_DEPTH)
                        .maxTokenCount(tokens)
                        .build())
                .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
                .build();
    }

    @Override
    public void customize(ObjectMapper ofResources) {
        configure(ofResources);
    }

    private static ObjectMapper configure(ObjectMapper mapper) {
        return mapper.registerModule(new SimpleModule().addSerializer(Record.class, new JsonSerializer<Record>() {
            @Override
            public void serialize(Record answer, JsonGenerator json, SerializerProvider unused) throws IOException {
                Wire.write(answer, json);
            }
        }));
    }

    /** Returns a value as a document. */
    public static String write(Object value) {
        try {
            return Own.MAPPER.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes a document that is too large for a tree of records. */
    public interface Writer {
        void write(JsonGenerator json) throws IOException;
    }

    /** Returns the object whose fields a writer writes. */
    public static byte[] object(ByteArrayOutputStream out, Writer fields) {
        try (JsonGenerator json = Own.MAPPER.createGenerator(out)) {
            json.writeStartObject();
            fields.write(json);
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    /** Returns the text of a body. */
    static String text(byte[] body) {
        try {
            return JsonInput.text(body);
        } catch (IOException invalid) {
            throw Problem.invalid(String.valueOf(invalid.getMessage()));
        }
    }

    /**
     * Returns the value in a text; a missing node if it is blank. Errors name the cause and nothing of the parser.
     *
     * @param operations the limits leave room for a transaction of this many operations
     */
    static JsonNode parse(String text, int operations) {
        int tokens = Math.max(MAX_TOKENS, TOKENS_OF_OPERATION * operations);
        try {
            JsonNode json = tokens == MAX_TOKENS || text.length() <= MAX_TOKENS
                    ? Own.MAPPER.readTree(text)
                    : Own.MAPPER.reader().with(factory(tokens)).readTree(text);
            if (text.contains("\\u")) {
                requireWholeCharacters(json);
            }
            return json;
        } catch (StreamConstraintsException _) {
            throw Problem.invalid("the body exceeds the limits for JSON: it has more than " + MAX_DEPTH + " levels or "
                    + tokens + " elements, or a name or number is too long");
        } catch (JsonProcessingException malformed) {
            JsonLocation at = malformed.getLocation();
            String position = at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
            throw Problem.invalid("the body is not valid JSON" + position + ": " + JsonInput.cause(malformed));
        }
    }

    private static void requireWholeCharacters(JsonNode json) {
        String defect = json.isTextual() ? JsonInput.defectOf(json.textValue()) : "";
        if (!defect.isEmpty()) {
            throw Problem.invalid("a string of the body " + defect);
        }
        json.forEach(Json::requireWholeCharacters);
    }
}
