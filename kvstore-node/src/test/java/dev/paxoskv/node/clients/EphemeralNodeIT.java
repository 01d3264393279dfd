package dev.paxoskv.node.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.client.PaxosKvClient;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the fixtures that the manual shows for JUnit and pytest, at the same time. */
@Tag("ci")
@Timeout(600)
class EphemeralNodeIT {

    private static final Path PAGE = Path.of("../src-docs/how-to/test-an-application.md");
    private static final String PROGRAM =
            Path.of("../deploy/local/paxoskv").toAbsolutePath().toString();

    @AutoClose
    static final PaxosKvNode NODE = new PaxosKvNode(PROGRAM);

    @Test
    void storesAColor() {
        try (PaxosKvClient kv = PaxosKvClient.builder(NODE.url).build()) {
            kv.put("color", "blue");
            assertEquals("blue", kv.get("color").orElseThrow().value().text());
        }
    }

    @Test
    void theManualShowsTheFixtureThatIsTested() throws IOException {
        String source = Files.readString(Path.of("src/test/java/dev/paxoskv/node/clients/PaxosKvNode.java"));
        assertThat(Files.readString(PAGE)).contains(source.substring(source.indexOf("import ")));
    }

    @Test
    void joinsNoCluster() {
        CommandLineRun run = run(new ProcessBuilder(
                PROGRAM,
                "node",
                "--ephemeral",
                "--join",
                "--name",
                "n",
                "--seeds",
                URI.create(NODE.url).getAuthority()));
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.errors()).contains("runs a single node");
    }

    @Test
    void listensOnNoConfiguredPort() {
        ProcessBuilder node = new ProcessBuilder(PROGRAM, "node", "--ephemeral");
        node.environment().put("PAXOSKV_LISTEN_CLIENT_URLS", NODE.url);
        assertThat(run(node).errors()).contains("remove the settings listen-*-urls");
    }

    @Test
    @Tag("full")
    void theExampleForPytestPassesAndLeavesNoFiles(@TempDir Path directory) throws IOException {
        assumeTrue(
                run(new ProcessBuilder("sh", "-c", "command -v pytest")).exitCode() == 0,
                "skipped: no pytest on the PATH");
        Matcher block = Pattern.compile("(?s)```python\n# (\\S+)\n(.*?)```").matcher(Files.readString(PAGE));
        while (block.find()) {
            Files.writeString(directory.resolve(block.group(1)), block.group(2));
        }
        ProcessBuilder pytest = new ProcessBuilder("pytest", "-p", "no:cacheprovider").directory(directory.toFile());
        pytest.environment().put("PATH", Path.of(PROGRAM).getParent() + ":" + System.getenv("PATH"));
        pytest.environment()
                .put("PYTHONPATH", Path.of("clients/python").toAbsolutePath().toString());
        pytest.environment().put("PYTHONDONTWRITEBYTECODE", "1");

        CommandLineRun run = run(pytest);
        assertThat(run.exitCode()).as(run.text()).isZero();
        assertThat(run.text()).contains("2 passed");
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("conftest.py", "test_colors.py");
    }

    private static CommandLineRun run(ProcessBuilder command) {
        return CommandLineRun.ofProcess(command, new byte[0]);
    }
}
