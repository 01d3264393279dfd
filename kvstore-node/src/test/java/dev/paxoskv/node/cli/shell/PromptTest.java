package dev.paxoskv.node.cli.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paxoskv.node.cli.client.EndpointOptions;
import dev.paxoskv.node.cli.common.Console;
import dev.paxoskv.node.main.FakeNode;
import dev.paxoskv.node.main.PaxosKv;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.DumbTerminal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class PromptTest {
    private static final String UP = "\u001bOA";

    private static final Commands COMMANDS = new Commands() {
        @Override
        public List<String> names() {
            return List.of("get", "history");
        }

        @Override
        public CommandLine create(List<String> words) {
            return PaxosKv.commandLine(Console.ofProcess());
        }
    };

    /** Returns the words of each line that these keys enter. */
    private static List<List<String>> type(String keys) throws IOException {
        List<List<String>> lines = new ArrayList<>();
        String list = "{\"items\":[{\"key\":\"app/two words\"}]}";
        try (FakeNode node = new FakeNode().answeringTo("GET /api/v1/kv", 200, list)) {
            EndpointOptions shell = CommandLine.populateCommand(new EndpointOptions(), "--endpoints", node.url());
            Terminal terminal = new DumbTerminal(
                    "test",
                    "xterm",
                    new ByteArrayInputStream(keys.getBytes(UTF_8)),
                    OutputStream.nullOutputStream(),
                    UTF_8);
            terminal.setSize(Size.of(200, 24));
            try (Prompt prompt = new Prompt(terminal, new Completer(COMMANDS, shell, Duration.ofMinutes(1)))) {
                for (String line = prompt.readLine(); line != null; line = prompt.readLine()) {
                    lines.add(ShellWords.split(line));
                }
            }
        }
        return lines;
    }

    @Test
    void completesCommandsOptionsAndTheKeysOfTheShellsCluster() throws IOException {
        assertThat(type("hi\tap\t--lim\t1\r")).containsExactly(List.of("history", "app/two words", "--limit", "1"));
    }

    @Test
    void completesFiles(@TempDir Path files) throws IOException {
        Path file =
                Files.createFile(Files.createDirectory(files.resolve("exports")).resolve("all.jsonl"));

        assertThat(type("import " + files + "/ex\ta\t\r")).containsExactly(List.of("import", file.toString()));
    }

    @Test
    void repeatsLinesUnchanged() throws IOException {
        List<String> words = List.of("put", "!!", "a\\b c");

        assertThat(type("put !! a\\\\b\\ c\r" + UP + "\r")).containsExactly(words, words);
    }
}
