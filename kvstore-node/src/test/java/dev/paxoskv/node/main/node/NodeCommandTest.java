package dev.paxoskv.node.main.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.main.CommandLineRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class NodeCommandTest {

    @ParameterizedTest
    @CsvSource({"--data-dir, --data", "--peer, --peer-addr", "--http, --http-addr", "--grpc, --grpc-addr"})
    void acceptsTheOptionNamesOfOtherCommands(String alias, String option) {
        String value =
                new CommandLine(new NodeCommand()).parseArgs(alias, "a:1").matchedOptionValue(option, "");

        assertThat(value).isEqualTo("a:1");
    }

    @Test
    void anEmptyDataDirectoryIsNotReplacedByTheDefault() {
        CommandLineRun run = CommandLineRun.of("node", "--data", "", "--cluster", "missing.json");

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.errors()).contains("--data is empty");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        request-timeout            | 5x   | : "5x" has the unknown unit "x"; use ms, s, m, h or d
        storage.quota              | 2X   | : "2X" is not a size; use a form such as 4096, 16MiB or 8GB
        compaction.max-revisions   | 2M   | must be a whole number without a unit, got "2M"
        index                      | one  | must be a whole number up to 2147483647, without a unit, got "one"
        insecure                   | ture | must be true or false, got "ture"
        swagger-ui                 | ture | must be true or false, got "ture"
        tls.protect-administration | ture | must be true or false, got "ture"
        storage.qouta              | 5    | is not a setting; did you mean paxoskv.storage.quota?
        color                      | 5    | is not a setting; check its spelling
        """)
    void anInvalidSettingIsAnErrorOfTheUser(String name, String value, String advice) {
        String setting = "paxoskv." + name;
        System.setProperty(setting, value);
        try {
            CommandLineRun run = CommandLineRun.of("node", "--cluster", "missing.json"); // so that no node starts

            assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
            assertThat(run.errors())
                    .contains(setting + (advice.startsWith(":") ? "" : " ") + advice)
                    .doesNotContain("SRCFG", "Exception", "report it");
        } finally {
            System.clearProperty(setting);
            System.clearProperty("paxoskv.cluster-file");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"${HOME}", "a$$b"})
    void anUnexpandedVariableFoundsNoStoreUnlessItsDirectoryExists(String name, @TempDir Path parent)
            throws IOException {
        Path directory = parent.resolve(name);
        String[] start = {"node", "--data", directory.toString(), "--cluster", "missing.json"};
        try {
            CommandLineRun refused = CommandLineRun.of(start);
            assertThat(refused.exitCode()).isEqualTo(ExitCode.USAGE);
            assertThat(refused.errors()).contains("expands no variables");

            Files.createDirectory(directory);
            assertThat(CommandLineRun.of(start).errors()).contains("a cluster file needs the index");
        } finally {
            System.clearProperty("paxoskv.data");
            System.clearProperty("paxoskv.cluster-file");
        }
    }

    @Test
    void anEphemeralNodeTakesNoDataDirectory() {
        CommandLineRun run = CommandLineRun.of("node", "--ephemeral", "--data", "kept");
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.errors()).contains("keeps no data");
    }
}
