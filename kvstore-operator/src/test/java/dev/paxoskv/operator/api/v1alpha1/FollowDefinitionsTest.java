package dev.paxoskv.operator.api.v1alpha1;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FollowDefinitionsTest {
    private static final CustomResourceDefinition CLUSTER = ResourceDefinitions.of(PaxosKVCluster.class);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            services: [e], password: $            | tls: {}                     | ''
            services: [e.shop], password: $       | tls: {}                     | without a namespace
            services: [e], password: $            | tls: {mode: Disabled}       | allowPlaintext
            services: [e]                         | tls: {}                     | set networkPolicy
            services: [e]                         | networkPolicy: {}           | ''
            services: [e], ca: $, cert: $, key: $ | tls: {}                     | set tls.clientCertAuth
            services: [e], ca: $, cert: $, key: $ | tls: {clientCertAuth: true} | ''
            services: [e], ca: $, cert: $         | tls: {clientCertAuth: true} | need each other
            """)
    void rejectsOnlyWhatCannotWorkOrOpensTheData(String follow, String more, String cause) throws IOException {
        JsonNode resource = new YAMLMapper()
                .readTree("{metadata: {name: demo}, spec: {version: 1.0.0, storage: {size: 1Gi}, " + more
                        + ", bootstrap: {follow: {statefulSet: e, " + follow.replace("$", "{name: a, key: b}")
                        + "}}}}");

        assertThat(Admission.problems(CLUSTER, resource, null))
                .hasSize(cause.isEmpty() ? 0 : 1)
                .allMatch(problem -> problem.contains(cause));
    }
}
