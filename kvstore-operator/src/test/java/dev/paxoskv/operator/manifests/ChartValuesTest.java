package dev.paxoskv.operator.manifests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.marcnuri.helm.LintResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests all charts with the values in {@code src/test/resources/charts}. Valid values must render valid Kubernetes objects.
 * Helm must reject invalid values with a helpful error.
 */
@Tag("ci")
class ChartValuesTest {

    private static final Path CASES = Golden.path("kvstore-operator/src/test/resources/charts");
    private static final ObjectMapper YAML = new YAMLMapper();

    static Stream<Chart> charts() {
        return Stream.of(Chart.OPERATOR, Chart.CLUSTER, Chart.ETCD);
    }

    static Stream<Arguments> accepted() throws IOException {
        List<Arguments> cases = new ArrayList<>();
        for (Chart chart : charts().toList()) {
            try (Stream<Path> files = Files.list(CASES.resolve(chart.name()))) {
                files.sorted()
                        .forEach(file ->
                                cases.add(Arguments.of(chart, file.getFileName().toString())));
            }
        }
        return cases.stream();
    }

    static Stream<Arguments> rejected() throws IOException {
        List<Arguments> cases = new ArrayList<>();
        for (Chart chart : charts().toList()) {
            YAML.readTree(CASES.resolve(chart.name() + ".rejected.yaml").toFile())
                    .forEach(row -> cases.add(Arguments.of(
                            chart, row.get("values").asText(), row.get("error").asText())));
        }
        return cases.stream();
    }

    @ParameterizedTest
    @MethodSource("charts")
    void passesHelmLint(Chart chart) {
        LintResult result = chart.lint();
        assertThat(result.isFailed()).as("%s", result.getMessages()).isFalse();
        assertThat(result.getMessages()).noneMatch(message -> message.contains("[WARN"));
    }

    @ParameterizedTest
    @MethodSource("accepted")
    void rendersValidObjects(Chart chart, String file) throws IOException {
        String values = Files.readString(CASES.resolve(chart.name()).resolve(file));
        List<JsonNode> objects = chart.template("demo", "shop", values);
        assertThat(objects).isNotEmpty();
        ObjectChecks.check(objects);
    }

    /** YAML reads these texts as numbers, booleans or comments, unless they are quoted. */
    @ParameterizedTest
    @MethodSource("accepted")
    void keepsNamesAsText(Chart chart, String file) throws IOException {
        String values = Files.readString(CASES.resolve(chart.name()).resolve(file));
        List<JsonNode> objects = chart.template("false", "2024", values);
        assertThat(objects)
                .filteredOn(object -> !Manifests.kind(object).equals("CustomResourceDefinition"))
                .flatMap(object -> Stream.of("name", "namespace", "app.kubernetes.io/instance")
                        .flatMap(field -> object.findValues(field).stream())
                        .toList())
                .isNotEmpty()
                .allMatch(JsonNode::isTextual);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        paxoskv-operator | watchNamespaces: ['007']                                                  | namespace          | 007
        paxoskv-operator | serviceAccount: {name: '7'}                                               | serviceAccountName | 7
        paxoskv-operator | priorityClassName: '1000'                                                 | priorityClassName  | 1000
        paxoskv-operator | fullnameOverride: 'true'                                                  | name               | true
        paxoskv-cluster  | imagePullSecrets: [{name: '1'}]                                           | name               | 1
        paxoskv-cluster  | ingress: {http: {enabled: true, className: '1', hosts: [{host: a}]}}      | ingressClassName   | 1
        paxoskv-cluster  | ingress: {http: {enabled: true, hosts: [{host: a, paths: ['/kv/a #b']}]}} | path               | /kv/a #b
        """)
    void keepsValuesAsText(String chart, String values, String field, String text) {
        assertThat(render(new Chart(chart), values))
                .flatMap(object -> object.findValues(field))
                .filteredOn(value -> value.asText().equals(text))
                .isNotEmpty()
                .allMatch(JsonNode::isTextual);
    }

    /** Helm passes the value of a parent's {@code condition: CHART.enabled} to the chart. */
    @ParameterizedTest
    @MethodSource("charts")
    void acceptsTheConditionOfAParentChart(Chart chart) {
        assertThat(render(chart, "enabled: true")).isEqualTo(render(chart, ""));
    }

    /** Global values reach each subchart, and parents that follow Bitnami's charts list plain names. */
    @ParameterizedTest
    @MethodSource("charts")
    void acceptsBothFormsOfGlobalPullSecrets(Chart chart) {
        assertThat(render(chart, "global: {imagePullSecrets: [a, {name: b}]}"))
                .isEqualTo(render(chart, "global: {imagePullSecrets: [{name: a}, b]}"))
                .anyMatch(object -> object.findPath("imagePullSecrets")
                        .findValuesAsText("name")
                        .equals(List.of("a", "b")));
    }

    private static List<JsonNode> render(Chart chart, String values) {
        String required = chart.equals(Chart.ETCD) ? "auth: {rbac: {existingSecret: root}}, " : "";
        return chart.template("demo", "shop", "{" + required + values + "}");
    }

    @Test
    void operatorGetsItsReplicasAndPullSecrets() {
        assertThat(Chart.OPERATOR.template(
                        "demo", "shop", "{replicaCount: 3, imagePullSecrets: [{name: a}, {name: b}]}"))
                .anyMatch(object -> object.path("kind").asText().equals("PodDisruptionBudget"))
                .filteredOn(object -> object.path("kind").asText().equals("Deployment"))
                .singleElement()
                .satisfies(deployment -> {
                    assertThat(deployment.at("/spec/replicas").asInt()).isEqualTo(3);
                    assertThat(deployment.at("/spec/template/spec/imagePullSecrets"))
                            .hasToString("[{\"name\":\"a\"},{\"name\":\"b\"}]");
                });
    }

    @ParameterizedTest
    @MethodSource("rejected")
    void rejectsInvalidValuesWithReason(Chart chart, String values, String error) {
        assertThatThrownBy(() -> chart.template("demo", "shop", values)).hasMessageContaining(error);
    }

    @ParameterizedTest
    @MethodSource("charts")
    void schemaUsesDefinitionsOfResources(Chart chart) throws IOException {
        Golden.check(ValuesSchema.file(chart), ValuesSchema.of(chart).completed());
    }

    @ParameterizedTest
    @MethodSource("charts")
    void schemaListsFieldsOfAllObjects(Chart chart) throws IOException {
        List<String> open = new ArrayList<>();
        collectOpen("", ValuesSchema.of(chart).json(), open);
        // Helm passes arbitrary global values to subcharts.
        assertThat(open).containsExactly("/properties/global");
    }

    private static void collectOpen(String path, JsonNode schema, List<String> open) {
        if (schema.path("type").asText().equals("object") && !schema.has("additionalProperties")) {
            open.add(path);
        }
        schema.properties().forEach(field -> collectOpen(path + "/" + field.getKey(), field.getValue(), open));
    }

    @ParameterizedTest
    @MethodSource("charts")
    void valuesFileHasAllDefaults(Chart chart) throws IOException {
        JsonNode values = Manifests.read(chart.folder().resolve("values.yaml")).getFirst();
        List<String> missing = new ArrayList<>();
        collectMissing("", ValuesSchema.of(chart).json(), values, missing);
        assertThat(missing).isEmpty();
    }

    private static void collectMissing(String path, JsonNode schema, JsonNode values, List<String> missing) {
        schema.path("properties").properties().forEach(field -> {
            String below = path + "/" + field.getKey();
            JsonNode value = values.path(field.getKey());
            if (value.isMissingNode()) {
                missing.add(below);
            } else {
                collectMissing(below, field.getValue(), value, missing);
            }
        });
    }
}
