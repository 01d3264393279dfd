package dev.paxoskv.node.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.client.internal.wire.Wire;
import dev.paxoskv.node.cli.client.OneLine;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.cli.common.TerminalStream;
import dev.paxoskv.node.cli.common.TextTable;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stored text must not control a terminal, and must reach a pipe unchanged. */
class StoredTextTest {
    /** Escape, carriage return, CSI, right-to-left override, line separator, and an invisible tag. */
    private static final String HIDDEN = new String(new int[] {0x1b, 0x0d, 0x9b, 0x202e, 0x2028, 0xe0041}, 0, 6);

    private static final String SHOWN = "\\u001b\\u000d\\u009b\\u202e\\u2028\\udb40\\udc41";

    @ParameterizedTest
    @ValueSource(strings = {"table", "wide", "json", "yaml", "raw"})
    void noFormatControlsATerminal(String format) {
        try (FakeNode node = new FakeNode().holding("k", "before" + HIDDEN)) {
            assertThat(onTerminal(node, "get k -o " + format))
                    .contains("before")
                    .matches("[ -~\t\n]+");
        }
    }

    @Test
    void onlyATerminalGetsEscapesInAValue() {
        String text = "größe 😀\t\\\n".repeat(3000);
        byte[] binary = {'a', (byte) 0x9b, 'b', (byte) 0xc2};
        try (FakeNode node = new FakeNode().holding("k", text + HIDDEN).holding("binary", binary)) {
            assertThat(onTerminal(node, "get k")).isEqualTo(text + SHOWN);
            assertThat(onTerminal(node, "get binary")).isEqualTo("a\\x9bb\\xc2");
            assertThat(inPipe(node, "get k").text()).isEqualTo(text + HIDDEN);
            assertThat(inPipe(node, "get binary").output()).isEqualTo(binary);
            assertThat(Wire.tree(onTerminal(node, "get k -o json").getBytes(UTF_8))
                            .path("value")
                            .asText())
                    .isEqualTo(text + HIDDEN);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"user list", "role list", "user get a"})
    void aNameCannotFakeALine(String command) {
        String names = "[\"a\\\\b\\nroot" + SHOWN + "\"]";
        String json = "{\"users\":" + names + ",\"roles\":" + names + "}";
        try (FakeNode node = new FakeNode()) {
            node.answering(200, "application/json", json).answering(200, "application/json", json);

            assertThat(onTerminal(node, command)).isEqualTo("a\\b\\nroot" + SHOWN + "\n");
            assertThat(inPipe(node, command).text()).isEqualTo("a\\b\nroot" + HIDDEN + "\n");
        }
    }

    @Test
    void anErrorOfANodeIsEscaped() {
        try (FakeNode node = new FakeNode().answeringProblem(403, "{\"detail\":\"" + SHOWN + "\"}")) {
            ProcessBuilder get = CommandLineProcess.of(words(node, "get k"));

            assertThat(CommandLineRun.ofProcess(get, new byte[0]).errors()).contains(SHOWN);
        }
    }

    @Test
    void tablesEscapeEachCellOnce() {
        TextTable table = new TextTable("A", "B");
        table.add("\n", OneLine.of("\\" + HIDDEN));

        assertThat(table).hasToString("A   B\n\\n  \\\\" + SHOWN + "\n");
        assertThat(OneLine.of(HIDDEN)).isEqualTo(SHOWN);
    }

    private static String onTerminal(FakeNode node, String command) {
        ByteArrayOutputStream screen = new ByteArrayOutputStream();
        PrintStream terminal = new TerminalStream(new PrintStream(screen, true, UTF_8));
        assertThat(PaxosKv.run(new Console(InputStream.nullInputStream(), terminal, terminal), words(node, command)))
                .isZero();
        return screen.toString(UTF_8);
    }

    private static CommandLineRun inPipe(FakeNode node, String command) {
        return CommandLineRun.of(words(node, command));
    }

    private static String[] words(FakeNode node, String command) {
        return (command + " --endpoints " + node.url()).split(" ", -1);
    }
}
