package dev.paxoskv.node.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.cluster.NativeExecutable;
import dev.paxoskv.node.cluster.NodePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code src/bench/fault-check} until every kind of fault has occurred once. */
@Tag("full")
class FaultCheckIT {
    private static final Path COMMAND = Path.of("src", "bench", "fault-check").toAbsolutePath();
    private static final long MINUTES = 40;

    @Test
    void clientsSeeNoViolation(@TempDir Path directory) throws IOException, InterruptedException {
        check(directory, COMMAND.toString(), "--seconds", "0");
    }

    @Test
    void clientsOfFiveMembersSeeNoViolation(@TempDir Path directory) throws IOException, InterruptedException {
        check(
                directory,
                COMMAND.toString(),
                "--seconds",
                "0",
                "--members",
                "5",
                "--only",
                "leader-killed,follower-stopped,all-killed");
    }

    @Test
    void clientsOfMembersWithIpv6AndTlsSeeNoViolation(@TempDir Path directory)
            throws IOException, InterruptedException {
        assumeTrue(NodePorts.hasIpv6(), "skipped: this machine has no IPv6");
        check(
                directory,
                COMMAND.toString(),
                "--seconds",
                "0",
                "--ipv6",
                "--tls",
                "--only",
                "leader-killed,leader-cut-off,leader-deaf,packet-loss,leader-replaced,follower-disk-lost");
    }

    @Test
    @EnabledIfEnvironmentVariable(named = NativeExecutable.VARIABLE, matches = ".+")
    void clientsOfBothBuildsSeeNoViolation(@TempDir Path directory) throws IOException, InterruptedException {
        check(directory, COMMAND.toString(), "--seconds", "0", "--mixed");
    }

    private static void check(Path directory, String... command) throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        Process check = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            boolean ended = check.waitFor(MINUTES, TimeUnit.MINUTES);
            System.out.println(Files.readString(output));
            assertThat(ended).as("ended within " + MINUTES + " minutes").isTrue();
            assertThat(check.exitValue()).isZero();
        } finally {
            // SIGTERM, so that the command removes what it has created
            check.descendants().forEach(ProcessHandle::destroy);
        }
    }
}
