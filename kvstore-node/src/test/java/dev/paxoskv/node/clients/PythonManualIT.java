package dev.paxoskv.node.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.cluster.Member;
import dev.paxoskv.node.cluster.TestCluster;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the code in the manual of the Python client, and its recipes, against a node. */
@Tag("full")
class PythonManualIT {
    @TempDir
    Path directory;

    @Test
    void theCodeDoesWhatTheManualSays() throws Exception {
        assumeTrue(PythonClientTest.isPythonPresent(directory), "skipped: no python3 of 3.15 or later on the PATH");
        try (TestCluster cluster = new TestCluster(1, directory)) {
            Member node = cluster.start().awaitLeader();
            String endpoint = node.ports().host() + ":" + node.ports().http();

            PythonClientTest.Run run = PythonClientTest.python(
                    directory, Map.of("TEST_ENDPOINTS", endpoint), "-B", "-m", "unittest", "test_manual");

            assertThat(run.exitCode()).as(run.output()).isZero();
            assertThat(run.output()).doesNotContain("skipped");
        }
    }
}
