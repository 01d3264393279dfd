package dev.paxoskv.operator.api.v1alpha1;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceColumnDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionNames;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionVersion;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.api.model.apiextensions.v1.ValidationRule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Generates the reference documentation of all resources and their fields from the definitions. */
final class ResourceReference {

    private final StringBuilder page = new StringBuilder();

    /** Where each set of fields is listed. Later objects with the same fields refer to that place. */
    private final Map<Fields, String> listed = new HashMap<>();

    /** Rules are left out, because a copy of fields in the status has none. */
    private record Fields(Map<String, JSONSchemaProps> schemas, Set<String> required) {
        static Fields of(JSONSchemaProps object) {
            Map<String, JSONSchemaProps> schemas = new HashMap<>();
            object.getProperties()
                    .forEach((name, field) -> schemas.put(
                            name, field.edit().withXKubernetesValidations().build()));
            return new Fields(schemas, object.getRequired() == null ? Set.of() : Set.copyOf(object.getRequired()));
        }
    }

    private ResourceReference() {}

    /** Generates the page, with the definitions in this order. */
    static String of(List<CustomResourceDefinition> definitions) {
        ResourceReference reference = new ResourceReference();
        CustomResourceDefinition first = definitions.getFirst();
        reference.line(introduction(first.getSpec().getGroup() + "/"
                + first.getSpec().getVersions().getFirst().getName()));
        definitions.forEach(reference::describe);
        return reference.page.toString().strip() + "\n";
    }

    private static String introduction(String version) {
        return """
            # The resources

            <!-- ResourceReferenceTest generates this page from the definitions. To update it, run the test with -Dgolden.update=true. -->

            All fields of the resources of `%s`, from the [definitions](../../deploy/crd). `kubectl explain` prints the same texts. \
            For examples, see [the first cluster](../get-started/kubernetes.md) and [operate clusters](../operations/kubernetes-clusters.md).

            A name such as `members[].role` is a field of each element of a list. The reference of Kubernetes describes its own types, \
            such as `resources`. `kubectl` rejects unknown fields, and the API server removes them.
            """.formatted(version);
    }

    private void describe(CustomResourceDefinition definition) {
        CustomResourceDefinitionNames names = definition.getSpec().getNames();
        CustomResourceDefinitionVersion version =
                definition.getSpec().getVersions().getFirst();
        JSONSchemaProps root = version.getSchema().getOpenAPIV3Schema();
        line("## " + names.getKind());
        line("");
        line("Namespaced; `" + names.getPlural() + "`, short `" + String.join("`, `", names.getShortNames())
                + "`. Columns of `kubectl get`: "
                + version.getAdditionalPrinterColumns().stream()
                        .map(CustomResourceColumnDefinition::getName)
                        .collect(Collectors.joining(", "))
                + ".");
        line("");
        rules("", root);
        fields(names.getKind(), "spec", root);
        fields(names.getKind(), "status", root);
    }

    private void fields(String kind, String name, JSONSchemaProps root) {
        JSONSchemaProps part = Objects.requireNonNull(root.getProperties().get(name), name);
        line("### " + name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1));
        line("");
        rules("", part);
        String table = kind + "." + name;
        line(hasDefaults(table) ? "| field | type | default | meaning |" : "| field | type | meaning |");
        line(hasDefaults(table) ? "|---|---|---|---|" : "|---|---|---|");
        listed.putIfAbsent(Fields.of(part), table);
        rows(table, "", part);
        line("");
    }

    private void rows(String table, String path, JSONSchemaProps schema) {
        Set<String> required = Fields.of(schema).required();
        new TreeMap<>(schema.getProperties())
                .entrySet().stream()
                        .sorted(Comparator.comparing(
                                (Map.Entry<String, JSONSchemaProps> field) -> !required.contains(field.getKey())))
                        .forEach(field ->
                                row(table, path + field.getKey(), field.getValue(), required.contains(field.getKey())));
    }

    private void row(String table, String path, JSONSchemaProps field, boolean required) {
        String fallback = field.getDefault() == null
                ? required ? "**required**" : ""
                : "`" + field.getDefault().asText() + "`";
        JSONSchemaProps items = items(field);
        JSONSchemaProps object = items == null ? field : items;
        String objectPath = items == null ? path : path + "[]";
        String earlier = isOurs(object) ? listed.putIfAbsent(Fields.of(object), table + "." + objectPath) : null;
        String meaning = meaning(field) + (earlier == null ? "" : " It has the fields of `" + earlier + "`.");
        line("| `" + path + "` | " + type(field) + (hasDefaults(table) ? " | " + fallback : "") + " | " + cell(meaning)
                + " |");
        if (isOurs(object) && earlier == null) {
            rows(table, objectPath + ".", object);
        }
    }

    private static boolean hasDefaults(String table) {
        return table.endsWith(".spec");
    }

    /** Whether a schema is one of ours. Kubernetes types have no descriptions. */
    private static boolean isOurs(JSONSchemaProps schema) {
        return schema.getProperties().values().stream().anyMatch(property -> property.getDescription() != null);
    }

    private static @Nullable JSONSchemaProps items(JSONSchemaProps field) {
        return field.getItems() == null ? null : field.getItems().getSchema();
    }

    private static String type(JSONSchemaProps field) {
        JSONSchemaProps items = items(field);
        if (items != null) {
            return "list of " + plainType(items) + "s";
        }
        return field.getAdditionalProperties() == null ? plainType(field) : "map of strings";
    }

    private static String plainType(JSONSchemaProps schema) {
        return schema.getType() == null ? "integer or string" : schema.getType();
    }

    private static String meaning(JSONSchemaProps field) {
        List<String> sentences = new ArrayList<>();
        if (field.getDescription() != null) {
            sentences.add(field.getDescription());
        }
        if (field.getEnum() != null && !field.getEnum().isEmpty()) {
            sentences.add(field.getEnum().stream()
                    .map(value -> "`" + value.asText() + "`")
                    .collect(Collectors.joining(", ", "One of ", ".")));
        }
        bounds(field, sentences);
        if (field.getPattern() != null) {
            sentences.add("Matches `" + field.getPattern() + "`.");
        }
        rulesOf(field).forEach(rule -> sentences.add("Rule: *" + rule.getMessage() + "*."));
        return String.join(" ", sentences);
    }

    private static void bounds(JSONSchemaProps field, List<String> sentences) {
        if (field.getMinimum() != null || field.getMaximum() != null) {
            sentences.add(range(field.getMinimum(), field.getMaximum()) + ".");
        }
        if (field.getMaxLength() != null) {
            sentences.add("At most " + field.getMaxLength() + " characters.");
        }
        if (field.getMaxItems() != null) {
            sentences.add("At most " + field.getMaxItems() + " elements.");
        }
        if (field.getMaxProperties() != null) {
            sentences.add("At most " + field.getMaxProperties() + " entries.");
        }
    }

    private static String range(@Nullable Double least, @Nullable Double most) {
        if (most == null) {
            return "At least " + Objects.requireNonNull(least).longValue();
        }
        return least == null ? "At most " + most.longValue() : least.longValue() + " to " + most.longValue();
    }

    private void rules(String indent, JSONSchemaProps schema) {
        List<ValidationRule> rules = rulesOf(schema);
        rules.forEach(rule -> line(indent + "- " + rule.getMessage()));
        if (!rules.isEmpty()) {
            line("");
        }
    }

    private static List<ValidationRule> rulesOf(JSONSchemaProps schema) {
        return schema.getXKubernetesValidations() == null ? List.of() : schema.getXKubernetesValidations();
    }

    private static String cell(String text) {
        return text.replace("|", "\\|").replace("\n", " ");
    }

    private void line(String text) {
        page.append(text).append('\n');
    }
}
