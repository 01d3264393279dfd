package dev.paxoskv.node.documentation;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.paxoskv.node.server.api.rest.openapi.Document;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Renders the OpenAPI document as a page of the manual. Descriptions are Markdown. In them, a route in backticks and a path
 * such as {@code src-docs/concepts/leases.md} become links.
 */
final class RestRoutesPage {
    private static final String PROBLEM = "Problem";
    private static final String PROBLEM_TYPE = "application/problem+json";
    private static final String BASE64 = "_base64";
    private static final int EXAMPLE_WIDTH = 100;

    /** The parts of a description that need a link or an escape: code, a page of the manual, HTML, and a Vue template. */
    private static final Pattern SPECIAL = Pattern.compile("`([^`]+)`|src-docs/([a-z/-]+)\\.md|<|\\{\\{");

    /** A line break inside a paragraph or an item of a list. */
    private static final Pattern WRAP = Pattern.compile("(?<=[^\\n])\\n(?!\\n|- |\\|) *");

    private record Route(String name, JsonNode path, JsonNode operation) {
        boolean has(JsonNode tag) {
            return operation.path("tags").path(0).equals(tag.path("name"));
        }
    }

    private final Document document = new Document();
    private final JsonNode root = document.root();
    private final Map<String, Route> routes = new LinkedHashMap<>();
    private final List<String> blocks = new ArrayList<>();

    private RestRoutesPage() {
        for (Map.Entry<String, JsonNode> path : root.path("paths").properties()) {
            for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
                if (method.getValue().has("responses")) {
                    String name = method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey();
                    routes.put(name, new Route(name, path.getValue(), method.getValue()));
                }
            }
        }
    }

    static String render() {
        return new RestRoutesPage().page();
    }

    /** Returns a description with each paragraph on one line, and with its links and escapes. */
    static String markdown(String description, Set<String> routes) {
        return SPECIAL.matcher(WRAP.matcher(description.strip()).replaceAll(" "))
                .replaceAll(match -> {
                    String found = match.group();
                    String replacement;
                    if (match.group(1) != null) {
                        replacement = code(match.group(1), routes);
                    } else if (match.group(2) != null) {
                        replacement = "[%s](../%s.md)".formatted(title(match.group(2)), match.group(2));
                    } else {
                        replacement = found.equals("<") ? "&lt;" : "<span v-pre>{{</span>";
                    }
                    return Matcher.quoteReplacement(replacement);
                });
    }

    /** Returns the title of a page of the manual, without the subtitle after a colon. */
    private static String title(String page) {
        try (Stream<String> lines = Files.lines(Path.of("..", "src-docs", page + ".md"))) {
            String heading =
                    lines.filter(line -> line.startsWith("# ")).findFirst().orElseThrow();
            return heading.substring(2).replaceFirst(":.*", "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String code(String text, Set<String> routes) {
        if (text.contains("{{")) {
            return "<code v-pre>" + text.replace("&", "&amp;").replace("<", "&lt;") + "</code>";
        }
        return routes.contains(text) ? link("`" + text + "`", text) : "`" + text + "`";
    }

    static String row(String... cells) {
        return Stream.of(cells)
                .map(cell -> cell.replace("|", "\\|").replaceAll("\\n+", " "))
                .collect(joining(" | ", "| ", " |"));
    }

    private String page() {
        blocks.add("# REST routes");
        blocks.add("This page lists every route of the REST API, the [error codes](#error-codes), and the JSON"
                + " [objects](#objects). [REST API](rest.md) has a first example, and the conventions for keys,"
                + " encodings and authentication. Every node serves the same description as OpenAPI at `/q/openapi`.");
        index();
        for (JsonNode tag : root.path("tags")) {
            blocks.add("## " + tag.path("name").asText());
            paragraph(description(tag));
            routes.values().stream().filter(route -> route.has(tag)).forEach(this::route);
        }
        errors();
        objects();
        return String.join("\n\n", blocks);
    }

    private void index() {
        blocks.add("## Index");
        for (JsonNode tag : root.path("tags")) {
            String name = tag.path("name").asText();
            blocks.add("**" + link(name, name) + "**");
            table(
                    routes.values().stream()
                            .filter(route -> route.has(tag))
                            .map(route -> row(
                                    text("`" + route.name() + "`"),
                                    text(route.operation().path("summary").asText())))
                            .toList(),
                    "route",
                    "purpose");
        }
    }

    private void route(Route route) {
        JsonNode operation = route.operation();
        blocks.add("### " + route.name());
        blocks.add("**" + sentence(text(operation.path("summary").asText())) + "**");
        paragraph(description(operation));
        table(
                Stream.of(route.path(), operation)
                        .flatMap(owner -> owner.path("parameters").valueStream())
                        .map(document::resolved)
                        .map(this::parameter)
                        .toList(),
                "parameter",
                "in",
                "type",
                "description");
        JsonNode body = operation.path("requestBody");
        if (!body.isMissingNode()) {
            blocks.add("Request body: " + content(body) + ".");
            details(body, "request");
        }
        responses(operation.path("responses"));
    }

    private String parameter(JsonNode parameter) {
        JsonNode schema = parameter.path("schema");
        return row(
                "`" + parameter.path("name").asText() + "`",
                parameter.path("in").asText(),
                type(schema) + (parameter.path("required").asBoolean() ? ", required" : ""),
                explanation(description(parameter), schema));
    }

    private void responses(JsonNode responses) {
        List<String> rows = new ArrayList<>();
        List<String> common = new ArrayList<>();
        Set<String> headers = new LinkedHashSet<>();
        for (Map.Entry<String, JsonNode> entry : responses.properties()) {
            JsonNode response = document.resolved(entry.getValue());
            if (isCommonError(entry.getValue())) {
                common.add(entry.getKey());
            } else {
                rows.add(row(entry.getKey(), sentence(description(response)), content(response)));
                for (Map.Entry<String, JsonNode> header :
                        response.path("headers").properties()) {
                    headers.add(row("`" + header.getKey() + "`", sentence(description(header.getValue()))));
                }
            }
        }
        table(rows, "status", "meaning", "body");
        if (!common.isEmpty()) {
            blocks.add("[Common errors](#common-errors): " + String.join(", ", common) + ".");
        }
        table(List.copyOf(headers), "response header", "description");
        responses
                .propertyStream()
                .filter(entry -> entry.getKey().startsWith("2"))
                .forEach(entry -> details(entry.getValue(), "response"));
    }

    private boolean isCommonError(JsonNode response) {
        return response.has("$ref")
                && document.resolved(response).path("content").has(PROBLEM_TYPE);
    }

    /** Names the formats of a request or a response. */
    private static String content(JsonNode message) {
        return message.path("content")
                .propertyStream()
                .map(media -> {
                    JsonNode schema = media.getValue().path("schema");
                    if (media.getKey().endsWith("json")) {
                        return "JSON " + type(schema);
                    }
                    return media.getKey().equals("*/*") ? "any type" : "`" + media.getKey() + "`";
                })
                .collect(joining(" or "));
    }

    /** Adds the fields of a body that has no named schema, and its examples. */
    private void details(JsonNode message, String kind) {
        for (JsonNode media : message.path("content")) {
            List<String> rows = new ArrayList<>();
            collectFields("", media.path("schema"), rows);
            table(rows, kind + " field", "type", "description");
            if (media.has("example")) {
                example(kind, media.get("example"));
            }
            for (JsonNode example : media.path("examples")) {
                example(kind + " " + text(example.path("summary").asText()), example.path("value"));
            }
            media.path("schema").path("examples").forEach(example -> example(kind, example));
        }
    }

    private void example(String label, JsonNode value) {
        blocks.add("Example " + label.strip() + ":");
        blocks.add(
                value.isTextual()
                        ? "```text\n" + value.asText().strip() + "\n```"
                        : "```json\n" + json(value, "") + "\n```");
    }

    private void errors() {
        Set<String> rows = new TreeSet<>();
        for (Route route : routes.values()) {
            route.operation()
                    .path("responses")
                    .propertyStream()
                    .filter(entry -> isCommonError(entry.getValue()))
                    .forEach(entry ->
                            rows.add(row(entry.getKey(), sentence(description(document.resolved(entry.getValue()))))));
        }
        blocks.add("## Common errors");
        blocks.add("Each route lists the statuses that are typical for it. The body of an error has the type `"
                + PROBLEM_TYPE + "`, and one of the [error codes](#error-codes).");
        table(List.copyOf(rows), "status", "meaning");
        fields(document.schema(PROBLEM));
        blocks.add("## Error codes");
        paragraph(description(document.schema(PROBLEM)));
    }

    private void objects() {
        blocks.add("## Objects");
        blocks.add("A field whose name ends in `" + BASE64 + "` replaces the field before it if the bytes are not"
                + " UTF-8. A name such as `items[].key` means the field `key` of each element of `items`. A required"
                + " field is always present.");
        Map<String, JsonNode> schemas = new TreeMap<>();
        root.at("/components/schemas").forEachEntry(schemas::put);
        schemas.remove(PROBLEM);
        schemas.forEach((name, schema) -> {
            blocks.add("### " + name + " object");
            paragraph(description(schema));
            fields(schema);
        });
    }

    private void fields(JsonNode schema) {
        List<String> rows = new ArrayList<>();
        collectFields("", schema, rows);
        table(rows, "field", "type", "description");
    }

    /** Adds a row for each field, also for those of nested objects that have no name of their own. */
    private void collectFields(String parent, JsonNode schema, List<String> rows) {
        schema.path("allOf").forEach(part -> collectFields(parent, document.resolved(part), rows));
        JsonNode properties = schema.path("properties");
        for (Map.Entry<String, JsonNode> property : properties.properties()) {
            String name = property.getKey();
            JsonNode field = property.getValue();
            if (name.endsWith(BASE64) && properties.has(name.replace(BASE64, ""))) {
                continue;
            }
            String names =
                    "`" + parent + name + "`" + (properties.has(name + BASE64) ? ", `" + name + BASE64 + "`" : "");
            boolean required =
                    schema.path("required").valueStream().map(JsonNode::asText).anyMatch(name::equals);
            String summary =
                    description(document.resolved(field)).lines().findFirst().orElse("");
            rows.add(row(names, type(field) + (required ? ", required" : ""), explanation(summary, field)));
            collectFields(parent + name + ".", field, rows);
            collectFields(parent + name + "[].", field.path("items"), rows);
        }
    }

    private static String type(JsonNode schema) {
        if (schema.has("$ref")) {
            String name = schema.get("$ref").asText().replaceFirst(".*/", "");
            return link(name, name.equals(PROBLEM) ? "Common errors" : name + " object");
        }
        if (schema.has("items")) {
            return "array of " + type(schema.get("items"));
        }
        JsonNode type = schema.path("type");
        return type.isArray()
                ? type.valueStream().map(JsonNode::asText).collect(joining(" or "))
                : type.asText("object");
    }

    /** Returns the description of a parameter or field, followed by what its schema says about its values. */
    private String explanation(String description, JsonNode schema) {
        List<String> parts = new ArrayList<>();
        parts.add(sentence(description));
        if (schema.has("enum")) {
            parts.add(text(schema.get("enum")
                    .valueStream()
                    .map(value -> "`" + value.asText() + "`")
                    .collect(joining(", ", "Values: ", "."))));
        }
        if (schema.has("minimum") && schema.has("maximum")) {
            parts.add("From " + schema.get("minimum") + " to " + schema.get("maximum") + ".");
        } else if (schema.has("minimum")) {
            parts.add("At least " + schema.get("minimum") + ".");
        }
        if (schema.has("default")) {
            parts.add("Default: `" + schema.get("default").asText() + "`.");
        }
        return String.join(" ", parts).strip();
    }

    /** Returns JSON in which each object or array is on one line if it fits. */
    private static String json(JsonNode node, String indent) {
        String flat = flat(node);
        if (!node.isContainerNode() || indent.length() + flat.length() <= EXAMPLE_WIDTH) {
            return flat;
        }
        String inner = indent + "  ";
        Stream<String> parts = node.isArray()
                ? node.valueStream().map(value -> json(value, inner))
                : node.propertyStream().map(field -> label(field.getKey()) + json(field.getValue(), inner));
        return parts.collect(
                joining(",\n" + inner, flat.charAt(0) + "\n" + inner, "\n" + indent + flat.charAt(flat.length() - 1)));
    }

    private static String flat(JsonNode node) {
        if (node.isArray()) {
            return node.valueStream().map(RestRoutesPage::flat).collect(joining(", ", "[", "]"));
        }
        return node.isObject()
                ? node.propertyStream()
                        .map(field -> label(field.getKey()) + flat(field.getValue()))
                        .collect(joining(", ", "{", "}"))
                : node.toString();
    }

    private static String label(String name) {
        return TextNode.valueOf(name) + ": ";
    }

    private String description(JsonNode owner) {
        return text(owner.path("description").asText());
    }

    private String text(String description) {
        return markdown(description, routes.keySet());
    }

    private static String sentence(String text) {
        return text.isEmpty() || text.endsWith(".") || text.contains("\n") ? text : text + ".";
    }

    /** Links to a heading of this page, by the anchor that GitHub and the site give it. */
    private static String link(String text, String heading) {
        String anchor =
                heading.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_ -]", "").replace(' ', '-');
        return "[" + text + "](#" + anchor + ")";
    }

    private void paragraph(String text) {
        if (!text.isEmpty()) {
            blocks.add(sentence(text));
        }
    }

    private void table(List<String> rows, String... header) {
        if (!rows.isEmpty()) {
            blocks.add(row(header) + "\n" + "|---".repeat(header.length) + "|\n" + String.join("\n", rows));
        }
    }
}
