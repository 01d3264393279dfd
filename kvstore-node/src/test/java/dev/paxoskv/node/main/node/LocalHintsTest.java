package dev.paxoskv.node.main.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class LocalHintsTest {
    private static final Path README = Path.of("..", "README.md");

    private final LocalHints hints =
            new LocalHints(List.of(new LocalNode(0, ProcessHandle.current(), null, Path.of("n1.log"))), null);

    @Test
    void beginsWithTheAddressOfTheConsole() {
        assertThat(hints.text(Path.of("data"), false)).startsWith("Console: http://localhost:4000/ui/\n");
    }

    @Test
    void theStopCommandNamesTheDirectory() {
        assertThat(hints.text(Path.of("/srv/kv"), true)).endsWith("Stop with: deploy/local/down --data /srv/kv");
        assertThat(hints.text(Path.of("/srv/ann's kv"), true)).endsWith("--data '/srv/ann'\\''s kv'");
    }

    @Test
    void onlyAWorkingCopyHasTheScripts() {
        assertThat(NodeJvm.installedProgram("/opt/kv/bin/paxoskv")).contains(Path.of("/opt/kv/bin/paxoskv"));
        assertThat(NodeJvm.installedProgram("/src/kv/deploy/local/paxoskv")).isEmpty();
    }

    @Test
    void suggestsOnlyTheCommandsOfTheReadme() throws IOException {
        String readme = Files.readString(README);

        assertThat(hints.text(Path.of("data"), false).lines().filter(line -> line.startsWith("  ")))
                .map(line -> line.strip().replaceFirst(" --endpoints .*", ""))
                .hasSize(3)
                .allMatch(readme::contains);
    }

    @Test
    void theBuildEstimatesItsTimeAsTheReadmeDoes() throws IOException {
        Matcher estimate = Pattern.compile("builds PaxosKV in ([^,.]+)").matcher(Files.readString(README));

        assertThat(estimate.find()).isTrue();
        assertThat(Path.of("../deploy/local/build")).content().contains("Building PaxosKV (" + estimate.group(1) + ")");
    }
}
