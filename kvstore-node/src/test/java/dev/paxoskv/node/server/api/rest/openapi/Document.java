package dev.paxoskv.node.server.api.rest.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The OpenAPI document. A route is a method and a path, such as {@code GET /api/v1/leases/{id}}. */
public final class Document {
    private static final String JSON_SCHEMA = "/content/application~1json/schema";
    private static final String JSON_EXAMPLE = "/content/application~1json/example";

    private final JsonNode root;

    public Document() {
        try (InputStream yaml = Document.class.getResourceAsStream("/META-INF/openapi.yaml")) {
            root = new YAMLMapper().readTree(yaml);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public JsonNode root() {
        return root;
    }

    public Set<String> routes() {
        Set<String> routes = new TreeSet<>();
        for (Map.Entry<String, JsonNode> path : root.path("paths").properties()) {
            Stream.of("get", "put", "post", "patch", "delete")
                    .filter(path.getValue()::has)
                    .forEach(method -> routes.add(method.toUpperCase(Locale.ROOT) + " " + path.getKey()));
        }
        return routes;
    }

    /** Returns the names of the parameters in the {@code query}, the {@code path} or a {@code header}. */
    public Set<String> parameters(String route, String place) {
        Set<String> names = new TreeSet<>();
        Stream.of(pathOf(route), operation(route))
                .flatMap(owner -> owner.path("parameters").valueStream())
                .map(this::resolved)
                .filter(parameter -> parameter.path("in").asText().equals(place))
                .forEach(parameter -> names.add(parameter.path("name").asText()));
        return names;
    }

    /** Returns the statuses of success. */
    public List<String> statuses(String route) {
        return operation(route)
                .path("responses")
                .propertyStream()
                .map(Map.Entry::getKey)
                .filter(status -> status.startsWith("2"))
                .toList();
    }

    /** Returns the schema of a JSON request; a missing node if there is none. */
    public JsonNode request(String route) {
        return resolved(resolved(operation(route).path("requestBody")).at(JSON_SCHEMA));
    }

    /** Returns the schema of a successful JSON answer; a missing node if there is none. */
    public JsonNode answer(String route) {
        JsonNode success =
                operation(route).path("responses").path(statuses(route).getFirst());
        return resolved(resolved(success).at(JSON_SCHEMA));
    }

    /** Returns the example of a JSON request. */
    public JsonNode exampleRequest(String route) {
        return operation(route).required("requestBody").requiredAt(JSON_EXAMPLE);
    }

    /** Returns the example of a successful JSON answer. */
    public JsonNode exampleAnswer(String route) {
        return operation(route)
                .path("responses")
                .required(statuses(route).getFirst())
                .requiredAt(JSON_EXAMPLE);
    }

    public JsonNode schema(String name) {
        return root.at("/components/schemas/" + name);
    }

    /** Returns the types of all fields of a schema, by names such as {@code members[].progress.lag}. */
    public Map<String, String> fields(JsonNode schema) {
        Map<String, String> fields = new TreeMap<>();
        collect("", schema, false, fields);
        return fields;
    }

    /** Returns the names of the fields that the schema requires wherever their object is present. */
    public Set<String> requiredFields(JsonNode schema) {
        Map<String, String> fields = new TreeMap<>();
        collect("", schema, true, fields);
        return fields.keySet();
    }

    private void collect(String name, JsonNode reference, boolean onlyRequired, Map<String, String> fields) {
        JsonNode schema = resolved(reference);
        for (Map.Entry<String, JsonNode> property : schema.path("properties").properties()) {
            String field = name.isEmpty() ? property.getKey() : name + "." + property.getKey();
            if (!onlyRequired || isRequired(schema, property.getKey())) {
                fields.put(field, typeOf(property.getValue()));
            }
            collect(field, property.getValue(), onlyRequired, fields);
        }
        if (schema.has("items")) {
            if (!onlyRequired) {
                fields.put(name + "[]", typeOf(schema.get("items")));
            }
            collect(name + "[]", schema.get("items"), onlyRequired, fields);
        }
        schema.path("allOf").forEach(part -> collect(name, part, onlyRequired, fields));
    }

    private static boolean isRequired(JsonNode schema, String field) {
        return schema.path("required")
                .valueStream()
                .anyMatch(name -> name.asText().equals(field));
    }

    private String typeOf(JsonNode reference) {
        JsonNode type = resolved(reference).path("type");
        return (type.isArray() ? type.get(0) : type).asText("object");
    }

    /** Returns a body with only the required fields of a request, each with the value 1 or true. */
    public String leastBody(String route) {
        JsonNode schema = request(route);
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        for (JsonNode name : schema.path("required")) {
            boolean flag = typeOf(schema.path("properties").path(name.asText())).equals("boolean");
            body.set(name.asText(), flag ? body.booleanNode(true) : body.textNode("1"));
        }
        return body.toString();
    }

    private JsonNode pathOf(String route) {
        return root.path("paths").path(route.substring(route.indexOf(' ') + 1));
    }

    private JsonNode operation(String route) {
        return pathOf(route).path(route.substring(0, route.indexOf(' ')).toLowerCase(Locale.ROOT));
    }

    /** Returns what a {@code $ref} points to, or the node itself if it is not a reference. */
    public JsonNode resolved(JsonNode node) {
        return node.has("$ref") ? root.requiredAt(node.get("$ref").asText().substring(1)) : node;
    }
}
