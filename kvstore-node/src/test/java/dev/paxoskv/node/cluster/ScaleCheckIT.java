package dev.paxoskv.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code src/bench/scale-check} with a small store. The script verifies each step. */
@Tag("full")
@EnabledOnOs(OS.LINUX)
class ScaleCheckIT {
    private static final Path BENCH = Path.of("src", "bench").toAbsolutePath();
    private static final long MINUTES = 20;

    /** With this log, a follower needs a snapshot after it has missed a few hundred slots. */
    private static final String SHORT_LOG =
            "-Dpaxoskv.storage.tail-bytes=256KiB -Dpaxoskv.storage.checkpoint-bytes=256KiB";

    @TempDir
    Path directory;

    @BeforeAll
    static void requirePython() {
        assumeTrue(
                Commands.succeeds("python3", "-c", "import sys; sys.exit(sys.version_info < (3, 15))"),
                "skipped: no python3 of 3.15 or later on the PATH");
    }

    @Test
    void allStepsSucceed() throws Exception {
        String output = scaleCheck("--keys 12000 --missed 3000 --delete-batch 1000 --verify-all");

        assertThat(output.lines().filter(line -> line.startsWith("|") && line.contains("| ok: ")))
                .map(row -> row.substring(2, row.indexOf(" | ")))
                .containsExactly(
                        "load", "backup", "restore", "restart", "catch-up", "replace", "scrub", "list", "delete");
        assertThat(output).containsPattern("\\| catch-up \\|.*ok: snapshots installed: [1-9]");
        assertThat(output)
                .as("a rolling restart has leader changes and collector pauses")
                .containsPattern("\\| restart (\\|[^|]+){6}\\| [1-9]\\d* \\| [1-9]");
    }

    /** Two compactions are too few to judge the growth, which depends on the speed of the machine in a short run. */
    @Test
    void churnLeavesOnlyTheLiveKeys() throws Exception {
        String output = scaleCheck("--churn 0.1 --compact-seconds 3 --churn-rate 20");

        assertThat(output)
                .containsPattern("(?m)^\\| 0\\.1 \\| \\d+ \\|")
                .containsPattern("All members have the [1-9]\\d* remaining pods");
    }

    @Test
    void checksFailForWrongResults() throws Exception {
        assertThat(run(List.of("python3", "-B", "-m", "unittest", "scale.test_checks")))
                .containsPattern("Ran [1-9]\\d* tests");
    }

    private String scaleCheck(String options) throws IOException, InterruptedException {
        List<String> arguments =
                new ArrayList<>(List.of(BENCH.resolve("scale-check").toString(), "--heap", "512m"));
        arguments.addAll(List.of("--paxoskv", PackagedProgram.LAUNCHER.toString(), "--work", directory.toString()));
        arguments.addAll(List.of(options.split(" ")));
        return run(arguments);
    }

    private String run(List<String> command) throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("PAXOSKV_JAVA_OPTS", SHORT_LOG);
        Process process = builder.directory(BENCH.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            boolean ended = process.waitFor(MINUTES, TimeUnit.MINUTES);
            String text = Files.readString(output);
            System.out.println(text);
            assertThat(ended).as("ended within " + MINUTES + " minutes").isTrue();
            assertThat(process.exitValue()).as(text).isZero();
            return text;
        } finally {
            process.destroy(); // SIGTERM, so that the script stops its nodes
        }
    }
}
