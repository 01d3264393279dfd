package dev.paxoskv.node.cli.common;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paxoskv.node.cluster.Commands;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PasswordPromptTest {

    /** A program that asks for a password. */
    static final class Login {
        public static void main(String[] arguments) {
            System.out.println("typed: " + PasswordPrompt.ask("Password: ", "a file"));
        }
    }

    /** As in {@code token=$(paxoskv login --user alice)}. Each command reads one line. */
    @Test
    void asksOnTheTerminalIfTheOutputIsRedirected() throws Exception {
        assumeTrue(Commands.succeeds("script", "--version"), "skipped: this needs script of util-linux");
        Process terminal = new ProcessBuilder(
                        "script", "--quiet", "--return", "--command", login() + "; " + login(), "/dev/null")
                .redirectErrorStream(true)
                .start();
        terminal.outputWriter().append("first\nsecond\n").close();

        assertThat(new String(terminal.getInputStream().readAllBytes(), UTF_8))
                .contains("Password: ", "typed: first", "typed: second");
        assertThat(terminal.waitFor()).isZero();
    }

    private static String login() {
        String classes = Stream.of(PasswordPrompt.class, Login.class)
                .map(type ->
                        type.getProtectionDomain().getCodeSource().getLocation().getPath())
                .collect(Collectors.joining(":"));
        return Path.of(System.getProperty("java.home"), "bin", "java") + " -cp '" + classes + "' '"
                + Login.class.getName() + "' < /dev/null | cat";
    }
}
