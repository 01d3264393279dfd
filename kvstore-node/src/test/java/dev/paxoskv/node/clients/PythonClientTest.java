package dev.paxoskv.node.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tests of the Python client with the {@code python3} of this machine, if there is one. */
class PythonClientTest {
    private static final Path CLIENT = Path.of("clients", "python");
    private static final int LIMIT_SECONDS = 300;

    @TempDir
    Path temporary;

    @Test
    void testsOfPythonClientPass() throws Exception {
        assumeTrue(isPythonPresent(temporary), "skipped: no python3 of 3.15 or later on the PATH");

        Run run = python(temporary, Map.of(), "-B", "-W", "error", "-m", "unittest", "discover", "-v");

        assertThat(run.exitCode()).as(run.output()).isZero();
        assertThat(run.output())
                .containsPattern("Ran [1-9][0-9]+ tests")
                .contains("test_any_text_is_a_key", "test_released_arguments_are_accepted");
    }

    static boolean isPythonPresent(Path temporary) throws InterruptedException {
        try {
            return python(temporary, Map.of(), "-c", "import sys; sys.exit(sys.version_info < (3, 15))")
                            .exitCode()
                    == 0;
        } catch (IOException e) {
            return false;
        }
    }

    static Run python(Path temporary, Map<String, String> variables, String... arguments)
            throws IOException, InterruptedException {
        Path output = temporary.resolve("python.out");
        ProcessBuilder builder = new ProcessBuilder("python3");
        builder.command().addAll(List.of(arguments));
        builder.environment().putAll(variables);
        Process process = builder.directory(CLIENT.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        if (!process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
        }
        return new Run(process.exitValue(), Files.readString(output, UTF_8));
    }

    record Run(int exitCode, String output) {}
}
