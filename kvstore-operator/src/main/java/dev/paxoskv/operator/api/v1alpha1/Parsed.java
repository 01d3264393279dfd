package dev.paxoskv.operator.api.v1alpha1;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.deser.ContextualDeserializer;
import com.fasterxml.jackson.databind.node.ContainerNode;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The result of reading a spec or a status: all of it, or nothing. */
sealed interface Parsed<V> {

    /** A part that fits its Java type. */
    record Value<V>(V value) implements Parsed<V> {}

    /**
     * A part that does not fit its Java type.
     *
     * @param problem names the field, for users
     */
    record Failure<V>(JsonNode json, String problem) implements Parsed<V> {}

    /** Consumes the whole part before it binds it, so that the parser can continue after a failure. */
    final class Deserializer extends JsonDeserializer<Parsed<?>> implements ContextualDeserializer {

        /** Jackson writes at most 1,000 levels, including those around the part. Kubernetes stores up to 10,000. */
        private static final int MAX_DEPTH = 995;

        private static final int MAX_QUOTED = 200;

        private final @Nullable BeanProperty property;

        Deserializer() {
            this(null);
        }

        private Deserializer(@Nullable BeanProperty property) {
            this.property = property;
        }

        @Override
        public JsonDeserializer<?> createContextual(DeserializationContext context, BeanProperty target) {
            return new Deserializer(target);
        }

        @Override
        public Parsed<?> deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            BeanProperty part = Objects.requireNonNull(property);
            JsonNode json = context.readTree(parser);
            String tooDeep = truncate(json, MAX_DEPTH);
            if (tooDeep != null) {
                return new Failure<>(json, shorten(part.getName() + tooDeep) + " is nested too deeply");
            }
            try {
                return new Value<>(context.readTreeAsValue(json, part.getType().containedType(0)));
            } catch (JsonMappingException e) {
                return new Failure<>(json, describe(part.getName(), json, e));
            }
        }

        /** Empties the containers at a depth, and returns the path of one, or null. They stay, so a copy fails too. */
        private static @Nullable String truncate(JsonNode json, int depth) {
            if (depth == 0 && json instanceof ContainerNode<?> container) {
                var _ = container.removeAll();
                return "";
            }
            String path = null;
            for (Map.Entry<String, JsonNode> field : json.properties()) {
                String below = truncate(field.getValue(), depth - 1);
                path = below == null ? path : shorten("." + field.getKey() + below);
            }
            for (int i = 0; json.isArray() && i < json.size(); i++) {
                String below = truncate(json.get(i), depth - 1);
                path = below == null ? path : shorten("[" + i + "]" + below);
            }
            return path;
        }

        private static String describe(String part, JsonNode json, JsonMappingException failure) {
            StringBuilder path = new StringBuilder(part);
            JsonNode value = json;
            for (JsonMappingException.Reference step : failure.getPath()) {
                String field = step.getFieldName();
                path.append(field == null ? "[" + step.getIndex() + "]" : "." + field);
                value = field == null ? value.path(step.getIndex()) : value.path(field);
            }
            // An object may contain secrets, such as the values of variables.
            return shorten(path.toString()) + " has an invalid value"
                    + (value.isValueNode() ? ": " + shorten(value.toString()) : "");
        }

        private static String shorten(String text) {
            String line = text.replaceAll("\\p{Cntrl}", " ");
            return line.length() <= MAX_QUOTED ? line : line.substring(0, MAX_QUOTED) + "...";
        }
    }
}
