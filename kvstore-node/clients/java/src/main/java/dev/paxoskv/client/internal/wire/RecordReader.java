package dev.paxoskv.client.internal.wire;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.internal.wire.Layout.Field;
import dev.paxoskv.client.model.Bytes;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads records by the rules of {@link Wire}: answers leniently, and requests strictly. */
final class RecordReader {
    static final RecordReader LENIENT = new RecordReader(false);
    static final RecordReader STRICT = new RecordReader(true);

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Pattern DIGITS = Pattern.compile("[0-9]{1,18}");

    private static final Map<Class<?>, Object> EMPTY = Map.ofEntries(
            Map.entry(String.class, ""),
            Map.entry(Bytes.class, Bytes.EMPTY),
            Map.entry(Instant.class, Instant.EPOCH),
            Map.entry(boolean.class, false),
            Map.entry(int.class, 0),
            Map.entry(long.class, 0L),
            Map.entry(double.class, 0.0));

    private final boolean strict;

    /** The place of a value in the document, such as {@code success[0].put}. Only an error pays for the text. */
    private record Path(@Nullable Path parent, Object nameOrIndex) {
        static final Path ROOT = new Path(null, "body");

        Path child(Object step) {
            return new Path(this, step);
        }

        @Override
        public String toString() {
            if (parent == null || parent.parent == null) {
                return nameOrIndex.toString();
            }
            return nameOrIndex instanceof Integer ? parent + "[" + nameOrIndex + "]" : parent + "." + nameOrIndex;
        }
    }

    private RecordReader(boolean strict) {
        this.strict = strict;
    }

    /** Returns the value that starts at the current token. The parser limits the depth. */
    static JsonNode tree(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                ObjectNode object = NODES.objectNode();
                for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                    parser.nextToken();
                    object.set(name, tree(parser));
                }
                yield object;
            }
            case START_ARRAY -> {
                ArrayNode array = NODES.arrayNode();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    array.add(tree(parser));
                }
                yield array;
            }
            case VALUE_STRING -> NODES.textNode(parser.getText());
            case VALUE_NUMBER_INT -> NODES.numberNode(parser.getBigIntegerValue());
            case VALUE_NUMBER_FLOAT -> NODES.numberNode(parser.getDoubleValue());
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
            default -> NODES.nullNode();
        };
    }

    <T> T read(JsonNode document, Class<T> type) {
        return type.cast(object(document, type, Path.ROOT));
    }

    private Object object(JsonNode json, Class<?> type, Path path) {
        expect(json.isObject(), path, "a JSON object");
        Layout layout = Layout.of(type);
        if (strict) {
            json.fieldNames().forEachRemaining(name -> {
                if (!layout.accepts(name)) {
                    throw new IllegalArgumentException(
                            "unknown field " + path.child(name) + ": expected " + String.join(", ", layout.names()));
                }
            });
        }
        return components(json, layout, path);
    }

    private Object components(JsonNode object, Layout layout, Path path) {
        List<@Nullable Object> values = new ArrayList<>();
        for (Field field : layout.fields()) {
            values.add(field.nullable() && !isPresent(field, object) ? null : field(field, object, path));
        }
        return layout.create(values);
    }

    private boolean isPresent(Field field, JsonNode object) {
        return field.unwrapped()
                ? Layout.of(field.type()).fields().stream().anyMatch(inner -> isPresent(inner, object))
                : find(object, field.name()) != null || find(object, field.base64Name()) != null;
    }

    private @Nullable JsonNode find(JsonNode object, @Nullable String name) {
        JsonNode value = name == null ? null : object.get(name);
        return value == null || (value.isNull() && !strict) ? null : value;
    }

    private Object field(Field field, JsonNode object, Path parent) {
        if (field.unwrapped()) {
            return components(object, Layout.of(field.type()), parent);
        }
        Path path = parent.child(field.name());
        JsonNode plain = find(object, field.name());
        JsonNode encoded = find(object, field.base64Name());
        if (field.list()) {
            return list(field, plain, encoded, parent);
        }
        if (strict && field.type() == Bytes.class && (plain == null) == (encoded == null)) {
            throw invalid(path, "expected " + field.name() + " or " + field.base64Name());
        }
        if (plain != null) {
            return value(plain, field, path);
        }
        if (encoded != null) {
            return decode(encoded, parent.child(field.name() + Wire.BASE64));
        }
        expect(!strict || field.type() != long.class, path, "an integer of 0 or more");
        Object empty = EMPTY.get(field.type());
        return empty == null ? object(NODES.objectNode(), field.type(), path) : empty;
    }

    private List<Object> list(Field field, @Nullable JsonNode plain, @Nullable JsonNode encoded, Path parent) {
        List<Object> all = new ArrayList<>();
        if (plain != null) {
            Path path = parent.child(field.name());
            expect(plain.isArray(), path, field.type().isRecord() ? "an array" : "an array of strings");
            for (int i = 0; i < plain.size(); i++) {
                all.add(value(plain.get(i), field, path.child(i)));
            }
        }
        if (encoded != null) {
            Path path = parent.child(field.name() + Wire.BASE64);
            expect(encoded.isArray(), path, "an array of strings");
            for (int i = 0; i < encoded.size(); i++) {
                all.add(decode(encoded.get(i), path.child(i)));
            }
        }
        return List.copyOf(all);
    }

    private Bytes decode(JsonNode json, Path path) {
        expect(json.isTextual(), path, "a string");
        try {
            return Bytes.of(
                    strict ? Wire.base64(json.asText()) : Base64.getDecoder().decode(json.asText()));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(path + " is not valid base64", e);
        }
    }

    private Object value(JsonNode json, Field field, Path path) {
        Class<?> type = field.type();
        if (type == boolean.class || type == Boolean.class) {
            if (!json.isBoolean()) {
                throw invalid(path + " " + json, "expected true or false");
            }
            return json.booleanValue();
        }
        if (type == String.class || type == Bytes.class || type == Instant.class) {
            return parse(text(json, field, path), type, path);
        }
        if (type.isPrimitive() || Number.class.isAssignableFrom(type)) {
            if (strict && !DIGITS.matcher(json.asText()).matches()) {
                throw invalid(path + " " + json, "expected an integer of 0 or more");
            }
            return parse(json.asText(), type, path);
        }
        return object(json, type, path);
    }

    private String text(JsonNode json, Field field, Path path) {
        AlsoNumber number = strict && json.isNumber() ? field.accessor().getAnnotation(AlsoNumber.class) : null;
        if (number != null && number.floating() && json.canConvertToExactIntegral() && json.canConvertToLong()) {
            return Long.toString(json.longValue());
        }
        expect(
                json.isTextual() || (number != null && (number.floating() || json.isIntegralNumber())),
                path,
                "a string");
        return json.asText();
    }

    private static Object parse(String text, Class<?> type, Path path) {
        try {
            if (type == long.class || type == Long.class) {
                return Long.valueOf(text);
            } else if (type == int.class || type == Integer.class) {
                return Integer.valueOf(text);
            } else if (type == double.class || type == Double.class) {
                return Double.valueOf(text);
            } else if (type == Bytes.class) {
                return Bytes.of(text);
            }
            return type == Instant.class ? Instant.parse(text) : text;
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new IllegalArgumentException("invalid " + path + ": " + e.getMessage(), e);
        }
    }

    private static void expect(boolean holds, Path path, String what) {
        if (!holds) {
            throw invalid(path, "expected " + what);
        }
    }

    private static IllegalArgumentException invalid(Object what, String cause) {
        return new IllegalArgumentException("invalid " + what + ": " + cause);
    }
}
