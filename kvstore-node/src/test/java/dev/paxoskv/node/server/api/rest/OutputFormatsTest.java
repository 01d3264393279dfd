package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.feature.FeatureLevel;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.statemachine.command.Operation.AddRole;
import dev.paxoskv.node.statemachine.command.Operation.AddUser;
import dev.paxoskv.node.statemachine.command.Operation.GrantLease;
import dev.paxoskv.node.statemachine.command.Operation.GrantRole;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The formats of commands whose default output is a line or a list of names. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class OutputFormatsTest extends CommandTestBase {
    private String printed(String line) {
        CommandLineRun run = line(line.startsWith("txn") ? "{}" : "{\"key\":\"k\",\"value\":\"v\"}", line);
        assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.OK);
        return run.text();
    }

    /** Runs a line on a new store, which has one of each thing. */
    private String printedAnew(String line) {
        store.reset();
        store.featureLevel(FeatureLevel.CLASSES.number());
        put("k", "v");
        store.write(new AddUser("ann", "hash".getBytes(UTF_8))).join();
        store.write(new AddRole("app")).join();
        store.write(new GrantRole("ann", "app")).join();
        store.write(new GrantLease(7, 9)).join();
        if (line.startsWith("quota")) {
            direct("quota set a/ --max-keys 1");
        } else if (line.startsWith("class")) {
            direct("class set c --prefix a/");
        }
        return printed(line);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            user list | ann | ann | {"users":["ann"]}
            role list | app | app | {"roles":["app"]}
            user get ann | app | app | {"name":"ann","has_password":true,"roles":["app"]}
            auth status | authentication disabled | false | {"enabled":false,"auth_revision":"4"}
            auth disable | authentication disabled | false | {"enabled":false,"auth_revision":"4"}
            user add bob:secret | created user bob | bob | {"user":"bob","auth_revision":"5"}
            role add web | created role web | web | {"role":"web","auth_revision":"5"}
            quota remove a/ | removed the quota of 'a/' | a/ | {"prefix":"a/","revision":"2"}
            class remove c | removed the class c | c | {"class":"c","revision":"2"}
            compact 2 | compacted at revision 2 | 2 | {"compact_revision":"2"}
            lease revoke 7 | revoked lease 7 | 7 | {"id":"7"}
            lease keep-alive 7 --once | renewed lease 7 for 9 s | 9 | {"id":"7","ttl":"9"}
            """)
    void printsEachFormat(String line, String text, String raw, String json) {
        assertThat(printedAnew(line)).isEqualTo(text + "\n");
        assertThat(printedAnew(line + " -o raw")).isEqualTo(raw + "\n");
        assertThat(printedAnew(line + " -o json")).isEqualTo(json + "\n");
        assertThat(printedAnew(line + " -o yaml")).matches("(?s)[a-z_]+:\\s.*");
    }

    @Test
    void aTransactionPrintsItsResult() {
        String result = "{\"succeeded\":true,\"revision\":\"2\",\"results\":[]}";
        printsEachFormat("txn -", result, result, result);
    }

    @Test
    void theStatusTellsThatAuthenticationIsEnabled() {
        List.of("user add root:a", "user grant-role root root", "auth enable").forEach(CommandTestBase::direct);

        assertThat(printed("auth status --user root:a")).isEqualTo("authentication enabled\n");
        assertThat(printed("auth status --user root:a -o raw")).isEqualTo("true\n");
        assertThat(printed("auth status --user root:a -o json")).startsWith("{\"enabled\":true,");
    }

    @Test
    void aRoleTellsAPrefixFromAKey() {
        direct("role add app");
        for (String permission : List.of("read&start=%00", "read&key=a/", "write&prefix=a/", "read&start=b&end=d")) {
            json(request().put("/api/v1/auth/roles/app/permissions?access=" + permission));
        }

        assertThat(printed("role get app").lines())
                .containsExactly(
                        "read all keys", "read key 'a/'", "write prefix 'a/'", "read keys from 'b' to before 'd'");
        assertThat(printed("role get app -o raw").lines())
                .containsExactly("read\tall\t\t", "read\tkey\ta/\t", "write\tprefix\ta/\t", "read\trange\tb\td");
        assertThat(printed("role get app -o json")).isEqualTo("""
                {"name":"app","permissions":[{"access":"read","start":"\\u0000"},{"access":"read","key":"a/"},\
                {"access":"write","start":"a/","end":"a0","prefix":"a/"},{"access":"read","start":"b","end":"d"}]}
                """);
    }

    @Test
    void anEmptyStartMeansAllKeys() {
        String me = "{\"permissions\":[{\"access\":\"read\",\"start\":\"\"}]}";
        node.answering(200, "application/json", me).answering(200, "application/json", me);

        assertThat(printed("whoami")).endsWith("read\tall keys\n");
        assertThat(printed("whoami -o json")).isEqualTo(me + "\n");
    }

    @Test
    void aDryRunOfAnImportPrintsOnlyDataAsJson() {
        assertThat(printed("import - --partial --dry-run")).isEqualTo("k\tv\nwould import 1 keys\n");
        assertThat(printed("import - --partial --dry-run -o raw")).isEqualTo("k\tv\n");
        assertThat(printed("import - --partial --dry-run -o json")).isEqualTo("{\"key\":\"k\",\"value\":\"v\"}\n");
    }

    @Test
    void lockDoesNotTakeTheFormatFromItsProgram() {
        CommandLineRun run = CommandLineRun.of("lock", "--endpoints", node.url(), "m", "echo", "-o", "json");

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.errors()).contains("after '--'");
        assertThat(node.requests()).isEmpty();

        assertThat(CommandLineRun.of("lock", "--endpoints", node.url(), "m", "--", "test", "a", "-o", "b")
                        .exitCode())
                .isEqualTo(ExitCode.OK);
    }

    /** Release 0.4 accepts these lines, because its commands for users and roles have no {@code -o}. */
    @Test
    void aValueMayStartLikeTheOption() {
        assertThat(printed("user add ann --new-user-password -oX3f")).isEqualTo("created user ann\n");
        assertThat(node.bodies().getLast()).contains("\"-oX3f\"");

        assertThat(printed("user add bob --new-user-password=-oY4g -o raw")).isEqualTo("bob\n");
        assertThat(node.bodies().getLast()).contains("\"-oY4g\"");

        direct("role add app");
        printed("role grant-permission app read --prefix -ops");
        assertThat(node.requests().getLast()).endsWith("prefix=-ops");

        assertThat(printed("role grant-permission app read a --prefix -ojson"))
                .isEqualTo("{\"role\":\"app\",\"auth_revision\":\"6\"}\n");
        assertThat(node.requests().getLast()).endsWith("prefix=a");
    }
}
