package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.data.kubernetes.Examples;
import dev.paxoskv.node.main.CommandLineRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code --decode} shows each object as a real API server does, which is what {@code kubectl get -o json} prints.
 *
 * <p>The test writes some objects to {@code target/recorded.jsonl}. {@code KubernetesObjectTest} checks a copy of that
 * file without an API server.
 */
@Tag("full")
@Timeout(900)
class KubernetesObjectsIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String ENCRYPTION = """
            {"apiVersion": "apiserver.config.k8s.io/v1", "kind": "EncryptionConfiguration", "resources": [
              {"resources": ["limitranges"], "providers": [{"aescbc": {"keys": [{"name": "first", "secret": "%s"}]}}]}]}
            """.formatted(Examples.base64("0123456789abcdef"));

    @TempDir
    Path directory;

    private String endpoint = "";

    @Test
    void showsWhatTheApiServerShows() throws Exception {
        assumeTrue(KubeApiServer.isInstalled(), "the program kube-apiserver is not installed");
        try (TestCluster cluster = new TestCluster(1, directory.resolve("store")).start();
                KubeApiServer server = new KubeApiServer(
                        List.of(cluster.member(0).ports()),
                        directory.resolve("kube"),
                        "--feature-gates=CBORServingAndStorage=true",
                        "--encryption-provider-config=" + Files.writeString(directory.resolve("keys"), ENCRYPTION))) {
            endpoint = cluster.member(0).http().url();
            server.awaitReady();
            List<String> created = new ArrayList<>();
            for (String line : Files.readAllLines(Path.of("src/test/resources/kubernetes/objects.jsonl"))) {
                JsonNode object = JSON.readTree(line);
                Await.until(
                        () -> "the kind is served: " + line,
                        TestCluster.PATIENCE,
                        () -> !collection(server, object).isEmpty());
                server.send("POST", collection(server, object), line);
                created.add(nameOf(object));
            }

            // One is encrypted, and the other is stored in an API version that is not served.
            created.removeAll(List.of("LimitRange sealed", "CustomResourceDefinition widgets.example.com"));
            assertThat(compareAll(server, created)).containsAll(created);
            assertThat(paxoskv("get", "/registry/limitranges/shop/sealed", "--decode")
                            .text())
                    .isEqualTo("# the API server has encrypted this object: k8s:enc:aescbc:v1:first:\n");
            assertThat(paxoskv("get", "--prefix", "/registry/", "--decode").text())
                    .contains("password: (hidden)", "kind: CustomResourceDefinition", "plural: widgets")
                    .doesNotContain("hunter2", Examples.base64("hunter2"), "cannot decode");
        }
    }

    /** Returns the objects that were compared, and records those of this test. */
    private List<String> compareAll(KubeApiServer server, List<String> created) throws Exception {
        SoftAssertions softly = new SoftAssertions();
        List<String> compared = new ArrayList<>();
        List<String> recorded = new ArrayList<>();
        for (String line : paxoskv("get", "--prefix", "/registry/", "--show-secrets", "-o", "json")
                .text()
                .lines()
                .toList()) {
            JsonNode entry = JSON.readTree(line);
            JsonNode object = entry.path("object");
            String collection = object.isMissingNode() ? "" : collection(server, object);
            if (collection.isEmpty()) {
                continue; // encrypted, or internal such as a RangeAllocation
            }
            JsonNode shown = JSON.readTree(server.attempt(
                            "GET",
                            collection + "/" + object.at("/metadata/name").asText(),
                            "")
                    .body());
            if (entry.get("mod_revision").equals(((ObjectNode) shown.get("metadata")).remove("resourceVersion"))) {
                removeWhatIsAddedOnRead(shown);
                softly.assertThat(object).as(nameOf(object)).isEqualTo(shown);
                compared.add(nameOf(object));
                if (created.contains(nameOf(object))
                        && object.at("/metadata/namespace").asText("shop").equals("shop")) {
                    byte[] stored = paxoskv(
                                    "get",
                                    entry.get("key").asText(),
                                    "--revision",
                                    entry.get("mod_revision").asText())
                            .output();
                    recorded.add(JSON.createObjectNode()
                            .put("stored", stored)
                            .set("shown", shown)
                            .toString());
                }
            }
        }
        Files.write(Path.of("target/recorded.jsonl"), recorded);
        softly.assertAll();
        return compared;
    }

    /** The API server does not store these fields. */
    private static void removeWhatIsAddedOnRead(JsonNode shown) {
        if (shown.get("kind").asText().equals("PersistentVolumeClaim")) {
            shown.withObjectProperty("status").remove("phase");
        }
        for (JsonNode template : shown.at("/spec/volumeClaimTemplates")) {
            ((ObjectNode) template).remove(List.of("apiVersion", "kind"));
        }
    }

    private static String nameOf(JsonNode object) {
        return object.get("kind").asText() + " " + object.at("/metadata/name").asText();
    }

    /** Returns the path of an object's collection; empty if its kind is not served. */
    private static String collection(KubeApiServer server, JsonNode object) {
        String version = object.get("apiVersion").asText();
        String group = (version.contains("/") ? "/apis/" : "/api/") + version;
        String namespace = object.at("/metadata/namespace").asText();
        try {
            HttpResponse<String> discovery = server.attempt("GET", group, "");
            return JSON.readTree(discovery.statusCode() == 200 ? discovery.body() : "{}")
                    .path("resources")
                    .valueStream()
                    .filter(resource -> resource.get("kind").equals(object.get("kind")))
                    .map(resource -> resource.get("name").asText())
                    .filter(name -> !name.contains("/"))
                    .findFirst()
                    .map(name -> group + (namespace.isEmpty() ? "" : "/namespaces/" + namespace) + "/" + name)
                    .orElse("");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException _) {
            throw new CancellationException("interrupted");
        }
    }

    private CommandLineRun paxoskv(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--endpoints", endpoint));
        CommandLineRun run = CommandLineRun.of(all.toArray(String[]::new));
        assertThat(run.exitCode()).as(run.errors()).isZero();
        return run;
    }
}
