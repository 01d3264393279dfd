package dev.paxoskv.node.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.Contexts;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineProcess;
import dev.paxoskv.node.main.CommandLineRun;
import dev.paxoskv.node.main.FakeNode;
import dev.paxoskv.node.platform.tls.TestCertificates;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A password or a token goes only where the user has meant it to go. The commands read their environment. */
@Tag("ci")
class LoginOfContextTest {
    private final FakeNode own = answering();
    private final FakeNode other = answering();

    @TempDir
    Path directory;

    private Contexts contexts;

    private static FakeNode answering() {
        FakeNode node = new FakeNode();
        for (int i = 0; i < 5; i++) {
            node.answeringTo("GET /api/v1/kv/k", 200, "v");
        }
        return node;
    }

    @BeforeEach
    void createContext() {
        contexts = new Contexts(directory.resolve("paxoskv/contexts.properties"));
        contexts.set("prod", Map.of("endpoints", own.url() + ",localhost:1", "user", "root", "password", "secret"));
    }

    @AfterEach
    void stop() {
        own.close();
        other.close();
    }

    private CommandLineRun run(Map<String, String> variables, String input, String line) {
        ProcessBuilder command = CommandLineProcess.of(line.split(" ", -1));
        command.environment().keySet().removeIf(name -> name.startsWith("PAXOSKV_"));
        command.environment().put("XDG_CONFIG_HOME", directory.toString());
        command.environment().putAll(variables);
        return CommandLineRun.ofProcess(command, input.getBytes(UTF_8));
    }

    private static String basic(String login) {
        return "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8));
    }

    private static String withoutScheme(FakeNode node) {
        return node.url().substring("http://".length());
    }

    /** The shell has read the password before its first command. */
    @Test
    void onlyTheEndpointsOfTheCurrentContextGetItsLogin() {
        contexts.set("test", Map.of("endpoints", other.url(), "user", "ann", "password", "hers"));

        CommandLineRun run = run(Map.of(), """
                get k
                get k --endpoints OWN
                get k --endpoints OTHER
                get k --endpoints OTHER,OWN
                context use test
                get k
                """.replace("OWN", own.url()).replace("OTHER", other.url()), "shell");

        assertThat(run.exitCode()).as(run.errors()).isZero();
        assertThat(own.authorizations()).containsExactly(basic("root:secret"), basic("root:secret"));
        assertThat(other.authorizations()).containsExactly(basic("ann:hers"));
    }

    @Test
    void anotherServerGetsATokenOnlyWithTheOption() {
        contexts.set("sso", Map.of("endpoints", own.url(), "token", "abc"));
        Map<String, String> variables = Map.of("PAXOSKV_CONTEXT", "sso", "PAXOSKV_ENDPOINTS", other.url());
        other.answeringProblem(401, "{\"code\":\"login_required\"}");

        assertThat(run(variables, "", "get k").errors()).contains("add --context sso");
        assertThat(other.authorizations()).isEmpty();

        assertThat(run(Map.of(), "", "get k --context sso --endpoints " + other.url())
                        .exitCode())
                .isZero();
        assertThat(other.authorizations()).containsExactly("Bearer abc");
    }

    @Test
    void theLoginForHttpsIsNotSentInPlainText() {
        contexts.set("prod", Map.of("endpoints", "https://" + withoutScheme(own)));
        String get = "get k --endpoints " + withoutScheme(own);

        assertThat(run(Map.of(), "", get).exitCode()).isZero();
        assertThat(run(Map.of(), "", get + " --context prod --timeout 1").exitCode())
                .isNotZero();
        assertThat(own.authorizations()).isEmpty();
    }

    @Test
    void variablesForTlsDoNotFallBackToPlainText() {
        Map<String, String> variables =
                Map.of("PAXOSKV_CACERT", TestCertificates.NODE.authority().toString());

        CommandLineRun refused = run(variables, "", "get k --timeout 1 --endpoints " + withoutScheme(other));

        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.errors()).contains("https://" + withoutScheme(other));
        assertThat(other.requests()).isEmpty();
        assertThat(run(variables, "", "get k --endpoints " + other.url()).text())
                .isEqualTo("v");
    }

    /** A shell without commands checks its endpoints, and sends nothing. */
    @Test
    void anUnusableVariableForTlsNeedsAScheme() {
        Map<String, String> misspelled = Map.of("PAXOSKV_CA_CERT", "ca.pem");

        assertThat(run(misspelled, "", "shell --endpoints kv.invalid:4000").exitCode())
                .isEqualTo(ExitCode.USAGE);
        assertThat(run(misspelled, "", "shell --endpoints http://kv.invalid:4000,localhost:4000")
                        .exitCode())
                .isZero();
    }
}
