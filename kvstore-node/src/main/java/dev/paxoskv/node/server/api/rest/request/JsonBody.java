package dev.paxoskv.node.server.api.rest.request;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.paxoskv.client.internal.wire.Layout;
import dev.paxoskv.client.internal.wire.Wire;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.MessageBodyReader;
import jakarta.ws.rs.ext.Provider;
import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;

/** Reads the body of a request into its record, by the rules of {@link Wire#readStrictly}. */
@Provider
@Consumes(MediaType.APPLICATION_JSON)
public final class JsonBody implements MessageBodyReader<Record> {
    private static final int MAX_TEXTS_LENGTH = 16_384;

    @Override
    public boolean isReadable(Class<?> type, Type generic, Annotation[] annotations, MediaType media) {
        return type.isRecord();
    }

    @Override
    public Record readFrom(
            Class<Record> type,
            Type generic,
            Annotation[] annotations,
            MediaType media,
            MultivaluedMap<String, String> headers,
            InputStream body)
            throws IOException {
        return read(body.readAllBytes(), type);
    }

    /** Returns the record in a body, or throws a {@link ProblemException}. */
    public static <T extends Record> T read(byte[] body, Class<T> type) {
        return read(body, type, 0);
    }

    /** The same with room for a transaction of this many operations. */
    public static <T extends Record> T read(byte[] body, Class<T> type, int operations) {
        String text = Json.text(body);
        boolean texts = Layout.of(type).isTexts();
        if (texts && text.length() > MAX_TEXTS_LENGTH) {
            throw Problem.invalid("the body must not be larger than " + MAX_TEXTS_LENGTH + " characters");
        }
        JsonNode json = Json.parse(text, operations);
        try {
            return Wire.readStrictly(
                    texts && json.isMissingNode() ? JsonNodeFactory.instance.objectNode() : json, type);
        } catch (IllegalArgumentException invalid) {
            throw Problem.invalid(String.valueOf(invalid.getMessage()));
        }
    }
}
