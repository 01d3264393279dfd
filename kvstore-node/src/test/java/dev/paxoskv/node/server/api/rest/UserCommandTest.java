package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class UserCommandTest extends CommandTestBase {
    private static final String LIST = "GET /api/v1/auth/users";

    /** The names of users of other issuers contain colons. */
    @Test
    void onlyWithAPasswordAColonEndsTheName() {
        run("user", "add", "oidc:alice", "--no-password");
        run("user", "add", "bob:secret");

        assertThat(node.bodies())
                .containsExactly("{\"name\":\"oidc:alice\"}", "{\"name\":\"bob\",\"password\":\"secret\"}");
    }

    private void addUsers(String names) {
        for (String name : names.split(",", -1)) {
            store.write(new AddUser(name, "hash".getBytes(UTF_8))).join();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "user add team:ann --new-password-file -, team:ann",
        "user add team:ann --new-user-password s3cret, team:ann",
        "user add ann --interactive=false, ann"
    })
    void readsTheNewPasswordWithoutATerminal(String command, String name) {
        assertThat(line("s3cret\r\n", command).text()).isEqualTo("created user " + name + "\n");
        assertThat(node.bodies()).containsExactly("{\"name\":\"" + name + "\",\"password\":\"s3cret\"}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            team:ann       | team,team:ann
            team:ann:first | team,team:ann
            team:ann:first | team:ann
            """)
    void rejectsAColonThatMayBelongToTheName(String argument, String users) {
        addUsers(users);

        CommandLineRun run = line("", "user passwd " + argument);

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.errors()).contains("ambiguous", "--new-password-file").doesNotContain("first");
        assertThat(node.requests()).containsExactly(LIST);
    }

    @Test
    void changesThePasswordOfTheUserThatIsMeant() {
        String team = "PUT /api/v1/auth/users/team/password";
        String ann = "PUT /api/v1/auth/users/team%3Aann/password";
        addUsers("team,team:ann");

        line("", "user passwd team:anna");
        line("other\n", "user passwd team:ann --interactive=false");

        assertThat(node.requests()).containsExactly(LIST, team, ann);
        assertThat(node.bodies()).containsExactly("", "{\"password\":\"anna\"}", "{\"password\":\"other\"}");
    }

    @Test
    void permissionsArePrintedWithoutControlCharacters() {
        direct("role add app");
        for (String permission : List.of("read&start=%00", "write&key=a%00", "read&start=b&end=%ff")) {
            json(request().put("/api/v1/auth/roles/app/permissions?access=" + permission));
        }

        assertThat(line("", "role get app").text().lines())
                .containsExactly(
                        "read all keys", "write key 'a\\u0000'", "read keys from 'b' to before '\\base64:/w=='");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", ".."})
    void aNameThatWouldSelectAnotherPathChangesNothing(String name) {
        for (String line : List.of(
                "user revoke-role ann NAME",
                "user grant-role NAME app",
                "user delete NAME",
                "user passwd NAME --new-user-password word",
                "role delete NAME",
                "role revoke-permission NAME key")) {
            CommandLineRun run = line("", line.replace("NAME", name));

            assertThat(run.exitCode()).as(line).isEqualTo(ExitCode.ERROR);
            assertThat(run.errors()).contains("invalid name '" + name + "'");
        }
        assertThat(node.requests()).isEmpty();
    }

    @Test
    void aNewPasswordFromAFileHasNoWhiteSpaceAroundIt() {
        CommandLineRun run = line("s3cret \n", "user add ann --new-password-file -");

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.errors()).contains("ends with white space").doesNotContain("s3cret");
        assertThat(node.requests()).isEmpty();
        assertThat(line("two words\n", "user add ann --new-password-file -").exitCode())
                .isZero();
    }
}
