package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.platform.tls.TestCertificates;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service exits with 0 after SIGTERM or SIGINT, unless its stop fails. A command with unfinished work does not. */
@Tag("ci")
@EnabledOnOs(OS.LINUX)
class ExitCodeIT {
    private final NodePorts ports = NodePorts.free(1).getFirst();
    private final HttpNode http = new HttpNode(ports, TestCluster.PATIENCE);

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"TERM, 0", "INT, 0", "HUP, 129"})
    void aNodeStops(String signal, int exitCode) throws IOException {
        try (NodeProcess node = node().start()) {
            Await.until(node::output, TestCluster.PATIENCE, http::isReady);
            node.signal(signal);
            assertThat(node.awaitEnd(TestCluster.PATIENCE)).as(node::output).isEqualTo(exitCode);
            assertThat(node.output().contains("stopping because of SIGHUP"))
                    .as(node::output)
                    .isEqualTo(signal.equals("HUP"));
        }
    }

    @Test
    void aStopWithoutItsCheckpointFails() throws IOException {
        try (NodeProcess node = node().start()) {
            Await.until(node::output, TestCluster.PATIENCE, http::isReady);
            assertThat(http.put("key", new byte[1]).statusCode()).isEqualTo(201);
            assertThat(Commands.succeeds("prlimit", "--fsize=0", "--pid=" + node.pid()))
                    .isTrue();
            node.terminate();
            assertThat(node.awaitEnd(TestCluster.PATIENCE)).as(node::output).isEqualTo(1);
        }
    }

    @Test
    void theOnlyMemberRunsWithTheCertificateOfAnotherHost() throws IOException {
        try (NodeProcess node =
                node().with(TestCertificates.OTHER_HOST.variables()).start()) {
            Await.until(node::output, TestCluster.PATIENCE, () -> node.output().contains("ready to serve"));
            assertThat(node.output()).containsOnlyOnce("is not valid for " + NodePorts.HOST);
            node.terminate();
            assertThat(node.awaitEnd(TestCluster.PATIENCE)).as(node::output).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource({"archive run DIRECTORY, 0", "follow run --source URL, 143"})
    void onlyTheArchiverSucceedsAfterSigterm(String command, int exitCode) throws IOException {
        String url = "http://" + NodePorts.HOST + ":" + ports.http();
        List<String> arguments = Stream.of((command + " --endpoints URL --timeout 5m").split(" "))
                .map(word -> word.replace("URL", url)
                        .replace("DIRECTORY", directory.resolve("archive").toString()))
                .toList();
        try (ServerSocket silent = NodePorts.occupy(ports.http());
                NodeProcess process = new NodeProcess(arguments, directory.resolve("log")).start()) {
            silent.setSoTimeout((int) TestCluster.PATIENCE.toMillis());
            try (Socket _ = silent.accept()) {
                process.terminate();
                assertThat(process.awaitEnd(TestCluster.PATIENCE))
                        .as(process::output)
                        .isEqualTo(exitCode);
            }
        }
    }

    /** A build in the background passes ignored signals on to its children, so the wrapper resets them. */
    private NodeProcess node() throws IOException {
        String line = ports.clusterLine(directory.resolve("data").toString());
        Path cluster = Files.writeString(directory.resolve("cluster.json"), "[" + line + "]");
        return new NodeProcess(
                        List.of("node", "--cluster", cluster.toString(), "--index", "0"), directory.resolve("log"))
                .wrappedBy(List.of("env", "--default-signal=HUP,INT"));
    }
}
