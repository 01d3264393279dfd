package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.main.CommandLineRun;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A real node whose host allows few open files, stops reading its log, and then deletes its files. */
@Tag("ci")
@EnabledOnOs(OS.LINUX)
class HostFaultsIT {
    private static final int OPEN_FILES = 512;

    private final NodePorts ports = NodePorts.free(1).getFirst();
    private final HttpNode http = new HttpNode(ports, TestCluster.PATIENCE);

    @TempDir
    Path directory;

    @Test
    void onlyAnAdministratorWhoAsksForItRescuesTheDataAndTheNodeStillStops() throws IOException {
        Path data = directory.resolve("data");
        String pipe = directory.resolve("pipe").toString();
        List<String> wrapper =
                List.of("sh", "-c", "ulimit -n " + OPEN_FILES + " && mkfifo \"$0\" && exec \"$@\" 1<>\"$0\"", pipe);
        try (TestCluster cluster = TestCluster.in(directory).data(_ -> data).build(List.of(ports))) {
            NodeProcess node = cluster.member(0).process().wrappedBy(wrapper);
            cluster.start();
            assertThat(http.put("key", new byte[100_000]).statusCode()).isEqualTo(201);
            assertClientsLeaveDescriptors(node);
            enableLogins();
            assertThat(Commands.succeeds("dd", "if=/dev/zero", "of=" + pipe, "bs=1", "oflag=nonblock"))
                    .as("fails when the pipe is full")
                    .isFalse();

            // the node can rename or create a file in the middle of an attempt
            Await.until(
                    "the directory is deleted",
                    TestCluster.PATIENCE,
                    () -> Commands.succeeds("rm", "-rf", data.toString()));
            Await.until(
                    "the node is out",
                    TestCluster.PATIENCE,
                    () -> http.text("/q/metrics").orElse("").matches("(?s).*\"files_missing\",?} 1.*"));

            assertThat(http.isReady()).isFalse();
            assertThat(http.text("/health?serializable=true")).isPresent();
            assertThat(http.text("/livez")).contains("ok\n");
            assertRescueNeedsAnAdministratorAndTheOption();
            node.terminate();
            assertThat(node.awaitEnd(TestCluster.PATIENCE)).isZero();
        }
    }

    private void assertClientsLeaveDescriptors(NodeProcess node) throws IOException {
        List<Socket> clients = new ArrayList<>();
        try {
            while (clients.size() < OPEN_FILES) {
                clients.add(new Socket(
                        InetAddress.getLoopbackAddress(), clients.size() % 2 == 0 ? ports.http() : ports.grpc()));
            }
            for (Socket refused : clients.subList(OPEN_FILES - 2, OPEN_FILES)) {
                refused.setSoTimeout((int) TestCluster.PATIENCE.toMillis());
                assertThat(refused.getInputStream().read()).isEqualTo(-1);
            }
            try (Stream<Path> open = Files.list(Path.of("/proc/" + node.pid() + "/fd"))) {
                assertThat(open.count()).isLessThan(OPEN_FILES - 64);
            }
        } finally {
            for (Socket client : clients) {
                client.close();
            }
        }
    }

    private void enableLogins() {
        CheapLogins.addUser(ports, false, "root", "secret");
        CheapLogins.addUser(ports, false, "guest", "secret");
        assertThat(run("user", "grant-role", "root", "root").exitCode()).isZero();
        assertThat(run("auth", "enable").exitCode()).isZero();
    }

    private void assertRescueNeedsAnAdministratorAndTheOption() {
        String file = directory.resolve("snapshot").toString();
        assertThat(run("snapshot", "save", file, "--user=root:secret").errors()).contains("was deleted", "--rescue");
        for (String user : List.of("--user=guest:secret", "--user=root:wrong")) {
            assertThat(run("snapshot", "save", file, "--rescue", user).exitCode())
                    .isNotZero();
        }
        assertThat(run("snapshot", "save", file, "--rescue").exitCode()).isNotZero();
        assertThat(Path.of(file)).doesNotExist();

        CommandLineRun saved = run("snapshot", "save", file, "--rescue", "--user=root:secret", "-o", "json");
        assertThat(saved.text()).as(saved.errors()).contains("\"revision\":\"2\"", "\"keys\":\"1\"");
    }

    private CommandLineRun run(String... arguments) {
        return CommandLineRun.of(Stream.concat(Stream.of(arguments), Stream.of("--endpoints", http.url()))
                .toArray(String[]::new));
    }
}
