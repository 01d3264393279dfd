package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class TemporaryDirectoryIT {
    @Test
    void aNodeNeedsNone(@TempDir Path directory) throws IOException {
        assumeTrue(
                Commands.succeeds("curl", "-V") && Files.exists(Path.of("/proc/self/maps")),
                "skipped: needs curl and Linux");
        NodePorts ports = NodePorts.free(1).getFirst();
        Path cluster = Files.writeString(
                directory.resolve("cluster.json"),
                "[" + ports.clusterLine(directory.resolve("n1").toString()) + "]");
        List<String> arguments = List.of("node", "--cluster", cluster.toString(), "--index", "0");
        String belowAFile = "-XX:TieredStopAtLevel=1 -Djava.io.tmpdir=" + cluster.resolve("tmp");

        try (NodeProcess node = new NodeProcess(arguments, directory.resolve("log"))
                .with("PAXOSKV_JAVA_OPTS", belowAFile)
                .start()) {
            Await.until(
                    node::output,
                    TestCluster.PATIENCE,
                    () -> !node.isAlive() || node.output().contains("ready to serve client"));

            for (String path : List.of("/ui/", "/q/openapi", "/api/v1/kv")) {
                assertThat(Curl.ask("http://" + NodePorts.HOST + ":" + ports.http() + path))
                        .as(node.output())
                        .endsWith(" 200");
            }
            assertThat(Path.of("/proc/" + node.pid() + "/maps")).content().contains("native_epoll");
        }
    }
}
