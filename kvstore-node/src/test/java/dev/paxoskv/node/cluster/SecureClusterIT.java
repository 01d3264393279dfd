package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands that {@code paxoskv local --secure} prints. Its ports are fixed, so it needs a network of its own. */
@Tag("full")
class SecureClusterIT {
    /** Runs all printed commands, and then a request without a login. */
    private static final String SCRIPT = """
            ip link set lo up
            deploy/local/paxoskv local --secure --detach --data "$1/data" > "$1/hints"

            curl() { command curl --silent --show-error --fail "$@"; }
            sed -n 's/^  //p' "$1/hints" > "$1/commands"
            [ "$(wc -l < "$1/commands")" = 3 ]
            . "$1/commands"

            curl --cacert "$1/data/tls/ca.pem" https://localhost:4000/api/v1/kv/greeting 2>&1 | grep 'error: 401'
            grep -r --include='*.log' 'Listening on: https://' "$1/data"
            """;

    @Test
    void thePrintedCommandsWorkAndOthersNeedALogin(@TempDir Path directory) throws IOException, InterruptedException {
        assumeTrue(
                Commands.succeeds(Commands.isolated("sh", "-c", "ip link set lo up && curl --version")),
                "skipped: this machine does not allow network namespaces, or has no ip or curl");
        Path log = directory.resolve("log");
        ProcessBuilder script = new ProcessBuilder(
                        Commands.isolated("sh", "-eux", "-c", SCRIPT, "secure", directory.toString()))
                .directory(PackagedProgram.ROOT.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        script.environment().put("JAVA_HOME", System.getProperty("java.home"));

        int exitCode = script.start().waitFor();

        assertThat(exitCode).as("%s", Files.readString(log)).isZero();
    }
}
