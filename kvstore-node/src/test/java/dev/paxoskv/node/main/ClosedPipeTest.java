package dev.paxoskv.node.main;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cluster.NativeExecutable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands in processes whose output cannot be written. */
@EnabledOnOs(OS.LINUX)
@Tag("ci")
class ClosedPipeTest {
    /** Opens a named pipe for writing, and closes its only reader before the command starts. */
    private static final String CLOSED = "mkfifo pipe; exec 3<>pipe >pipe 3<&-";

    private static final String FULL = "exec >/dev/full";
    private static final String KEY = "{\"key\":\"k\",\"value\":\"v\"}\n";

    private final FakeNode node = new FakeNode().answeringTo("GET /api/v1/kv", 200, "{\"items\":[" + KEY + "]}");

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        node.close();
    }

    private CommandLineRun run(String redirection, String input, String line) {
        String[] words = (line + " --endpoints " + node.url()).split(" ", -1);
        ProcessBuilder process =
                NativeExecutable.isSelected() ? NativeExecutable.command(words) : CommandLineProcess.of(words);
        List<String> command = new ArrayList<>(List.of("sh", "-c", redirection + "; exec \"$@\"", "sh"));
        command.addAll(process.command());
        return CommandLineRun.ofProcess(process.command(command).directory(directory.toFile()), input.getBytes(UTF_8));
    }

    private static void assertEnds(CommandLineRun run, String message) {
        assertThat(run.errors()).isEqualTo(message.isEmpty() ? "" : "paxoskv: " + message + "\n");
        assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
    }

    @Test
    void aClosedPipeIsQuietButNoSuccess() {
        assertEnds(run(CLOSED, "", "keys"), "");
    }

    @Test
    void aFullDeviceIsReported() {
        assertEnds(run(FULL, "", "keys"), "cannot write the output");
    }

    @Test
    void aClosedDescriptorIsReported() {
        assertEnds(run("exec >&-", "", "keys"), "cannot write the output");
    }

    /** The reader of this pipe is still there, so it would take a part of the value for the whole. */
    @Test
    void aFullPipeThatDoesNotBlockIsReported() {
        node.answering(200, "application/octet-stream", new byte[4 << 20]);

        assertEnds(
                run("mkfifo pipe; exec 3<>pipe >pipe; dd oflag=nonblock count=0 2>/dev/null", "", "get large"),
                "cannot write the output");
    }

    @Test
    void aWatchEnds() {
        node.answering(
                200,
                "text/event-stream",
                "id: 7\ndata: {\"revision\":\"7\",\"changes\":[{\"type\":\"delete\",\"key\":\"k\"}]}\n\n");

        assertEnds(run(CLOSED, "", "watch k"), "");
        assertThat(node.requests()).hasSize(1);
    }

    @Test
    void aDryRunDoesNotReadTheRestOfItsInput() {
        assertEnds(run(CLOSED, KEY.repeat(1000) + "damaged\n", "import - --partial --dry-run"), "");
    }

    @Test
    void aChangeIsFinished() {
        node.answering(200, "application/json", "{}").answering(200, "application/json", "{}");

        assertEnds(run(CLOSED, "", "class preset kubernetes"), "");
        assertThat(node.requests()).hasSize(2);
    }

    @Test
    void aScriptRunsToItsEnd() {
        node.answering(200, "text/plain", "v").answering(200, "text/plain", "");

        assertEnds(run(CLOSED, "get k\ndel k\n", "shell"), "");
        assertThat(node.requests()).containsExactly("GET /api/v1/kv/k", "DELETE /api/v1/kv/k");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock m", "elect m me"})
    void aLockIsReleased(String line) {
        node.answeringTo("POST /api/v1/leases", 201, "{\"id\":\"1\",\"ttl\":\"600\"}")
                .answeringTo("POST /api/v1/locks/m", 200, "{\"key\":\"m/1\",\"revision\":\"5\"}")
                .answeringTo("DELETE /api/v1/leases/1", 200, "{}");

        assertEnds(run(CLOSED, "", line), "gave up m/1, because the output was closed");
        assertThat(node.requests()).contains("DELETE /api/v1/leases/1");
    }

    /** A script may read only the first line, to learn that the renewals have begun. */
    @ParameterizedTest
    @ValueSource(strings = {CLOSED, FULL})
    void renewalsContinue(String redirection) {
        node.answering(200, "application/json", "{\"ttl\":\"3\"}")
                .answeringProblem(404, "{\"code\":\"lease_not_found\",\"detail\":\"revoked\"}");

        CommandLineRun run = run(redirection, "", "lease keep-alive 7");

        assertThat(run.errors()).contains("lease 7 expired");
        assertThat(run.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
    }
}
