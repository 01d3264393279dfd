package dev.paxoskv.operator.released;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Lists the values of the charts and the fields of the resources of a checkout, with their types and enumerated values. */
public final class SchemaNames {
    private static final YAMLMapper YAML = new YAMLMapper();

    private final JsonNode document;
    private final Set<String> names;

    private SchemaNames(JsonNode document, Set<String> names) {
        this.document = document;
        this.names = names;
    }

    static Set<String> chartValues(Path checkout) throws IOException {
        Set<String> names = new TreeSet<>();
        for (String chart : List.of("paxoskv-cluster", "paxoskv-etcd", "paxoskv-operator")) {
            JsonNode schema = YAML.readTree(
                    checkout.resolve("helm", chart, "values.schema.json").toFile());
            new SchemaNames(schema, names).add(chart + " ", schema);
        }
        return names;
    }

    /** Reads the installed definitions. Another test compares them with the classes of the resources. */
    static Set<String> resourceFields(Path checkout) throws IOException {
        Set<String> names = new TreeSet<>();
        try (Stream<Path> files = Files.list(checkout.resolve("deploy/crd"))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".paxoskv.dev.yaml"))
                    .toList()) {
                JsonNode spec = YAML.readTree(file.toFile()).get("spec");
                String kind = spec.at("/names/kind").asText();
                spec.at("/names/shortNames").forEach(name -> names.add(kind + " short name " + name.asText()));
                for (JsonNode version : spec.get("versions")) {
                    new SchemaNames(version, names)
                            .add(
                                    kind + "/" + version.get("name").asText() + " ",
                                    version.at("/schema/openAPIV3Schema"));
                }
            }
        }
        return names;
    }

    private void add(String path, JsonNode schema) {
        if (schema.has("$ref")) {
            add(path, document.at(schema.get("$ref").asText().substring(1)));
        }
        JsonNode type = schema.path("type");
        if (type.isTextual()) {
            names.add(path + " " + type.asText());
        }
        type.forEach(each -> names.add(path + " " + each.asText()));
        schema.path("enum").forEach(value -> names.add(path + " = " + value));
        schema.path("properties").properties().forEach(field -> {
            if (field.getValue().isEmpty() || field.getValue().has("x-kubernetes-int-or-string")) {
                names.add(path + "." + field.getKey());
            }
            add(path + "." + field.getKey(), field.getValue());
        });
        if (schema.has("items")) {
            add(path + "[]", schema.get("items"));
        }
        for (String combination : List.of("allOf", "anyOf", "oneOf")) {
            schema.path(combination).forEach(part -> add(path, part));
        }
    }
}
