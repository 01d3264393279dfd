package dev.paxoskv.node.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paxoskv.node.cluster.Commands;
import dev.paxoskv.node.cluster.PackagedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code firewall.py}, which puts the kernel's firewall between all our clients and their servers. */
@Tag("full")
class FirewallIT {
    private static final Path SCRIPT =
            Path.of("src/test/resources/clients/firewall.py").toAbsolutePath();
    private static final String TOOLS =
            "ip link set lo up && nft list ruleset && python3 -V && etcd --version && etcdctl version && weed version";

    @Test
    void clientsFollowerAndArchiverWorkBehindAFirewallThatForgetsConnections(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException, InterruptedException {
        assumeTrue(
                Commands.succeeds(Commands.isolated("sh", "-c", TOOLS)),
                "skipped: needs network namespaces, ip, nft, python3, etcd, etcdctl and weed");
        Map<String, List<String>> applications = Stream.of(Application.Language.values())
                .map(Program::of)
                .collect(Collectors.toMap(Program::name, Program::command));
        Path log = directory.resolve("log");
        ProcessBuilder builder = new ProcessBuilder(Commands.isolated(
                        "python3",
                        SCRIPT.toString(),
                        PackagedProgram.LAUNCHER.toString(),
                        new ObjectMapper().writeValueAsString(applications)))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));

        Process script = builder.start();
        try {
            assertThat(script.waitFor(Duration.ofMinutes(15)) && script.exitValue() == 0)
                    .as("%s%nsee %s", Files.readString(log), directory)
                    .isTrue();
        } finally {
            script.destroyForcibly();
        }
    }
}
