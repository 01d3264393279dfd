package dev.paxoskv.node.server.api.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.ExitCode;
import dev.paxoskv.node.cli.common.TerminalStream;
import dev.paxoskv.node.cli.common.TextTable;
import dev.paxoskv.node.main.CommandLineProcess;
import dev.paxoskv.node.main.CommandLineRun;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stored text must not control a terminal, or become something else in a pipe. */
@QuarkusTest
@TestProfile(LocalStoreProfile.class)
class StoredTextTest extends CommandTestBase {
    /** Escape, carriage return, CSI, right-to-left override, line separator, and an invisible tag. */
    private static final String HIDDEN = new String(new int[] {0x1b, 0x0d, 0x9b, 0x202e, 0x2028, 0xe0041}, 0, 6);

    private static final String SHOWN = "\\u001b\\u000d\\u009b\\u202e\\u2028\\udb40\\udc41";

    @ParameterizedTest
    @ValueSource(strings = {"table", "wide", "json", "yaml", "raw"})
    void noFormatControlsATerminal(String format) {
        put("k", "before" + HIDDEN);

        assertThat(onTerminal("get k -o " + format)).contains("before").matches("[ -~\t\n]+");
    }

    @Test
    void onlyATerminalGetsEscapesInAValue() {
        String text = "größe 😀\t\\\n".repeat(3000);
        byte[] binary = {'a', (byte) 0x9b, 'b', (byte) 0xc2};
        put("k", text + HIDDEN);
        put("binary".getBytes(UTF_8), binary);

        assertThat(onTerminal("get k")).isEqualTo(text + SHOWN);
        assertThat(onTerminal("get binary")).isEqualTo("a\\x9bb\\xc2");
        assertThat(line("", "get k").text()).isEqualTo(text + HIDDEN);
        assertThat(line("", "get binary").output()).isEqualTo(binary);
        assertThat(Wire.tree(onTerminal("get k -o json").getBytes(UTF_8))
                        .path("value")
                        .asText())
                .isEqualTo(text + HIDDEN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"user list", "role list", "user get a"})
    void aNameCannotFakeALine(String command) {
        String names = "[\"a\\\\b\\nroot" + SHOWN + "\"]";
        String json = "{\"users\":" + names + ",\"roles\":" + names + "}";
        for (int i = 0; i < 3; i++) {
            node.answering(200, "application/json", json);
        }

        assertThat(onTerminal(command)).isEqualTo("a\\\\b\\nroot" + SHOWN + "\n");
        assertThat(line("", command).text()).isEqualTo("a\\\\b\\nroot" + SHOWN + "\n");
        assertThat(line("", command + " -o raw").errors()).contains("contains a line end; use -o json");
    }

    @ParameterizedTest
    @ValueSource(strings = {"keys tmp/", "keys tmp/ --delimiter :", "search tmp/", "del --prefix tmp/ --dry-run"})
    void aKeyCannotFakeALineOfARawList(String command) {
        put("tmp/a \t\\", "v");
        assertThat(line("", command + " -o raw").text()).isEqualTo("tmp/a \t\\\n");

        for (String key : new String[] {"tmp/y\rprod/db", "tmp/x\nprod/db"}) {
            put(key, "v");
            CommandLineRun run = line("", command + " -o raw");

            assertThat(run.text()).doesNotContain("prod/db");
            assertThat(run.errors()).contains(OneLine.of(key), "use -o json");
            assertThat(run.exitCode()).isEqualTo(ExitCode.ERROR);
        }
    }

    @Test
    void aKeyCannotFakeAColumn() {
        String export = "{\"key\":\"a\\tb\",\"value\":\"c\"}";

        assertThat(line(export, "import - --partial --dry-run -o raw").errors()).contains("contains a tab");
    }

    @Test
    void aRawValueKeepsItsLines() {
        put("k", "a\nb");

        assertThat(line("", "get --prefix k -o raw").text()).isEqualTo("a\nb\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2026-01-01", "=", "<<", "no", "1e3", "0x1F", "1:30", "~"})
    void yamlQuotesWhatCanBeReadAsAnotherType(String value) {
        put("k", value);

        assertThat(line("", "get k -o yaml").text()).contains("\nvalue: \"" + value + "\"\n");
    }

    @Test
    void anErrorOfANodeIsEscaped() {
        node.answeringProblem(403, "{\"detail\":\"" + SHOWN + "\"}");
        ProcessBuilder get = CommandLineProcess.of(words("get k"));

        assertThat(CommandLineRun.ofProcess(get, new byte[0]).errors()).contains(SHOWN);
    }

    @Test
    void tablesEscapeEachCellOnce() {
        TextTable table = new TextTable("A", "B");
        table.add("\n", OneLine.of("\\" + HIDDEN));

        assertThat(table).hasToString("A   B\n\\n  \\\\" + SHOWN + "\n");
        assertThat(OneLine.of(HIDDEN)).isEqualTo(SHOWN);
    }

    private String onTerminal(String command) {
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        PrintStream terminal = new TerminalStream(new PrintStream(screen, true, UTF_8));
        Console console = new Console(InputStream.nullInputStream(), terminal, terminal);
        assertThat(CommandLineRun.execute(console, words(command))).isZero();
        return screen.toString(UTF_8);
    }

    private String[] words(String command) {
        return (command + " --endpoints " + node.url()).split(" ", -1);
    }
}
