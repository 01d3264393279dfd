package dev.paxoskv.node.released;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/**
 * Lists the routes of the OpenAPI document that a node serves. Lines that start with a route name its parameters, the headers
 * of its responses, and the fields of its bodies with their types.
 */
final class RestNames {
    private static final Set<String> METHODS = Set.of("get", "head", "put", "post", "patch", "delete");

    private final JsonNode document;
    private final Set<String> names = new TreeSet<>();

    private RestNames(JsonNode document) {
        this.document = document;
    }

    static Set<String> all() throws IOException {
        try (InputStream document = RestNames.class.getResourceAsStream("/META-INF/openapi.yaml")) {
            return new RestNames(new YAMLMapper().readTree(document)).collect();
        }
    }

    private Set<String> collect() {
        document.path("paths").properties().forEach(path -> addPath(path.getKey(), path.getValue()));
        addFields("errors response ", "", document.at("/components/schemas/Problem"));
        return names;
    }

    private void addPath(String path, JsonNode item) {
        for (String method : METHODS) {
            if (item.has(method)) {
                String route = method.toUpperCase(Locale.ROOT) + " " + path;
                names.add(route);
                addParameters(route, item);
                addParameters(route, item.get(method));
                addBody(route + " request ", item.get(method).path("requestBody"));
                addResponses(route, item.get(method));
            }
        }
    }

    private void addParameters(String route, JsonNode owner) {
        for (JsonNode each : owner.path("parameters")) {
            JsonNode parameter = resolved(each);
            String place = parameter.path("in").asText();
            if (!place.equals("path")) {
                names.add(route + " " + place + " " + parameter.path("name").asText());
            }
        }
    }

    private void addResponses(String route, JsonNode operation) {
        for (var response : operation.path("responses").properties()) {
            if (response.getKey().startsWith("2")) {
                resolved(response.getValue())
                        .path("headers")
                        .fieldNames()
                        .forEachRemaining(header -> names.add(route + " response-header " + header));
                addBody(route + " response ", response.getValue());
            }
        }
    }

    private void addBody(String line, JsonNode body) {
        addFields(
                line,
                "",
                resolved(body).path("content").path("application/json").path("schema"));
    }

    private void addFields(String line, String parent, JsonNode reference) {
        JsonNode schema = resolved(reference);
        for (var field : schema.path("properties").properties()) {
            String name = parent + field.getKey();
            JsonNode type = resolved(field.getValue()).path("type");
            names.add((line + name + " " + (type.isArray() ? type.get(0) : type).asText()).strip());
            addFields(line, name + ".", field.getValue());
        }
        if (schema.has("items")) {
            addFields(line, parent, schema.get("items"));
        }
        for (String combination : List.of("allOf", "oneOf", "anyOf")) {
            schema.path(combination).forEach(part -> addFields(line, parent, part));
        }
    }

    private JsonNode resolved(JsonNode node) {
        return node.has("$ref") ? resolved(document.at(node.get("$ref").asText().substring(1))) : node;
    }
}
