package dev.paxoskv.node.cli.shell;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ShellWordsTest {

    @Test
    void splitsAsAShellDoes() {
        assertThat(ShellWords.split("put  a 'b c' \"d\\\" e\" f\\ g ''"))
                .containsExactly("put", "a", "b c", "d\" e", "f g", "");
        assertThat(ShellWords.split("a 'open quote")).containsExactly("a", "open quote");
        assertThat(ShellWords.split("  ")).isEmpty();
        assertThat(ShellWords.split("\"\\d+ \\\\ \\$\"")).containsExactly("\\d+ \\ $");
    }

    @Test
    void theLastWordMayBeEmpty() {
        assertThat(ShellWords.typed("")).containsExactly("");
        assertThat(ShellWords.typed("get ")).containsExactly("get", "");
        assertThat(ShellWords.typed("get a")).containsExactly("get", "a");
    }

    @Test
    void splittingAQuotedWordRestoresIt() {
        for (String word : new String[] {"a b", "a'b", "$x;", "a\\b", "ä/_-"}) {
            assertThat(ShellWords.split(ShellWords.quote(word))).containsExactly(word);
        }
        assertThat(ShellWords.quote("app/a:b")).isEqualTo("app/a:b");
    }
}
