package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class LoginTest extends CommandTestBase {
    private static final String LOGIN = "POST /api/v1/auth/login";

    /** Enables authentication with one more administrator, whose password is "word". */
    private void enableFor(String user) {
        put("k", "v");
        for (String name : List.of("root", user)) {
            direct("user add " + name + " --new-user-password word");
            direct("user grant-role " + name + " root");
        }
        direct("auth enable");
    }

    private static String basic(String pair) {
        return "Basic " + Base64.getEncoder().encodeToString(pair.getBytes(UTF_8));
    }

    @Test
    void readsThePasswordFromAFileOrStandardInput(@TempDir Path files) throws IOException {
        Path file = Files.writeString(files.resolve("password"), "\ufeff pä:ss \r\n", UTF_16LE);

        assertThat(line("", "get k --user ann --password-file " + file).errors())
                .contains("ends with white space");
        assertThat(line("word\n \n", "get k --user ann --password-file -").errors())
                .doesNotContain("white space");

        assertThat(node.authorizations()).containsExactly(basic("ann: pä:ss "), basic("ann:word"));
    }

    @Test
    void rejectsFilesThatAreNotOnePassword() {
        String get = "get k --user ann --password-file ";

        assertThat(line("\n", get + "-").errors()).contains("standard input is empty");
        assertThat(line("ann\nword\n", get + "-").errors()).contains("has 2 different lines");
        assertThat(line("", get + "missing").errors()).contains("cannot read missing: no such file or directory");
        assertThat(line("a", get + "- --password b").errors()).contains("not both");
        assertThat(node.requests()).isEmpty();
    }

    @Test
    void aNameWithAColonLogsInForAToken() {
        enableFor("team:ann");

        assertThat(line("", "get k --user team:ann --password word").text()).isEqualTo("v");

        assertThat(node.bodies().getFirst()).isEqualTo("{\"user\":\"team:ann\",\"password\":\"word\"}");
        assertThat(node.authorizations()).singleElement().asString().startsWith("Bearer ");
    }

    @Test
    void aRejectedLoginSendsNoRequest() {
        node.answeringTo(LOGIN, 401, "{\"detail\":\"wrong password\"}");

        CommandLineRun run = line("", "del k --user team:ann --password word");

        assertThat(run.errors()).contains("wrong password");
        assertThat(node.requests()).containsExactly(LOGIN);
    }

    @Test
    void aClusterWithoutAuthenticationNeedsNoToken() {
        put("k", "v");
        node.answeringTo(LOGIN, 403, "{\"code\":\"permission_denied\"}");

        assertThat(line("", "get k --user team:ann --password word").text()).isEqualTo("v");
        assertThat(line("", "get k --user team:ann --password word").text()).isEqualTo("v");
    }

    @Test
    void aWriteGoesElsewhereIfOnlyTheLoginWasLost() {
        enableFor("team:ann");
        node.answeringTo(LOGIN, 0, "");

        CommandLineRun run = line("", "put k w --user team:ann --password word --endpoints " + serverUrl());

        assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.OK);
        assertThat(node.requests()).containsExactly(LOGIN);
        assertThat(direct("get k --user root:word")).isEqualTo("w");
    }
}
