package dev.paxoskv.operator.api.v1alpha1;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sets each field of each schema to extreme and random values of its type. It ignores patterns, bounds and rules, so it also
 * covers what older definitions admit.
 */
@Tag("ci")
class AdmittedValuesTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final KubernetesSerialization CLIENT = new KubernetesSerialization();
    private static final String LETTERS = "0019.+-eEGiKm x";

    private final Random random = new Random(1);

    /** A document with one value, and the path of this value. */
    private record Sample(String path, Object document) {}

    @ParameterizedTest
    @ValueSource(classes = {PaxosKVCluster.class, PaxosKVBackup.class, PaxosKVBackupSchedule.class})
    void readsValueOrNamesItsField(Class<? extends TolerantResource<?, ?>> kind) throws IOException {
        JSONSchemaProps schema = ResourceDefinitions.of(kind)
                .getSpec()
                .getVersions()
                .getFirst()
                .getSchema()
                .getOpenAPIV3Schema();
        List<Sample> samples = samples(schema);
        int unreadable = 0;
        for (Sample sample : samples) {
            String text = JSON.writeValueAsString(sample.document());
            JsonNode given = JSON.readTree(text);
            String part = given.fieldNames().next();
            TolerantResource<?, ?> read = CLIENT.clone(CLIENT.unmarshal(text, kind));
            Object value = part.equals("spec") ? read.getSpec() : read.getStatus();
            assertThat(value == null).as(text).isEqualTo(read.problem().isPresent());
            if (value == null) {
                unreadable++;
                assertThat("." + read.problem().orElseThrow()).startsWith(sample.path() + " has an invalid value");
                assertThat(JSON.readTree(CLIENT.asJson(read)).get(part)).isEqualTo(given.get(part));
            }
        }
        assertThat(unreadable).isBetween(1, samples.size() / 4);
    }

    private List<Sample> samples(JSONSchemaProps schema) {
        List<Sample> samples = new ArrayList<>();
        schema.getProperties().forEach((name, field) -> samples.addAll(inField(name, field)));
        if (schema.getAdditionalProperties() != null) {
            samples.addAll(inField("key", schema.getAdditionalProperties().getSchema()));
        }
        if (schema.getItems() != null) {
            samples(schema.getItems().getSchema())
                    .forEach(item -> samples.add(new Sample("[0]" + item.path(), List.of(item.document()))));
        }
        if (Boolean.TRUE.equals(schema.getXKubernetesPreserveUnknownFields())) {
            samples.add(new Sample("", Map.of(word(), List.of(word(), random.nextDouble()))));
        }
        schema.getAnyOf().forEach(choice -> samples.addAll(samples(choice)));
        schema.getEnum().forEach(value -> samples.add(new Sample("", value)));
        scalars(String.valueOf(schema.getType())).forEach(value -> samples.add(new Sample("", value)));
        return samples;
    }

    private List<Sample> inField(String name, JSONSchemaProps schema) {
        return samples(schema).stream()
                .map(below -> new Sample("." + name + below.path(), Map.of(name, below.document())))
                .toList();
    }

    private List<Object> scalars(String type) {
        return switch (type) {
            case "string" -> List.of("", " ", "1Gi", "1e3Gi", word(), word(), word());
            case "integer" -> List.of(0, -1, Integer.MAX_VALUE, 1L << 31, Long.MIN_VALUE, random.nextLong());
            case "boolean" -> List.of(true, false);
            default -> List.of();
        };
    }

    private String word() {
        StringBuilder word = new StringBuilder();
        random.ints(random.nextInt(1, 8), 0, LETTERS.length()).forEach(index -> word.append(LETTERS.charAt(index)));
        return word.toString();
    }
}
