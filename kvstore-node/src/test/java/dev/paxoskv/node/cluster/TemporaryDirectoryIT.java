package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class TemporaryDirectoryIT {
    @Test
    void aNodeNeedsNone(@TempDir Path directory) {
        assumeTrue(
                Commands.succeeds("curl", "-V") && Files.exists(Path.of("/proc/self/maps")),
                "skipped: needs curl and Linux");
        try (TestCluster cluster = new TestCluster(1, directory)) {
            Path belowAFile = cluster.clusterFile().resolve("tmp");
            NodeProcess node = cluster.member(0)
                    .process()
                    .with("PAXOSKV_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Djava.io.tmpdir=" + belowAFile)
                    .start();
            node.await("it serves", () -> node.output().contains("ready to serve client"));

            for (String path : List.of("/ui/", "/q/openapi", "/api/v1/kv")) {
                assertThat(Curl.ask(cluster.member(0).http().url() + path))
                        .as(node.output())
                        .endsWith(" 200");
            }
            assertThat(Path.of("/proc/" + node.pid() + "/maps")).content().contains("native_epoll");
        }
    }
}
