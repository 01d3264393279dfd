package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.main.CommandLineRun;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The API server uses every endpoint that accepts connections, and does not repeat writes. */
@Tag("full")
@Timeout(900)
class KubernetesRemovedMemberIT {
    private static final int OBJECTS = 60;
    private static final String MAPS = "/api/v1/namespaces/shop/configmaps";

    @Test
    void noCreateFailsWhileARemovedMemberRuns(@TempDir Path directory) throws Exception {
        assumeTrue(KubeApiServer.isInstalled(), "the program kube-apiserver is not installed");
        try (TestCluster cluster = new TestCluster(3, directory.resolve("store")).start();
                KubeApiServer server = new KubeApiServer(
                        cluster.members().stream().map(Member::ports).toList(), directory.resolve("kube"))) {
            server.awaitReady();
            server.send("POST", "/api/v1/namespaces", named("shop"));
            create(server, "before");
            String version =
                    server.send("GET", MAPS, "").at("/metadata/resourceVersion").asText();
            Member removed = cluster.member(0);

            CommandLineRun removal = CommandLineRun.of(
                    "member",
                    "remove",
                    removed.name(),
                    "--endpoints",
                    cluster.member(1).http().url());
            assertThat(removal.exitCode()).as(removal.errors()).isZero();
            awaitRemoved(removed);
            create(server, "removed");

            assertThat(removed.process().isAlive()).isTrue();
            removed.process().kill();
            removed.process().start();
            awaitRemoved(removed);
            create(server, "restarted");

            assertThat(removed.process().isAlive()).isTrue();
            assertThat(server.send("GET", MAPS, "").path("items")).hasSize(3 * OBJECTS);
            assertThat(server.watch(MAPS, version, 2 * OBJECTS))
                    .hasSize(2 * OBJECTS)
                    .containsOnly("ADDED");
        }
    }

    private static void awaitRemoved(Member node) {
        Await.until(
                () -> "the node knows of its removal:\n" + node.process().output(),
                TestCluster.PATIENCE,
                () -> node.http().status().path("state").asText().equals("removed"));
    }

    private static void create(KubeApiServer server, String prefix) throws IOException, InterruptedException {
        for (int i = 0; i < OBJECTS; i++) {
            server.send("POST", MAPS, named(prefix + "-" + i));
        }
    }

    private static String named(String name) {
        return "{\"metadata\": {\"name\": \"" + name + "\"}}";
    }
}
