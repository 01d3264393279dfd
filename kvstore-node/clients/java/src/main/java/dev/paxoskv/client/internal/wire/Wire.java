package dev.paxoskv.client.internal.wire;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.Set;

/**
 * Converts records from and to the JSON of the REST API. Jackson's {@code ObjectMapper} is not used, because here one
 * component can have two fields, and because each run of a command would wait for its introspection.
 *
 * <ul>
 *   <li>Names are in snake case. The fields of a {@code @JsonUnwrapped} record are those of its parent.
 *   <li>A long is a decimal string, because JavaScript rounds large numbers; with the shape NUMBER, a number.
 *   <li>{@code Bytes} are text if they are UTF-8, else base64 in a field with the suffix {@code _base64}. With
 *       the shape BINARY, text is base64 too if that is shorter.
 *   <li>A null is left out, except with {@code @JsonInclude}.
 *   <li>Unknown fields are ignored. A missing one is null if it is {@code @Nullable}, else 0, false or empty.
 * </ul>
 *
 * <p>The server reads requests {@linkplain #readStrictly strictly}, because a misspelled condition must not be ignored.
 */
public final class Wire {
    static final String BASE64 = "_base64";

    private static final JsonFactory JSON = new JsonFactory();

    private Wire() {}

    /**
     * Parses a document.
     *
     * @throws IllegalArgumentException if it is not JSON
     */
    public static JsonNode tree(byte[] json) {
        try (JsonParser parser = JSON.createParser(json)) {
            if (parser.nextToken() == null) {
                throw new IllegalArgumentException("invalid JSON: the text is empty");
            }
            return RecordReader.tree(parser);
        } catch (IOException e) {
            throw new IllegalArgumentException("invalid JSON: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the record in a document.
     *
     * @throws IllegalArgumentException if it is no JSON object, or a field has the wrong type
     */
    public static <T> T read(byte[] json, Class<T> type) {
        return read(tree(json), type);
    }

    /** The same for a parsed document. */
    public static <T> T read(JsonNode json, Class<T> type) {
        return RecordReader.LENIENT.read(json, type);
    }

    /**
     * Returns the record in a request. Unknown fields, nulls, and a field under two of its names are errors. A number
     * has up to 18 digits and no sign. A {@code long} and {@code Bytes} are required, unless they are nullable.
     *
     * @throws IllegalArgumentException with a message for the client, which names the field
     */
    public static <T> T readStrictly(JsonNode json, Class<T> type) {
        return RecordReader.STRICT.read(json, type);
    }

    /**
     * Decodes the base64 of a request: in either alphabet, with or without padding and line ends.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public static byte[] base64(String text) {
        String urlSafe = text.replace('+', '-').replace('/', '_');
        return Base64.getUrlDecoder().decode(urlSafe.replace("\r", "").replace("\n", ""));
    }

    /** Whether a document is an object with one of these fields. Reads only up to the first of them. */
    public static boolean hasAnyField(byte[] json, Set<String> names) {
        try (JsonParser parser = JSON.createParser(json)) {
            parser.nextToken();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                if (names.contains(name)) {
                    return true;
                }
                parser.nextToken();
                parser.skipChildren();
            }
            return false;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns a record as a document in UTF-8. */
    public static byte[] write(Object record) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(out)) {
            write(record, json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    /** Writes a record as the next value. */
    public static void write(Object record, JsonGenerator json) throws IOException {
        RecordWriter.write(record, json);
    }
}
