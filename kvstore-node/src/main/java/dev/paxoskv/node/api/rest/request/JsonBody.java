package dev.paxoskv.node.api.rest.request;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.client.internal.wire.Layout;
import dev.paxoskv.client.internal.wire.Texts;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the body of a resource into its record. It checks the fields before it binds them, so that errors name a field
 * and no class. A component is a {@code long}, a {@code boolean} or a {@code String}. A missing string is empty, or null if
 * the component is nullable. A {@code Long} is optional.
 */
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
        List<Layout.Field> fields = Layout.of(type).fields();
        Texts texts = Layout.of(type).texts();
        return Wire.read(texts == null ? typed(body, fields) : texts(body, fields, List.of(texts.deprecated())), type);
    }

    private static ObjectNode typed(byte[] body, List<Layout.Field> fields) {
        JsonFields json =
                JsonFields.of(body, fields.stream().map(Layout.Field::name).toArray(String[]::new));
        ObjectNode checked = JsonNodeFactory.instance.objectNode();
        fields.forEach(field -> {
            String name = field.name();
            if (field.type() == long.class || (field.type() == Long.class && json.has(name))) {
                checked.put(name, json.number(name));
            } else if (field.type() == boolean.class) {
                checked.put(name, json.flag(name));
            } else if (json.has(name)) {
                checked.put(name, json.text(name, ""));
            }
        });
        return checked;
    }

    private static ObjectNode texts(byte[] body, List<Layout.Field> fields, List<String> deprecated) {
        String text = Json.text(body);
        if (text.length() > MAX_TEXTS_LENGTH) {
            throw Problem.invalid("the body must not be larger than " + MAX_TEXTS_LENGTH + " characters");
        }
        JsonNode json = Json.parse(text);
        if (!json.isObject() && !json.isMissingNode()) {
            throw Problem.invalid("the body is not a JSON object");
        }
        ObjectNode checked = JsonNodeFactory.instance.objectNode();
        Map<String, String> names = new HashMap<>();
        for (Layout.Field field : fields) {
            names.put(field.name(), field.name());
            if (field.alias() != null) {
                names.put(field.alias(), field.name());
            }
        }
        for (Map.Entry<String, JsonNode> field : json.properties()) {
            String given = field.getKey();
            String name = names.get(given);
            if (name == null) {
                List<String> allowed = fields.stream()
                        .map(Layout.Field::name)
                        .filter(each -> !deprecated.contains(each))
                        .toList();
                throw Problem.invalid("unknown field '" + given + "'; allowed fields: " + String.join(", ", allowed));
            }
            checked.put(name, textOf(given, field.getValue()));
            if (!name.equals(given) && json.has(name)) {
                throw Problem.invalid("give the field " + name + " or its deprecated alias " + given + ", not both");
            }
        }
        return checked;
    }

    /** Only a {@code ttl} may be a number: ids are hexadecimal, so a number would be ambiguous. */
    private static String textOf(String name, JsonNode value) {
        if (!value.isTextual() && !(name.equals("ttl") && value.isNumber())) {
            throw Problem.invalid("the field " + name + " must be a string: \"" + name + "\": \"...\"");
        }
        return value.canConvertToExactIntegral() && value.canConvertToLong()
                ? Long.toString(value.longValue())
                : value.asText();
    }
}
