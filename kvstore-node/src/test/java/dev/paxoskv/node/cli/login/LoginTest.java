package dev.paxoskv.node.cli.login;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paxoskv.node.cli.CommandLineRun;
import dev.paxoskv.node.cli.FakeNode;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LoginTest {
    private static final String LOGIN = "POST /api/v1/auth/login";

    private final FakeNode node = new FakeNode().holding("k", "v");

    @AfterEach
    void stop() {
        node.close();
    }

    private CommandLineRun run(String input, String line) {
        return CommandLineRun.withInput(
                input.getBytes(UTF_8), ("--endpoints " + node.url() + " " + line).split(" ", -1));
    }

    private static String basic(String pair) {
        return "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8));
    }

    @Test
    void readsThePasswordFromAFileOrStandardInput(@TempDir Path files) throws IOException {
        Path file = Files.writeString(files.resolve("password"), "\ufeff pä:ss \r\n", UTF_16LE);

        run("", "get k --user ann --password-file " + file);
        run("word\n", "get k --user ann --password-file -");

        assertThat(node.authorizations()).containsExactly(basic("ann: pä:ss "), basic("ann:word"));
    }

    @Test
    void rejectsFilesThatAreNotOnePassword() {
        String line = "get k --user ann --password-file ";

        assertThat(run("\n", line + "-").errors()).contains("standard input is empty");
        assertThat(run("ann\nword\n", line + "-").errors()).contains("has 2 different lines");
        assertThat(run("", line + "missing").errors()).contains("cannot read missing: no such file or directory");
        assertThat(run("a", line + "- --password b").errors()).contains("not both");
        assertThat(node.requests()).isEmpty();
    }

    @Test
    void aNameWithAColonLogsInForAToken() {
        node.answeringTo(LOGIN, 200, "{\"token\":\"t1\"}");

        assertThat(run("", "get k --user team:ann --password word").text()).isEqualTo("v");

        assertThat(node.bodies().getFirst()).isEqualTo("{\"user\":\"team:ann\",\"password\":\"word\"}");
        assertThat(node.authorizations()).containsExactly("Bearer t1");
    }

    @Test
    void aRejectedLoginSendsNoRequest() {
        node.answeringTo(LOGIN, 401, "{\"detail\":\"wrong password\"}").answeringTo(LOGIN, 401, "{}");

        CommandLineRun run = run("", "del k --user team:ann --password word");

        assertThat(run.errors()).contains("wrong password");
        assertThat(node.requests()).containsExactly(LOGIN, LOGIN);
    }

    @Test
    void aRejectedNameIsTriedUpToItsColon() {
        node.answeringTo(LOGIN, 401, "{}").answeringTo(LOGIN, 200, "{\"token\":\"t1\"}");

        CommandLineRun run = run("", "login --user ann:old --password word");

        assertThat(run.text()).isEqualTo("t1\n");
        assertThat(run.errors()).contains("logged in as ann").doesNotContain("old");
        assertThat(node.bodies().getLast()).isEqualTo("{\"user\":\"ann\",\"password\":\"word\"}");
    }

    @Test
    void aClusterWithoutAuthenticationNeedsNoToken() {
        node.answeringTo(LOGIN, 409, "{\"code\":\"auth_not_enabled\"}");
        node.answeringTo(LOGIN, 403, "{\"code\":\"permission_denied\"}");

        assertThat(run("", "get k --user team:ann --password word").text()).isEqualTo("v");
        assertThat(run("", "get k --user team:ann --password word").text()).isEqualTo("v");
    }

    @Test
    void aWriteGoesElsewhereIfOnlyTheLoginWasLost() {
        node.answeringTo(LOGIN, 0, "");
        try (FakeNode second = new FakeNode().answeringTo(LOGIN, 200, "{\"token\":\"t\"}")) {
            CommandLineRun run = run("", "put k w --user team:ann --password word --endpoints " + second.url());

            assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.OK);
            assertThat(node.requests()).containsExactly(LOGIN);
            assertThat(second.value("k")).isEqualTo("w".getBytes(UTF_8));
        }
    }

    @Test
    void asksTwiceForANewPassword() {
        Queue<String> typed = new ArrayDeque<>(List.of("word", "word", "word", "wrod"));
        NewPasswordOptions options = new NewPasswordOptions(_ -> typed.remove());

        assertThat(options.read(Console.ofProcess(), "ann")).isEqualTo("word");
        assertThatThrownBy(() -> options.read(Console.ofProcess(), "ann")).hasMessageContaining("the passwords differ");
    }
}
