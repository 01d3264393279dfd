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
import org.jspecify.annotations.Nullable;

/** Reads records by the rules of {@link Wire}. */
final class RecordReader {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private static final Map<Class<?>, Object> EMPTY = Map.ofEntries(
            Map.entry(String.class, ""),
            Map.entry(Bytes.class, Bytes.EMPTY),
            Map.entry(Instant.class, Instant.EPOCH),
            Map.entry(boolean.class, false),
            Map.entry(int.class, 0),
            Map.entry(long.class, 0L),
            Map.entry(double.class, 0.0));

    private RecordReader() {}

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

    static Object read(JsonNode object, Class<?> type) {
        Layout layout = Layout.of(type);
        List<@Nullable Object> values = new ArrayList<>();
        for (Field field : layout.fields()) {
            try {
                values.add(field.nullable() && !isPresent(field, object) ? null : field(field, object));
            } catch (IllegalArgumentException | DateTimeException e) {
                throw new IllegalArgumentException("invalid " + field.name() + ": " + e.getMessage(), e);
            }
        }
        return layout.create(values);
    }

    private static boolean isPresent(Field field, JsonNode object) {
        return field.unwrapped()
                ? Layout.of(field.type()).fields().stream().anyMatch(inner -> isPresent(inner, object))
                : plain(field, object) != null || encoded(field, object) != null;
    }

    private static @Nullable JsonNode plain(Field field, JsonNode object) {
        JsonNode value = find(object, field.name());
        return value == null && field.alias() != null ? find(object, field.alias()) : value;
    }

    private static @Nullable JsonNode encoded(Field field, JsonNode object) {
        return field.type() == Bytes.class ? find(object, field.name() + Wire.BASE64) : null;
    }

    private static @Nullable JsonNode find(JsonNode object, String name) {
        JsonNode value = object.get(name);
        return value == null || value.isNull() ? null : value;
    }

    private static Object field(Field field, JsonNode object) {
        if (field.unwrapped()) {
            return read(object, field.type());
        }
        if (field.list()) {
            return list(field, object);
        }
        JsonNode plain = plain(field, object);
        if (plain != null) {
            return value(plain, field.type());
        }
        JsonNode encoded = encoded(field, object);
        if (encoded != null) {
            return decode(encoded);
        }
        Object empty = EMPTY.get(field.type());
        return empty == null ? read(NODES.objectNode(), field.type()) : empty;
    }

    private static List<Object> list(Field field, JsonNode object) {
        List<Object> all = new ArrayList<>();
        for (JsonNode element : array(plain(field, object))) {
            all.add(value(element, field.type()));
        }
        for (JsonNode element : array(encoded(field, object))) {
            all.add(decode(element));
        }
        return List.copyOf(all);
    }

    private static JsonNode array(@Nullable JsonNode json) {
        expect(json == null || json.isArray(), "an array");
        return json == null ? NODES.arrayNode() : json;
    }

    private static Bytes decode(JsonNode json) {
        expect(json.isTextual(), "a string");
        return Bytes.of(Base64.getDecoder().decode(json.asText()));
    }

    private static Object value(JsonNode json, Class<?> type) {
        if (type == long.class || type == Long.class) {
            return Long.valueOf(json.asText());
        } else if (type == int.class || type == Integer.class) {
            return Integer.valueOf(json.asText());
        } else if (type == double.class || type == Double.class) {
            return Double.valueOf(json.asText());
        } else if (type == boolean.class || type == Boolean.class) {
            expect(json.isBoolean(), "true or false");
            return json.booleanValue();
        } else if (type.isRecord()) {
            expect(json.isObject(), "an object");
            return read(json, type);
        }
        expect(json.isTextual(), "a string");
        if (type == Bytes.class) {
            return Bytes.of(json.asText());
        }
        return type == Instant.class ? Instant.parse(json.asText()) : json.asText();
    }

    private static void expect(boolean holds, String what) {
        if (!holds) {
            throw new IllegalArgumentException("expected " + what);
        }
    }
}
