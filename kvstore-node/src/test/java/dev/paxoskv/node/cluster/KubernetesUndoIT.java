package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.main.CommandLineRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Deletes the ConfigMaps of a namespace, compacts, and brings them back from the archive while the API server runs. */
@Tag("full")
@Timeout(900)
class KubernetesUndoIT {
    private static final int OBJECTS = 30;
    private static final String PREFIX = "/registry/configmaps/shop/";
    private static final String MAPS = "/api/v1/namespaces/shop/configmaps";
    private static final String OTHER_MAPS = "/api/v1/namespaces/shop-2/configmaps";

    @TempDir
    Path directory;

    private String endpoint = "";

    @Test
    void bringsBackDeletedConfigMaps() throws Exception {
        assumeTrue(KubeApiServer.isInstalled(), "the program kube-apiserver is not installed");
        String archive = directory.resolve("archive").toString();
        try (TestCluster cluster = TestCluster.in(directory.resolve("store"))
                        .with("PAXOSKV_UNDO_RETENTION", "0")
                        .build(1)
                        .start();
                NodeProcess archiver = archiver(cluster.member(0), archive);
                KubeApiServer server = new KubeApiServer(cluster.member(0).ports(), directory.resolve("kube"))) {
            server.awaitReady();
            archiver.await(
                    "the archiver keeps up",
                    () -> CommandLineRun.of("archive", "status", archive).exitCode() == 0);
            createObjects(server);
            List<JsonNode> before = withoutVersions(server.send("GET", MAPS, ""));

            server.send("DELETE", MAPS, "");
            server.send("POST", OTHER_MAPS, configMap("written-later"));
            JsonNode emptied = server.send("GET", MAPS, "");
            assertThat(emptied.path("items")).isEmpty();
            String now = emptied.at("/metadata/resourceVersion").asText();
            assertThat(paxoskv("compact", now).exitCode()).isZero();
            archiver.await(
                    "the archiver keeps up",
                    () -> log(archive, "/registry/configmaps/").contains("written-later"));

            String good = revisionBeforeTheFirstDelete(archive);
            assertThat(paxoskv("revert", "--prefix", PREFIX, "--to", good, "--yes")
                            .errors())
                    .contains("Add --archive");
            try (NodeProcess revert =
                    process("revert", "--prefix", PREFIX, "--to", good, "--yes", "--archive", archive)) {
                assertThat(revert.awaitEnd(TestCluster.PATIENCE))
                        .as(revert.output())
                        .isZero();
                assertThat(revert.output()).contains("reading the archive", "reverted " + OBJECTS + " keys");
            }

            assertThat(withoutVersions(server.send("GET", MAPS, "")))
                    .hasSize(OBJECTS)
                    .isEqualTo(before);
            assertThat(server.watch(MAPS, now, OBJECTS)).hasSize(OBJECTS).containsOnly("ADDED");
            assertThat(server.send("GET", OTHER_MAPS, "").path("items")).hasSize(1);
            ObjectNode restored = (ObjectNode) server.send("GET", MAPS + "/map-0", "");
            restored.withObject("/data").put("name", "updated");
            assertThat(server.send("PUT", MAPS + "/map-0", restored.toString())
                            .at("/data/name")
                            .asText())
                    .isEqualTo("updated");
        }
    }

    private NodeProcess archiver(Member node, String archive) {
        endpoint = node.ports().host() + ":" + node.ports().http();
        return process("archive", "run", archive);
    }

    private static void createObjects(KubeApiServer server) throws IOException, InterruptedException {
        for (String namespace : List.of("shop", "shop-2")) {
            server.send("POST", "/api/v1/namespaces", "{\"metadata\": {\"name\": \"" + namespace + "\"}}");
        }
        for (int i = 0; i < OBJECTS; i++) {
            server.send("POST", MAPS, configMap("map-" + i));
        }
    }

    private static String configMap(String name) {
        ObjectNode map = OutputJson.object();
        map.putObject("metadata").put("name", name);
        map.putObject("data").put("name", name);
        return map.toString();
    }

    /** All else of an object must come back, such as its UID. */
    private static List<JsonNode> withoutVersions(JsonNode list) {
        list.path("items").forEach(item -> item.withObject("/metadata").remove("resourceVersion"));
        return list.path("items").valueStream().toList();
    }

    private static String log(String archive, String prefix) {
        return CommandLineRun.of("archive", "log", archive, "--prefix", prefix).text();
    }

    private static String revisionBeforeTheFirstDelete(String archive) {
        String[] first = log(archive, PREFIX)
                .lines()
                .map(line -> line.split("\t", -1))
                .filter(fields -> fields[4].equals("delete"))
                .findFirst()
                .orElseThrow();
        return Long.toString(Long.parseLong(first[1]) - 1);
    }

    private List<String> connected(String... arguments) {
        return Stream.concat(Stream.of(arguments), Stream.of("--endpoints", endpoint, "--timeout", "2m"))
                .toList();
    }

    private CommandLineRun paxoskv(String... arguments) {
        return CommandLineRun.of(connected(arguments).toArray(String[]::new));
    }

    private NodeProcess process(String... arguments) {
        return new NodeProcess(connected(arguments), directory.resolve(arguments[0] + ".log")).start();
    }
}
