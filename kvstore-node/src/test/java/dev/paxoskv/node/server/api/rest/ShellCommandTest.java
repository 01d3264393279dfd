package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.util.Base64;
import org.junit.jupiter.api.Test;

@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class ShellCommandTest extends CommandTestBase {
    private CommandLineRun shell(String commands) {
        return CommandLineRun.withInput(commands.getBytes(UTF_8), "shell", "--endpoints", node.url());
    }

    @Test
    void runsCommandsWithTheConnectionOfTheShellUntilOneFails() {
        CommandLineRun run = shell("""
                # a comment
                put a "one value"

                get a
                get missing
                put b 2
                """);

        assertThat(run.exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(run.text()).endsWith("one value");
        assertThat(node.requests()).hasSize(3);
    }

    @Test
    void readsScriptsThatWindowsSaved() {
        String script = "\ufeff  # a comment\r\npaxoskv put city K\u00f6ln\r\nexit\r\nput city none\r\n";

        CommandLineRun run = CommandLineRun.withInput(script.getBytes(UTF_16LE), "--endpoints", node.url(), "shell");

        assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.OK);
        assertThat(value("city")).isEqualTo("K\u00f6ln".getBytes(UTF_8));
    }

    @Test
    void stopsAtBytesThatAreNotText() {
        byte[] script = "put a 1\nput city K\u00f6ln\n".getBytes(ISO_8859_1);

        CommandLineRun run = CommandLineRun.withInput(script, "shell", "--endpoints", node.url());

        assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
        assertThat(run.errors()).contains("standard input, line 2: found a NUL character or a byte that is not valid");
        assertThat(node.requests()).containsExactly("PUT /api/v1/kv/a");
    }

    @Test
    void aCommandCannotReadTheScriptAsItsValue() {
        assertThat(shell("\nput a -\nput b 2\n").errors())
                .contains("the shell reads its commands from it", "stopped at line 2");
        assertThat(node.requests()).isEmpty();
    }

    @Test
    void commandsHaveTheLoginOfTheShellUnlessTheyHaveTheirOwn() {
        byte[] script = "user list\nput a 1 --user bob:two\n".getBytes(UTF_8);

        CommandLineRun.withInput(script, "shell", "--endpoints", node.url(), "--user", "ann", "--password", "${one}");

        assertThat(node.authorizations())
                .map(header -> new String(Base64.getDecoder().decode(header.substring("Basic ".length())), UTF_8))
                .containsExactly("ann:${one}", "bob:two");
    }

    @Test
    void rejectsServersAndOpenQuotes() {
        assertThat(shell("node --data data").errors()).contains("run 'node' outside of this shell");

        CommandLineRun open = shell("put a 'first line\nsecond line'\n");
        assertThat(open.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(open.errors()).contains("a quote is not closed: put a 'first line");
        assertThat(node.requests()).isEmpty();
    }

    @Test
    void runsAContinuedCommandOnlyAsAWhole() {
        CommandLineRun run = shell("put tax \\\r\n  21\r\nput tax \\\r\n");

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.errors()).contains("stopped at line 3");
        assertThat(value("tax")).asString(UTF_8).isEqualTo("21");
    }
}
