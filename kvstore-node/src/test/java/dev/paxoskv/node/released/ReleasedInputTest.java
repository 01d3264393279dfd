package dev.paxoskv.node.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.paxoskv.node.cli.CommandLineRun;
import dev.paxoskv.node.cli.CommandLines;
import dev.paxoskv.node.config.ConfigException;
import dev.paxoskv.node.config.NodeConfig;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the settings, command lines and input files of each release keep their meaning. */
@Tag("ci")
class ReleasedInputTest {

    static Stream<Object[]> settings() throws IOException {
        return AcceptedInput.rows("settings").map(List::toArray);
    }

    @ParameterizedTest
    @MethodSource("settings")
    void readsSettings(
            String variables, String property, String value, String message, String start, @TempDir Path files)
            throws IOException {
        AcceptedInput.writeFiles(files);
        Map<String, String> environment = AcceptedInput.variables(variables, files);
        List<String> warnings = new ArrayList<>();

        SmallRyeConfigBuilder sources = new SmallRyeConfigBuilder().withSources(new EnvConfigSource(environment, 300));

        if (start.equals("stops")) {
            assertThatExceptionOfType(ConfigException.class)
                    .isThrownBy(() -> NodeConfig.read(sources, environment, warnings::add))
                    .withMessageContaining(message);
        } else {
            assertThat(NodeConfig.read(sources, environment, warnings::add))
                    .extracting(property)
                    .hasToString(value);
            assertWarns(String.join("\n", warnings), message);
        }
    }

    static Stream<Object[]> imports() throws IOException {
        return AcceptedInput.rows("imports").map(List::toArray);
    }

    @ParameterizedTest
    @MethodSource("imports")
    void readsImports(String input, String option, String stored, String warning) {
        CommandLineRun run = CommandLineRun.withInput(input.getBytes(UTF_8), arguments("import - --dry-run " + option));

        assertThat(run.text().replace('\t', '=')).as(run.errors()).isEqualTo(stored + "\nwould import 1 keys\n");
        assertWarns(run.errors(), warning);
    }

    @ParameterizedTest
    @MethodSource("dev.paxoskv.node.released.Release#all")
    void parsesTheCommandLinesOfItsManual(Release release) throws IOException {
        List<String> lines = release.names("command-lines");
        assertAll(lines.stream()
                .map(line -> () -> assertDoesNotThrow(() -> CommandLines.parse(arguments(line)), line)));
    }

    private static String[] arguments(String line) {
        return AcceptedInput.words(line).toArray(String[]::new);
    }

    private static void assertWarns(String warnings, String expected) {
        if (expected.isEmpty()) {
            assertThat(warnings).isEmpty();
        } else {
            assertThat(warnings).contains(expected);
        }
    }
}
