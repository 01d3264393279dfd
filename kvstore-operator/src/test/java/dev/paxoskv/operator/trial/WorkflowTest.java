package dev.paxoskv.operator.trial;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.File;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Finds mistakes in the workflow that would not let it fail. */
class WorkflowTest {
    private final JsonNode jobs;

    WorkflowTest() throws IOException {
        jobs = new YAMLMapper()
                .readTree(new File("../.github/workflows/ci.yaml"))
                .path("jobs");
    }

    @Test
    void publishesOnlyAfterAllOtherJobs() {
        assertThat(jobs.at("/publish/needs").valueStream().map(JsonNode::asText))
                .containsExactlyInAnyOrderElementsOf(jobs.propertyStream()
                        .map(Map.Entry::getKey)
                        .filter(name -> !name.equals("publish"))
                        .toList());
    }

    /** Otherwise, the tests of faults and of upgrades are skipped. */
    @Test
    void partsRunAsRootWithTheWholeHistory() {
        assertThat(jobs.valueStream().map(JsonNode::toString).filter(job -> job.contains(".ci/run --part ")))
                .hasSize(2)
                .allSatisfy(job -> assertThat(job).contains("\"fetch-depth\":0", ".ci/as-root "));
    }
}
