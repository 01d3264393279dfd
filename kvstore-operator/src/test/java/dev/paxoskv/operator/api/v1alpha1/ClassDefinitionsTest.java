package dev.paxoskv.operator.api.v1alpha1;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClassDefinitionsTest {

    private static final CustomResourceDefinition CLUSTER = ResourceDefinitions.of(PaxosKVCluster.class);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {name: a, users: [u], maxBytesPerSecond: 10Mi}, {name: b, prefixes: [p]} | ''
        {name: a, users: []}                                                     | a user, a role or a prefix
        {name: a, users: [u]}, {name: a, roles: [r]}                             | the same name
        {name: default, users: [u]}                                              | use another one
        {name: A, users: [u]}                                                    | name: does not match
        {name: a, users: [u], weight: 0}                                         | weight: is less than
        {name: a, users: [u], maxBytesPerSecond: 10m}                            | maxBytesPerSecond: does not match
        """)
    void rejectsOnlyInvalidClasses(String classes, String cause) throws IOException {
        JsonNode resource = new YAMLMapper()
                .readTree("{metadata: {name: demo}, spec: {version: 1.0.0, storage: {size: 1Gi}, classes: [" + classes
                        + "]}}");
        assertThat(Admission.problems(CLUSTER, resource, null))
                .hasSize(cause.isEmpty() ? 0 : 1)
                .allMatch(problem -> problem.contains(cause));
    }
}
