package dev.paxoskv.node.documentation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.cluster.Commands;
import dev.paxoskv.node.cluster.PackagedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loads the completion scripts for zsh and fish as the documentation says, and completes a command. */
@Tag("full")
class CompletionIT {
    private static final long MINUTES = 5;

    /**
     * Types a command in an interactive zsh on a terminal of its own, with Tab after the first letters. Then prints what the
     * command has printed: its help, or an error if zsh has not completed it.
     */
    private static final String IN_ZSH = """
            zmodload zsh/zpty
            zpty terminal zsh -f -i
            zpty -w terminal 'autoload -U compinit; compinit -u -D; source <(paxoskv completion zsh); print "rea"dy'
            zpty -r terminal printed '*ready*'
            zpty -w terminal $'paxoskv snap\\t--help'
            zpty -r terminal printed $'*(Usage|paxoskv|found):*\\n'
            print -r -- $printed
            """;

    private static final String IN_FISH = "paxoskv completion fish | source; complete --do-complete 'paxoskv snap'";

    @TempDir
    Path home;

    @Test
    void zshCompletesCommands() throws IOException, InterruptedException {
        assumeTrue(Commands.succeeds("zsh", "--version"), "skipped: zsh is not installed");

        assertThat(outputOf("zsh", "-f", "-c", IN_ZSH)).contains("Usage: paxoskv snapshot");
    }

    @Test
    void fishCompletesCommands() throws IOException, InterruptedException {
        assumeTrue(Commands.succeeds("fish", "--version"), "skipped: fish is not installed");

        assertThat(outputOf("fish", "--no-config", "--command", IN_FISH)).startsWith("snapshot");
    }

    private String outputOf(String... command) throws IOException, InterruptedException {
        Path output = home.resolve("output");
        ProcessBuilder builder =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        Map<String, String> environment = builder.environment();
        environment.put("HOME", home.toString());
        environment.put("NO_COLOR", "1"); // on a terminal, the help has colors
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("PATH", PackagedProgram.LAUNCHER.getParent() + ":" + environment.get("PATH"));
        Process shell = builder.start();
        try {
            assertThat(shell.waitFor(MINUTES, TimeUnit.MINUTES))
                    .as("the shell ends; see %s", output)
                    .isTrue();
            return Files.readString(output);
        } finally {
            shell.destroyForcibly();
        }
    }
}
