package dev.paxoskv.node.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.main.CommandLineRun;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes of {@code paxoskv etcd} with a file for the password of root, as the chart paxoskv-etcd starts them. */
@Tag("ci")
class RootPasswordIT {
    private static final String STATUS = "/api/v1/admin/status";
    private static final String RANGE = "{\"key\": \"YQ==\", \"serializable\": true}";

    private final List<NodePorts> ports = NodePorts.free(2);

    @TempDir
    Path directory;

    @Test
    void aClusterIsNeverOpenAndThePasswordAddsAMember() throws IOException {
        Files.writeString(directory.resolve("password"), "secret\n");
        try (NodeProcess first = start(0, "new", entry(0));
                NodeProcess second = start(1, "existing", entry(0) + "," + entry(1))) {
            Await.until(first::output, TestCluster.PATIENCE, () -> {
                assertThat(ask(0, "/v3/kv/range", RANGE)).isNotEqualTo(200);
                return get(0, "/health") == 200;
            });
            assertThat(ask(0, "/v3/kv/range", RANGE))
                    .as("a ready node asks for a user")
                    .isEqualTo(400);
            Await.until(
                    first::output, TestCluster.PATIENCE, () -> first.output().contains("ready to serve"));
            assertThat(get(0, STATUS)).isEqualTo(401);

            Await.until(second::output, TestCluster.PATIENCE, () -> get(1, STATUS) == 200);
            assertThat(get(1, "/api/v1/auth/me")).isEqualTo(503);
            for (String other : List.of("/api/v1/cluster", STATUS + "/", STATUS + "?x=1")) {
                assertThat(get(1, other)).as(other).isEqualTo(503);
            }
            assertThat(ask(1, "/api/v1/admin/bootstrap", "{}")).isEqualTo(503);
            CommandLineRun add = CommandLineRun.of(
                    "member", "add", url(1), "--endpoints", url(0), "--user", "root:secret", "--timeout", "2m");
            assertThat(add.exitCode()).as("%s", add).isZero();
            assertThat(get(1, STATUS)).isEqualTo(401);
        }
    }

    private NodeProcess start(int index, String state, String members) {
        List<String> arguments = List.of(
                "etcd",
                "--name=n" + index,
                "--data-dir=" + directory.resolve("n" + index),
                "--listen-client-urls=" + url(index),
                "--listen-peer-urls=http://127.0.0.1:" + ports.get(index).peer(),
                "--initial-cluster=" + members,
                "--initial-cluster-state=" + state,
                "--paxoskv-root-password-file=" + directory.resolve("password"));
        return new NodeProcess(arguments, directory.resolve(index + ".log")).start();
    }

    private String entry(int index) {
        return "n" + index + "=http://127.0.0.1:" + ports.get(index).peer();
    }

    private String url(int index) {
        return "http://127.0.0.1:" + ports.get(index).grpc();
    }

    private int get(int index, String path) {
        return ask(index, path, "");
    }

    /** Returns the status of a request without a login, which is a POST if it has a body; 0 without an answer. */
    private int ask(int index, String path, String body) {
        try {
            HttpURLConnection connection =
                    (HttpURLConnection) URI.create(url(index) + path).toURL().openConnection();
            try {
                connection.setReadTimeout((int) TestCluster.PATIENCE.toMillis());
                if (!body.isEmpty()) {
                    connection.setDoOutput(true);
                    connection.getOutputStream().write(body.getBytes(UTF_8));
                }
                return connection.getResponseCode();
            } finally {
                connection.disconnect();
            }
        } catch (IOException _) {
            return 0;
        }
    }
}
