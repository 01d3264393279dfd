package dev.paxoskv.operator.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the script of a job that repeats its command, with stand-ins for the programs that it calls. */
class NetworkWaitTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            exit 0                   | 1 | 0
            [ $(wc -l <calls) = 3 ]  | 3 | 0
            exit 5                   | 5 | 5
            kill -TERM $PPID; exit 5 | 1 | 1
            """)
    void repeatsUntilSuccessTheLimitOrADeletion(String program, int calls, int exitCode, @TempDir Path directory)
            throws Exception {
        script(directory.resolve("paxoskv"), "echo \"$1,$2\" >>calls; " + program);
        script(directory.resolve("sleep"), "");
        Job job = NetworkWait.byRepeating(Serialization.unmarshal(
                "spec: {template: {spec: {containers: [{args: [one, two words]}]}}}", Job.class));
        Container container =
                job.getSpec().getTemplate().getSpec().getContainers().getFirst();
        ProcessBuilder shell =
                new ProcessBuilder(Stream.concat(container.getCommand().stream(), container.getArgs().stream())
                        .toList());
        shell.environment().put("PATH", directory + ":" + System.getenv("PATH"));

        Process process = shell.directory(directory.toFile()).start();
        try {
            assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }

        assertThat(process.exitValue()).isEqualTo(exitCode);
        assertThat(Files.readAllLines(directory.resolve("calls")))
                .hasSize(calls)
                .containsOnly("one,two words");
    }

    private static void script(Path file, String text) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + text + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }
}
