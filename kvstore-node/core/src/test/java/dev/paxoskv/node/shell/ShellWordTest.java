package dev.paxoskv.node.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellWordTest {

    @ParameterizedTest
    @ValueSource(
            strings = {"", "a b", "ann's", "a$(echo b)", "a`echo b`", "$HOME", "~", "*", "[::1]:4000", "a\nb", "a\\"})
    void aShellReadsTheTextBack(String text) throws Exception {
        Process shell = new ProcessBuilder("sh", "-c", "printf '<%s>' " + ShellWord.of(text)).start();

        assertThat(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo("<" + text + ">");
    }

    @Test
    void onlyAWordThatNeedsQuotesGetsThem() {
        assertThat(ShellWord.of(Path.of("/var/lib/paxoskv-1"))).isEqualTo("/var/lib/paxoskv-1");
        assertThat(ShellWord.of("a=host:3000")).isEqualTo("a=host:3000");
        assertThat(ShellWord.of("=ls")).isEqualTo("'=ls'");
    }
}
