package dev.paxoskv.operator.api.v1alpha1;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which archives and restores from them the API server accepts, and the errors for invalid ones. */
class ArchiveDefinitionsTest {

    private static final CustomResourceDefinition CLUSTER = ResourceDefinitions.of(PaxosKVCluster.class);

    private static List<String> problems(String field) throws IOException {
        return Admission.problems(CLUSTER, resource(field), null);
    }

    private static JsonNode resource(String field) throws IOException {
        String resource = "{metadata: {name: demo}, spec: {version: 1.0.0, storage: {size: 1Gi}, " + field + "}}";
        return new YAMLMapper().readTree(resource);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        claimName: a                      | claimName: a, encryptionSecret: k               | 1
        claimName: a, directory: b        | claimName: a, directory: b, encryptionSecret: k | 1
        claimName: a, encryptionSecret: k | claimName: a                                    | 1
        claimName: a                      | claimName: a, directory: b, encryptionSecret: k | 0
        claimName: a, directory: b        | claimName: a, directory: c, encryptionSecret: k | 0
        claimName: a, encryptionSecret: k | claimName: a, encryptionSecret: l               | 0
        """)
    void encryptionStartsInAnotherDirectory(String before, String after, int errors) throws IOException {
        String field = "archive: {destination: {%s}}";
        assertThat(Admission.problems(CLUSTER, resource(field.formatted(after)), resource(field.formatted(before))))
                .hasSize(errors)
                .allMatch(error -> error.contains("also change destination.directory"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "archive: {destination: {claimName: a}}",
                "archive: {destination: {s3: {bucket: safe}, directory: a/b}, retention: 30d, snapshotInterval: 90m}",
                "archive: {destination: {claimName: a}, retention: 9999d, snapshotInterval: 60s}",
                "bootstrap: {archive: {source: {claimName: a}}}",
                "bootstrap: {archive: {source: {claimName: a}, revision: 5000000000, clusterId: 00000000000000c1}}",
                "bootstrap: {archive: {source: {claimName: a}, time: '2026-01-31T10:41:00.123Z'}}",
                "bootstrap: {archive: {source: {claimName: a}, time: '2026-01-31 10:41:00Z'}}",
                "bootstrap: {archive: {source: {claimName: a}, time: '2026-01-31T10:41:00+01:00'}}"
            })
    void accepts(String field) throws IOException {
        assertThat(problems(field)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        archive: {}                                                                   | destination: is required
        archive: {destination: {}}                                                    | set either claimName or s3
        archive: {destination: {claimName: a, directory: ../b}}                       | directory: does not match
        archive: {destination: {claimName: a}, retention: 0d}                         | retention: does not match
        archive: {destination: {claimName: a}, snapshotInterval: 59s}                 | must be from 1m to 9999d
        archive: {destination: {claimName: a}, retention: 99999d}                     | must be from 1m to 9999d
        archive: {destination: {claimName: a}, verification: {schedule: daily}}       | schedule: does not match
        bootstrap: {archive: {}}                                                      | source: is required
        bootstrap: {archive: {source: {claimName: a}, time: '-5m'}}                   | time: does not match
        bootstrap: {archive: {source: {claimName: a}, time: '2026-01-31T10:41:00'}}   | time: does not match
        bootstrap: {archive: {source: {claimName: a}, time: '2026-31-01T10:41:00Z'}}  | time: does not match
        bootstrap: {archive: {source: {claimName: a}, revision: 0}}                   | revision: is less than
        bootstrap: {archive: {source: {claimName: a}, clusterId: demo}}               | clusterId: does not match
        bootstrap: {archive: {source: {claimName: a}, revision: 1, time: '2026-01-31T10:41:00Z'}} | time or revision, not both
        bootstrap: {archive: {source: {claimName: a}}, restore: {claimName: a, path: b}}          | restore or archive, not both
        """)
    void rejects(String field, String error) throws IOException {
        assertThat(problems(field)).singleElement().asString().contains(error);
    }
}
