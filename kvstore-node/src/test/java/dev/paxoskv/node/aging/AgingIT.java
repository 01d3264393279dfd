package dev.paxoskv.node.aging;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cluster.PackagedProgram;
import dev.paxoskv.node.cluster.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A short aging check with the Java clients. {@code src/bench/aging-check} is the long one. */
@Tag("ci")
class AgingIT {
    @Test
    void nodesReleaseAllThatInterruptedCallsTake(@TempDir Path directory) throws IOException {
        try (AgedCluster cluster = new AgedCluster(directory, PackagedProgram.LAUNCHER, "-XX:TieredStopAtLevel=1")) {
            cluster.start();
            try (Clients clients = new Clients(cluster, null)) {
                AgingCheck check = new AgingCheck(cluster, clients, TestCluster.PATIENCE);

                // large answers are too rare for a short run, so they get a phase of their own
                assertThat(check.run(new Work(1000, 60, 1, ""), new Work(60, 20, 2, "large-")))
                        .isEmpty();
            }
        }
    }
}
