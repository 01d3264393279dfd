package dev.paxoskv.node.cli.common;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsTest {
    private static final Map<String, String> ENVIRONMENT =
            Map.of("PAXOSKV_ENDPOINTS", "http://variable:1", "PAXOSKV_KEY", "");

    @TempDir
    Path directory;

    private final List<String> warnings = new ArrayList<>();
    private Contexts contexts;

    private Settings read(@Nullable String option, Map<String, String> environment) {
        return Settings.read(option, contexts, environment, warnings::add);
    }

    @BeforeEach
    void createContexts() {
        contexts = new Contexts(directory.resolve("contexts.properties"));
        contexts.set("test", Map.of("endpoints", "http://test:1", "key", "test.key"));
        contexts.set("prod", Map.of("endpoints", "http://prod:1"));
    }

    @Test
    void aVariableHasPrecedenceOverTheCurrentContext() {
        Settings settings = read(null, ENVIRONMENT);

        assertThat(settings.get("endpoints")).isEqualTo("http://variable:1");
        assertThat(settings.get("key")).as("an empty variable is not set").isEqualTo("test.key");
        assertThat(settings.get("cert")).isNull();
        assertThat(read(null, Map.of("PAXOSKV_CONTEXT", "prod")).get("endpoints"))
                .isEqualTo("http://prod:1");
    }

    @Test
    void aSelectedContextHasPrecedenceOverAVariable() {
        assertThat(read("prod", ENVIRONMENT).get("endpoints")).isEqualTo("http://prod:1");
    }

    @ParameterizedTest
    @CsvSource({
        "PAXOSKV_ENDPOINT, a:1",
        "paxoskv_endpoints, a:1",
        "PAXOSKV_CONTEX, prod",
        "PAXOSKV_ENDPOINTS, ''",
        "PAXOSKV_CONTEXT, ' '"
    })
    void anUnusableVariableStopsACommandUnlessAnOptionSelectsTheCluster(String variable, String value) {
        Map<String, String> environment = Map.of(variable, value);

        assertThatThrownBy(() -> read(null, environment).endpointsOr("usual"))
                .isInstanceOfSatisfying(
                        CommandFailure.class,
                        failure -> assertThat(failure.exitCode()).isEqualTo(ExitCode.USAGE))
                .hasMessageContaining(variable);
        assertThat(read("prod", environment).endpointsOr("usual")).isEqualTo("http://prod:1");

        contexts.delete("test");
        assertThatThrownBy(() -> read(null, environment).endpointsOr("usual")).hasMessageContaining(variable);
    }

    @Test
    void aMisspelledVariableMustNotContradictTheRightOne() {
        assertThatThrownBy(() -> read(null, Map.of("PAXOSKV_ENDPOINT", "a:1", "PAXOSKV_ENDPOINTS", "b:1"))
                        .endpointsOr("usual"))
                .hasMessageStartingWith("unknown variable PAXOSKV_ENDPOINT; did you mean PAXOSKV_ENDPOINTS?");
        assertThat(read(null, Map.of("PAXOSKV_ENDPOINT", "b:1", "PAXOSKV_ENDPOINTS", "b:1"))
                        .endpointsOr("usual"))
                .isEqualTo("b:1");
    }

    @Test
    void aVariableThatCannotSelectTheClusterStopsNoCommand() {
        Settings settings = read(null, Map.of("PAXOSKV_USERS", "a", "PAXOSKV_PORT", "tcp://10.0.0.1:4000"));

        assertThat(settings.get("user")).isNull();
        assertThat(settings.endpointsOr("usual")).isEqualTo("http://test:1");
        assertThat(warnings).containsExactly("unknown variable PAXOSKV_USERS; did you mean PAXOSKV_USER?");
        assertThat(read(null, Map.of("PAXOSKV_CONTEXT", "", "PAXOSKV_ENDPOINTS", "b:1"))
                        .endpointsOr("usual"))
                .isEqualTo("b:1");
    }

    @Test
    void findsWhatMayHaveBeenMeantToTurnTlsOn() throws IOException {
        assertThat(read(null, Map.of("PAXOSKV_CA_CERT", "ca.pem")).flawOfCertificates())
                .hasValue("unknown variable PAXOSKV_CA_CERT; did you mean PAXOSKV_CACERT?");
        assertThat(read(null, Map.of("PAXOSKV_CERT", "")).flawOfCertificates()).hasValue("PAXOSKV_CERT is empty");
        assertThat(read(null, Map.of("PAXOSKV_TLS_CERT_FILE", "node.pem")).flawOfCertificates())
                .isEmpty();
        assertThat(edited("current=a\ncontext.a.ca-cert=ca.pem\n", UTF_8).flawOfCertificates())
                .isPresent();
    }

    @Test
    void onlyAPasswordKeepsItsSpaces() {
        Settings settings = read(null, Map.of("PAXOSKV_TOKEN", "abc\r", "PAXOSKV_PASSWORD", " a "));

        assertThat(settings.get("token")).isEqualTo("abc");
        assertThat(settings.get("password")).isEqualTo(" a ");
    }

    @Test
    void theCertificatesOfTheCurrentContextAreNotExplicit() {
        assertThat(read(null, Map.of()).isExplicit("key")).isFalse();
        assertThat(read("test", Map.of()).isExplicit("key")).isTrue();
        assertThat(read(null, ENVIRONMENT).isExplicit("endpoints")).isTrue();
    }

    private Settings edited(String text, Charset encoding) throws IOException {
        contexts = new Contexts(Files.writeString(directory.resolve("contexts.properties"), text, encoding));
        return read(null, Map.of());
    }

    @Test
    void readsContextsThatAnEditorSaved() throws IOException {
        String text = "\ufeffcurrent=a \r\ncontext.a.user=zo\u00eb \r\n";

        assertThat(edited(text, UTF_8).get("user")).isEqualTo("zo\u00eb");
        assertThat(edited(text, UTF_16LE).get("user")).isEqualTo("zo\u00eb");
    }

    @Test
    void rejectsContextsThatWouldBeMisread() {
        assertThatThrownBy(() -> edited("current=a\ncontext.a.user=zo\u00eb\n", ISO_8859_1))
                .hasMessageContaining("line 2: found a NUL character or a byte that is not valid UTF-8");
        assertThatThrownBy(() ->
                        edited("current=a\ncontext.a.endpoint=b:1\n", UTF_8).endpointsOr("usual"))
                .hasMessageContaining("unknown setting context.a.endpoint; expected one of endpoints");
        assertThatThrownBy(() -> edited("curent=a\ncontext.a.user=b\n", UTF_8).endpointsOr("usual"))
                .hasMessageContaining("unknown setting curent");
        assertThatThrownBy(() -> edited("current=a\ncontext.a.endpoints=b:1\ncontext.a.endpoints=c:1\n", UTF_8)
                        .endpointsOr("usual"))
                .hasMessageContaining("context.a.endpoints is set twice");
    }

    @Test
    void warnsOfIgnoredLinesOfAContext() throws IOException {
        Settings settings = edited("current=a\ncontext.a.user=b\ncontext.a.user=c\ncontext.a.note=d\n", UTF_8);

        assertThat(settings.get("user")).isEqualTo("c");
        assertThat(settings.endpointsOr("usual")).isEqualTo("usual");
        assertThat(String.join("\n", warnings))
                .contains("context.a.user is set twice", "unknown setting context.a.note");
    }

    /** Exit code 3 would mean that a key does not exist. */
    @Test
    void aMissingContextIsAnInvalidOption() {
        assertThatThrownBy(() -> read("none", Map.of()))
                .isInstanceOfSatisfying(
                        CommandFailure.class,
                        failure -> assertThat(failure.exitCode()).isEqualTo(ExitCode.USAGE))
                .hasMessageContaining("there is no context \"none\"");
    }
}
