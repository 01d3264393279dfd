package dev.paxoskv.node.main;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paxoskv.node.cli.client.DecodeOptions;
import dev.paxoskv.node.cli.client.OutputJson;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.Output;
import dev.paxoskv.node.data.kubernetes.ChangedLines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Prints the largest values in a process with the heap of a client command. The euro sign doubles the memory of a string. */
@Tag("ci")
class LargeOutputTest {
    private static final int CHARS = (10 << 20) - 200;

    @TempDir
    private Path directory;

    private Path printed(Class<?> main, String... arguments) throws IOException {
        Path file = directory.resolve("output");
        ProcessBuilder process =
                CommandLineProcess.withAllLibraries(List.of("-Xmx256m", "-XX:+UseSerialGC"), main, arguments);
        CommandLineRun run = CommandLineRun.ofProcess(process.redirectOutput(file.toFile()), new byte[0]);
        assertThat(run.exitCode()).as(run.errors()).isEqualTo(ExitCode.OK);
        return file;
    }

    @ParameterizedTest
    @CsvSource({
        "table, 'k\t€~would import 1 keys~'",
        "json, '{\"key\":\"k\",\"value\":\"€\"}~'",
        "yaml, 'key: k~value: \"€\"~'"
    })
    void aDryRunPrintsControlCharactersCompletely(String format, String rest) throws IOException {
        String value = Base64.getEncoder().encodeToString(("€" + "\1".repeat(CHARS)).getBytes(UTF_8));
        Path export =
                Files.writeString(directory.resolve("export"), "{\"key\":\"k\",\"value_base64\":\"" + value + "\"}");

        assertThat(printed(PaxosKv.class, "import", "--dry-run", "--partial", "-o", format, export.toString()))
                .hasSize(6L * CHARS + rest.getBytes(UTF_8).length);
    }

    @Test
    void aCharacterAtTheEndOfAPieceStaysWhole() {
        String value = "a" + "😀".repeat(10_000);
        byte[] export = ("{\"key\":\"k\",\"value\":\"" + value + "\"}").getBytes(UTF_8);

        assertThat(CommandLineRun.withInput(export, "import", "--dry-run", "--partial", "-")
                        .text())
                .startsWith("k\t" + value + "\n");
    }

    @Test
    void changesAreComparedOrCalledTooLarge() throws IOException {
        Path file = printed(Changes.class);

        try (var lines = Files.lines(file)) {
            assertThat(lines.filter(line -> line.length() < 100 || line.contains("too large")))
                    .containsExactly(
                            "control characters",
                            ChangedLines.TOO_LARGE.stripTrailing(),
                            "short lines",
                            ChangedLines.TOO_LARGE.stripTrailing(),
                            "largest object",
                            " # cannot decode this object: it is damaged, too large or nested too deeply",
                            "largest comparison",
                            "-|",
                            "+|");
        }
    }

    /** Prints changes as {@code diff --decode} does. */
    static final class Changes {
        private Changes() {}

        public static void main(String[] arguments) {
            print("control characters", "€%" + "\1".repeat(CHARS));
            print("short lines", "%\n".repeat(1 << 20));
            print(
                    "largest object",
                    "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{},\"data\":{\"a\":\"€%"
                            + "x".repeat(CHARS) + "\"}}");
            print("largest comparison", ("€" + "%".repeat(100) + "\n").repeat(60_000));
        }

        private static void print(String heading, String template) {
            byte[] before = template.replace('%', 'a').getBytes(UTF_8);
            byte[] after = template.replace('%', 'b').getBytes(UTF_8);
            ObjectNode json = OutputJson.object();
            OutputJson.putBytes(json.putObject("before"), "value", before);
            OutputJson.putBytes(json.putObject("after"), "value", after);
            new DecodeOptions().printChange(Console.ofProcess(), new Output(), heading, before, after, json);
        }
    }
}
