package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** The launcher uses the AOT caches that {@link PackagedProgram} creates with the script of the image build. */
@DisabledIfEnvironmentVariable(named = NativeExecutable.VARIABLE, matches = ".+")
@Tag("ci")
class AotCacheIT {
    private final NodePorts ports = NodePorts.free(1).getFirst();

    @TempDir
    Path directory;

    /** With {@code AOTMode=on}, the JVM exits immediately if the cache does not match. */
    @Test
    void nodeStartsWithCache() {
        List<String> arguments = List.of(
                "node",
                "--data",
                directory.resolve("data").toString(),
                "--peer-addr",
                NodePorts.HOST + ":" + ports.peer(),
                "--http-addr",
                NodePorts.HOST + ":" + ports.http(),
                "--grpc-addr",
                NodePorts.HOST + ":" + ports.grpc());
        try (NodeProcess node = new NodeProcess(arguments, directory.resolve("node.log"))
                .with("PAXOSKV_JAVA_OPTS", "-Xmx300m -XX:AOTMode=on")) {
            node.start();
            HttpNode http = new HttpNode(ports, HttpNode.TIMEOUT);
            node.await("the node is ready", http::isReady);
            assertThat(http.nextToken()).isEqualTo(new Answer.Done<>(2L));
            node.terminate();
            assertThat(node.awaitEnd(TestCluster.PATIENCE)).isZero();
        }
    }

    /** It reads the names of the node's settings, which needs more libraries than a client command has. */
    @Test
    void localChecksVariablesBesideTheCaches() {
        List<String> arguments =
                List.of("local", "--data", directory.resolve("data").toString());
        try (NodeProcess command =
                new NodeProcess(arguments, directory.resolve("local.log")).with("PAXOSKV_JOIN", "true")) {
            int exitCode = command.start().awaitEnd(TestCluster.PATIENCE);

            assertThat(command.output()).contains("did you mean PAXOSKV_CLUSTER_MODE=join?");
            assertThat(exitCode).isEqualTo(2);
        }
    }

    @Test
    void clientCommandStartsWithCache() {
        try (NodeProcess command = new NodeProcess(List.of("get", "--help"), directory.resolve("get.log"))
                .with("PAXOSKV_JAVA_OPTS", "-XX:AOTMode=on -Xlog:class+load")) {
            int exitCode = command.start().awaitEnd(TestCluster.PATIENCE);

            assertThat(command.output()).contains("dev.paxoskv.node.main.PaxosKv source: shared objects file");
            assertThat(exitCode).isZero();
        }
    }

    @Test
    void warningsOfTheJvmStayOutOfTheResult() throws Exception {
        ProcessBuilder builder = new ProcessBuilder("../deploy/local/paxoskv", "version");
        builder.environment().put("PAXOSKV_JAVA_OPTS", "-XX:AOTCache=" + directory.resolve("missing.aot"));
        Path result = directory.resolve("result");
        Path errors = directory.resolve("errors");
        builder.redirectOutput(result.toFile()).redirectError(errors.toFile());

        assertThat(builder.start().waitFor(TestCluster.PATIENCE)).isTrue();

        assertThat(result).content().startsWith("paxoskv ").hasLineCount(1);
        assertThat(errors).content().contains("AOT cache");
    }
}
