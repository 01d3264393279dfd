package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the figure "kubeshape" of {@code src/bench/compare-etcd} at a small size. The script verifies writes and events. */
@Tag("full")
@EnabledOnOs(OS.LINUX)
class KubernetesTrafficIT {
    private static final String OPTIONS =
            "--only kubeshape --no-build --nodes 40 --rounds 1 --seconds 1 --settle 1 --rewrite 20 --warm-up 0";

    @ParameterizedTest
    @CsvSource({"3, 'rolling,replace', the replacement of a member", "1, replace, a new member"})
    void phasesEndWithoutErrors(String members, String lastPhases, String lastRow, @TempDir Path directory)
            throws Exception {
        assumeTrue(
                Commands.succeeds("sh", "-c", "command -v python3 && command -v go && command -v openssl"),
                "skipped: needs python3, go and openssl on the PATH");
        List<String> command = new ArrayList<>(List.of("python3", "-B", "src/bench/compare-etcd"));
        command.addAll(List.of(OPTIONS.split(" ")));
        String build = System.getenv().getOrDefault("NATIVE_PAXOSKV", "").isEmpty() ? "jvm" : "native";
        command.addAll(List.of("--members", members, "--systems", build, "--work", directory.toString()));
        command.addAll(List.of("--phases", "steady,list,compact,snapshot,restore,restart," + lastPhases));
        Path output = directory.resolve("output");

        Process script = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            boolean succeeded = script.waitFor(15, TimeUnit.MINUTES) && script.exitValue() == 0;
            assertThat(succeeded).as(Files.readString(output)).isTrue();
        } finally {
            script.destroy(); // SIGTERM, so that the script stops its members
        }

        assertThat(output)
                .content()
                .containsSubsequence(
                        "| filling: CPU s |",
                        "| steady load: p99 ms |",
                        "| a list: longest wait ms |",
                        "| a compaction: p99 ms |",
                        "| a snapshot: s |",
                        "| a restore: s |",
                        "| a restart after a kill: s |",
                        "| " + lastRow + ": longest wait ms |",
                        "| failed writes | – | 0 |",
                        "| missing events | – | 0 |",
                        "| stale reads or wrong lists | – | 0 |");
    }
}
