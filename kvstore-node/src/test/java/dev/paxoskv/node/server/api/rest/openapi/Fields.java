package dev.paxoskv.node.server.api.rest.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.client.model.Bytes;
import dev.paxoskv.node.server.api.rest.request.Json;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The fields of records and of JSON texts with their types, in the form of {@link Document#fields}. */
public final class Fields {
    private static final Map<Class<?>, Object> VALUES = Map.of(
            String.class,
            "text",
            Instant.class,
            Instant.ofEpochSecond(1),
            long.class,
            1L,
            Long.class,
            1L,
            int.class,
            1,
            Integer.class,
            1,
            double.class,
            0.5,
            Double.class,
            0.5,
            boolean.class,
            true,
            Boolean.class,
            true);

    private Fields() {}

    /** Returns the fields that a request with this record accepts. */
    public static Map<String, String> ofRequest(Class<?> record) {
        Map<String, String> fields = new TreeMap<>();
        for (RecordComponent component : record.getRecordComponents()) {
            String type = component.getType() == boolean.class ? "boolean" : "string";
            fields.put(SnakeCaseStrategy.INSTANCE.translate(component.getName()), type);
        }
        return fields;
    }

    /**
     * Returns the fields that the server writes for a record.
     *
     * @param optional whether the components that may be null have values
     */
    public static Map<String, String> ofAnswer(Class<?> record, boolean optional) throws Exception {
        Map<String, String> text = ofExample(example(record, optional, Bytes.of("text")));
        Map<String, String> binary = ofExample(example(record, optional, Bytes.of(new byte[] {-1})));
        if (optional) {
            text.putAll(binary);
        } else {
            text.keySet().retainAll(binary.keySet());
        }
        return text;
    }

    private static Map<String, String> ofExample(Object record) throws IOException {
        String json = Json.write(record);
        Object read = Wire.read(json.getBytes(UTF_8), record.getClass());
        assertThat(read).as("what a client reads").isEqualTo(record);
        return ofJson(json);
    }

    public static Map<String, String> ofJson(String json) throws IOException {
        Map<String, String> fields = new TreeMap<>();
        collect("", new ObjectMapper().readTree(json), fields);
        fields.remove("");
        return fields;
    }

    private static void collect(String name, JsonNode value, Map<String, String> fields) {
        fields.put(
                name,
                value.isIntegralNumber()
                        ? "integer"
                        : value.getNodeType().name().toLowerCase(Locale.ROOT));
        if (value.isArray()) {
            value.forEach(element -> collect(name + "[]", element, fields));
        }
        value.forEachEntry((field, inner) -> collect(name.isEmpty() ? field : name + "." + field, inner, fields));
    }

    private static Object example(Type type, boolean optional, Bytes bytes) throws ReflectiveOperationException {
        if (type instanceof ParameterizedType list && list.getRawType() == List.class) {
            return List.of(example(list.getActualTypeArguments()[0], optional, bytes));
        }
        if (type instanceof Class<?> record && record.isRecord()) {
            return instance(record, optional, bytes);
        }
        Object value = type == Bytes.class ? bytes : VALUES.get(type);
        if (value == null) {
            throw new IllegalArgumentException("add an example of the type " + type);
        }
        return value;
    }

    private static Object instance(Class<?> record, boolean optional, Bytes bytes) throws ReflectiveOperationException {
        RecordComponent[] components = record.getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        @Nullable Object[] values = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            if (optional || !components[i].getAnnotatedType().isAnnotationPresent(Nullable.class)) {
                values[i] = example(components[i].getGenericType(), optional, bytes);
            }
        }
        Constructor<?> constructor = record.getDeclaredConstructor(types);
        constructor.setAccessible(true);
        return constructor.newInstance(values);
    }
}
